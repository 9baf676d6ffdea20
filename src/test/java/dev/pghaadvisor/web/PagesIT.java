package dev.pghaadvisor.web;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.Media;
import com.microsoft.playwright.options.ReducedMotion;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;

import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests every page in both themes and on a phone. */
@Import(InventedEvidence.class)
@Exhaustive
class PagesIT extends BrowserTest {

	/** A URL whose answers match a made-up recording. */
	private static final String MEASURED = "/advice?criticality=lab&availability=best-effort&failover-errors=tolerated";

	private static final int DESKTOP = 1280;

	private static final int PHONE = 360;

	/**
	 * The axe rules that a theme can break. The remaining rules don't depend on the
	 * theme.
	 */
	private static final String[] OF_COLOURS = { "color-contrast", "link-in-text-block" };

	private static final Consumer<Page> NOTHING = (page) -> {
	};

	/** Each kind of page, and how to open it. */
	private static final List<String> TOPICS = List.of("needs", "failures", "warnings", "reasons", "sizes", "year",
			"machines", "connect", "ports", "settings", "answers");

	private static Map<String, Consumer<Page>> pages() {
		Map<String, Consumer<Page>> pages = new LinkedHashMap<>();
		pages.put("landing", at("/"));
		for (String step : List.of("workload", "sla", "read-scaling", "failure-tolerance", "environment")) {
			pages.put("step-" + step, at("/advisor?step=" + step).andThen(PagesIT::openDetails));
		}
		pages.put("questions", at("/advisor?step=all&storage=not-sure"));
		pages.put("questions-changed", at("/advisor?step=sla").andThen((page) -> {
			page.check("#rpo-zero");
			page.locator("#changed .said").waitFor();
		}));
		pages.put("replaced", at("/advisor?workload=huge&colour=blue"));
		pages.put("advice-default", at("/advice").andThen(PagesIT::openDetails));
		pages.put("offer-taken", at("/advice").andThen((page) -> {
			page.click("#other-design .fix");
			page.locator("#undo").waitFor();
			page.click("#share");
		}));
		TOPICS.forEach((topic) -> pages.put("advice-details-" + topic, at("/advice/details?rpo=zero#" + topic)));
		pages.put("advice-simple", at(SIMPLE));
		pages.put("advice-cloud", at("/advice?network=aws&pooler=transaction&backups=s3&monitoring=prometheus")
			.andThen(PagesIT::enterHosts));
		pages.put("sharing", at("/advice/hosts").andThen((page) -> unfold(page, "#sharing")));
		pages.put("files-incomplete", at("/advice/hosts").andThen((page) -> {
			page.fill("#hosts-0-address", "10.20.0.11");
			page.locator("#stand-ins").waitFor();
			page.check("#reasons");
		}));
		pages.put("two-sites", at("/advice/hosts?sites=two&second-site=three"));
		pages.put("demo", at("/advice/demo?pooler=session"));
		pages.put("advice-assumed", at("/advice?assume-mistake-minutes=240&availability=99.99"));
		pages.put("advice-assumed-wrong", at("/advice?assume-crash=often&assume-disk-full-minutes=-1"));
		pages.put("advice-blocked", at(BLOCKED));
		pages.put("form-errors", at("/advice").andThen((page) -> {
			enterHosts(page);
			page.locator("#vip").fill("10.0.0.1");
			page.getByLabel("Cluster name").fill("x".repeat(300));
			page.locator("#hosts-0-name").fill("pg1\n bind *:1");
			submit(page);
		}));
		pages.put("report", at("/advice").andThen(PagesIT::submit).andThen(PagesIT::openDetails));
		pages.put("details", NOTHING.andThen((page) -> page.click("#to-details")).andThen(PagesIT::openDetails));
		pages.put("manual", at("/manual/simple-or-full.md"));
		pages.put("not-found", at("/nowhere"));
		pages.put("gone", at(SIMPLE).andThen(PagesIT::submit).andThen((page) -> {
			unfold(page, "#menu");
			page.getByText("Delete this report").click();
			page.locator(".delete button").click();
			page.waitForLoadState();
		}));
		pages.put("rules", at("/rules"));
		pages.put("evidence", at("/evidence"));
		pages.put("evidence-open", at("/evidence").andThen(PagesIT::openDetails));
		pages.put("api", at("/api"));
		pages.put("review", at("/review").andThen(PagesIT::openDetails));
		pages.put("review-result", at("/review/example"));
		pages.put("review-open", at("/review/example").andThen(PagesIT::openDetails));
		pages.put("review-fit", at("/review/example")
			.andThen((page) -> page.navigate(page.locator(".actions [role=button]").getAttribute("href"))));
		pages.put("review-check", at("/review/checks/haproxy-member-missing"));
		pages.put("file", at("/advice/files/hosts/pg1/etc/patroni/config.yml?beside=pg2"));
		pages.put("readme", at("/advice/files/README.md"));
		pages.put("troubleshooting", at("/advice/files/TROUBLESHOOTING.md"));
		pages.put("own-files", at("/advice/hosts").andThen((page) -> {
			page.fill("#cluster", "orders");
			page.click("#browse");
			page.locator(".reader .source").waitFor();
		}));
		pages.put("advice-measured", at(MEASURED));
		pages.put("change", at("/change").andThen((page) -> {
			page.locator("#file").setInputFiles(new FilePayload("answers.yaml", "text/yaml", "answers: {}".getBytes()));
			page.locator(".load button").first().click();
			page.click("#do-pooler > summary");
			page.click("#do-pooler button");
			page.locator("#verdict").waitFor();
		}).andThen(PagesIT::openDetails));
		pages.put("file-error", at("/change").andThen((page) -> {
			page.locator("#file").setInputFiles(new FilePayload("answers.yaml", "text/yaml", "answers: [".getBytes()));
			page.getByText("Open it in the wizard").click();
			page.waitForLoadState();
		}));
		return pages;
	}

	/**
	 * Opens each page once, then checks it in light mode, in dark mode and on a phone.
	 */
	@Test
	void hasNoAccessibilityViolationsInEitherThemeAndFitsAPhone() {
		Page page = open(still(desktop()));
		Map<String, Object> problems = new LinkedHashMap<>();
		Set<Object> sizes = new HashSet<>();
		Set<Object> typefaces = new HashSet<>();
		pages().forEach((name, go) -> {
			show(page, ColorScheme.LIGHT, DESKTOP, 800);
			go.accept(page);
			picture(page, name);
			sizes.addAll(styles(page, "fontSize"));
			typefaces.addAll(styles(page, "fontFamily"));
			note(problems, name, Axe.violations(page));
			show(page, ColorScheme.DARK, DESKTOP, 800);
			picture(page, name + "-dark");
			note(problems, name + " in the dark", Axe.violations(page, OF_COLOURS));
			show(page, ColorScheme.LIGHT, PHONE, 740);
			picture(page, name + "-phone");
			note(problems, name + " on a phone", tooWide(page));
			// Axe faults any input that happens to be scrolled half under a bottom bar.
			page.evaluate("scrollTo(0, document.documentElement.scrollHeight)");
			note(problems, name + " under a finger", Axe.violations(page, "target-size"));
		});
		assertThat(problems).isEmpty();
		assertThat(sizes).hasSizeBetween(2, 5);
		assertThat(typefaces).as("one typeface for text and diagrams, one for code").hasSize(2);
	}

	@Test
	void axeDetectsAnInaccessiblePage() {
		Page page = open(desktop());
		page.navigate("/");
		page.evaluate("() => document.querySelector('h1').innerHTML = '<img src=\"data:,\">'");
		assertThat(Axe.violations(page)).anyMatch((violation) -> violation.startsWith("image-alt "));
	}

	@Test
	void germanTablesAndDrawingsFitAPhone() {
		Page page = open(phone().setLocale("de"));
		for (String topic : TOPICS) {
			page.navigate("/advice/details?sites=two#" + topic);
			assertThat(page.locator(".wide").count()).isGreaterThan(4);
			assertThat((List<?>) page.locator(".wide")
				.evaluateAll("(all) => all.filter((e) => e.scrollWidth > e.clientWidth).map((e) => e.ariaLabel)"))
				.isEmpty();
		}
		page.navigate("/evidence");
		assertThat((List<?>) page.locator(".stage:visible .databases > span")
			.evaluateAll("(all) => all.map((e) => e.scrollWidth - e.clientWidth)")).isNotEmpty()
			.allMatch(Integer.valueOf(0)::equals);
		for (String answers : List.of("", "reporting=replica", "host-failures=two")) {
			page.navigate("/advice?" + answers);
			assertThat((List<?>) page.locator(".nodes b")
				.evaluateAll(
						"(all) => all.map((e) => Math.round(e.offsetHeight / parseFloat(getComputedStyle(e).lineHeight)))"))
				.as(answers)
				.isNotEmpty()
				.allMatch(Integer.valueOf(1)::equals);
		}
	}

	@Test
	void axeDetectsLowContrastThatOnlyOccursInDarkMode() {
		Page page = open(still(desktop()));
		page.navigate("/");
		page.evaluate("() => document.querySelector('h1').style.color = '#2b2b2b'");
		assertThat(Axe.violations(page, OF_COLOURS)).isEmpty();
		show(page, ColorScheme.DARK, DESKTOP, 800);
		assertThat(Axe.violations(page, OF_COLOURS)).singleElement().asString().startsWith("color-contrast");
	}

	@Test
	void detectsAPageThatIsTooWideForAPhone() {
		Page page = open(phone());
		page.navigate("/");
		page.evaluate("() => document.querySelector('h1').style.width = '500px'");
		assertThat(tooWide(page)).singleElement().asString().startsWith("5").contains("<h1");
	}

	@Test
	void printsCollapsedSectionsAndHidesControls() {
		Page page = open(desktop());
		page.navigate("/advice");
		submit(page);
		assertThat(page.locator(".main-risks details > p").nth(1).isVisible()).isFalse();
		page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
		assertThat(page.locator(".main-risks details > p").nth(1).isVisible()).isTrue();
		for (String unprinted : List.of("#shared nav", "#revise", ".share", ".delete")) {
			assertThat(page.locator(unprinted).first().isVisible()).as(unprinted).isFalse();
		}
		assertThat(page.locator(".proposal .drawing svg").isVisible()).isTrue();
	}

	@Test
	void theChartCanBeReadAtEveryWidthAndWithoutBackgrounds() {
		Page page = open(desktop());
		page.navigate("/advice");
		page.click("#details a");
		page.locator(".failures").waitFor();
		for (int width : List.of(360, 641, 768, 1000, 1024, 1280)) {
			page.setViewportSize(width, 800);
			assertThat(page.evaluate(
					"""
							() => {
							  const labels = [...document.querySelectorAll('.failures .axis text')].map((e) => e.getBoundingClientRect());
							  return labels.length > 3 && labels.every((label, place) => place === 0 || label.left > labels[place - 1].right);
							}"""))
				.as("labels don't overlap at width " + width)
				.isEqualTo(true);
		}
		assertThat(page.evaluate("() => getComputedStyle(document.querySelector('.swatch')).printColorAdjust"))
			.isEqualTo("exact");
	}

	@Test
	void clipsNothingWhenPrinted() {
		// A4 with the browser's default margins, in CSS pixels.
		Page page = open(desktop().setViewportSize(718, 1000));
		page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
		for (String address : List.of("/advice", "/advice/details", "/evidence")) {
			page.navigate(address);
			picture(page, "print" + address.replace('/', '-'));
			Number right = (Number) page.evaluate(
					"() => Math.max(...[...document.querySelectorAll('td:last-child')].map(e => e.getBoundingClientRect().right))");
			assertThat(right.doubleValue()).as(address).isPositive().isLessThanOrEqualTo(718);
		}
	}

	@Test
	void usesADarkBackgroundOnAPhoneInDarkMode() {
		Page page = open(dark(phone()));
		page.navigate("/");
		picture(page, "landing-phone-dark");
		String background = (String) page
			.evaluate("() => getComputedStyle(document.body.parentElement).backgroundColor");
		assertThat(background).isNotEqualTo("rgb(255, 255, 255)");
	}

	/** Disables transitions so that axe measures the final colours. */
	private static Browser.NewContextOptions still(Browser.NewContextOptions options) {
		return options.setReducedMotion(ReducedMotion.REDUCE);
	}

	private static void show(Page page, ColorScheme scheme, int width, int height) {
		page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
		page.setViewportSize(width, height);
	}

	private static void note(Map<String, Object> problems, String name, List<String> found) {
		if (!found.isEmpty()) {
			problems.put(name, found);
		}
	}

	/** The values of a CSS property for all visible text. */
	private static List<?> styles(Page page, String property) {
		return (List<?>) page.evaluate(
				"""
						(property) => [...new Set([...document.querySelectorAll('body *')]
						  .filter((e) => e.checkVisibility() && [...e.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim()))
						  .map((e) => getComputedStyle(e)[property]))]""",
				property);
	}

	private static List<String> tooWide(Page page) {
		int width = (int) page.evaluate("() => document.documentElement.scrollWidth");
		return (width <= PHONE) ? List.of() : List.of(width + ": " + page.evaluate(
				"() => [...document.querySelectorAll('body *')].filter(e => e.getBoundingClientRect().right > 361 && !e.closest('.wide')).slice(0, 5).map(e => e.outerHTML.slice(0, 120))"));
	}

	private static Consumer<Page> at(String address) {
		return NOTHING.andThen((page) -> page.navigate(address));
	}

	private static void openDetails(Page page) {
		page.evaluate(
				"() => document.querySelectorAll('details').forEach((fold) => { fold.name = ''; fold.open = true; })");
	}

	private static void submit(Page page) {
		create(page);
		page.waitForLoadState();
	}

}
