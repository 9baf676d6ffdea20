package dev.pghaadvisor.web;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.ConsoleMessage;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import dev.pghaadvisor.support.Browsers;
import dev.pghaadvisor.support.Heavy;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Base class for tests that run Chromium against a real server. Any content security
 * policy violation or console error fails the test.
 */
@Requires(Requirement.CHROMIUM)
@Heavy
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "spring.datasource.url=jdbc:h2:mem:browser;DB_CLOSE_DELAY=-1", "advisor.limits.enabled=false",
				"advisor.public-url=" + BrowserTest.PUBLIC })
@TimeLimited
public abstract class BrowserTest {

	/**
	 * This URL differs from the server's address, because links must come from the
	 * configuration.
	 */
	protected static final String PUBLIC = "http://advisor.example.org";

	protected static final String BLOCKED = "/advice?availability=99.999&host-failures=two&hosts=two";

	protected static final String SIMPLE = "/advice?criticality=lab&workload=small&availability=best-effort&rto=minutes&failover-errors=tolerated";

	/**
	 * Elements appear within a second, unless the machine is also installing a cluster.
	 */
	private static final double PATIENCE_MILLIS = 60_000;

	/** One instance per running test class, because Playwright is single-threaded. */
	private static final ThreadLocal<Playwright> PLAYWRIGHT = new ThreadLocal<>();

	private static final ThreadLocal<Browser> BROWSER = new ThreadLocal<>();

	private static final ThreadLocal<Browser> CACHING_BROWSER = ThreadLocal.withInitial(() -> launch(true));

	private final List<BrowserContext> contexts = new ArrayList<>();

	private final List<String> complaints = new ArrayList<>();

	private final List<String> expected = new ArrayList<>();

	@LocalServerPort
	private int port;

	@BeforeAll
	static void startBrowser() {
		PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
		PLAYWRIGHT.set(Playwright
			.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1"))));
		BROWSER.set(launch(false));
	}

	/**
	 * The back/forward cache needs Playwright's switch gone, and the headless shell's
	 * own.
	 */
	private static Browser launch(boolean pageCache) {
		Map<String, String> environment = new HashMap<>(System.getenv());
		Requirement.CHROMIUM.addTo(environment);
		List<String> arguments = new ArrayList<>(
				List.of("--disable-background-networking", "--disable-component-update", "--disable-sync"));
		if (pageCache) {
			arguments.add("--enable-bfcache");
		}
		return PLAYWRIGHT.get()
			.chromium()
			.launch(new BrowserType.LaunchOptions().setExecutablePath(Browsers.program())
				.setEnv(environment)
				.setIgnoreDefaultArgs(pageCache ? List.of("--disable-back-forward-cache") : List.of())
				.setArgs(arguments));
	}

	@AfterAll
	static void stopBrowser() {
		if (PLAYWRIGHT.get() != null) {
			PLAYWRIGHT.get().close();
		}
		BROWSER.remove();
		CACHING_BROWSER.remove();
		PLAYWRIGHT.remove();
	}

	@AfterEach
	void nothingWasRefusedOrLogged() {
		this.contexts.forEach(BrowserContext::close);
		assertThat(this.complaints).noneMatch((complaint) -> this.expected.stream().noneMatch(complaint::contains));
	}

	protected Browser.NewContextOptions desktop() {
		return new Browser.NewContextOptions().setBaseURL("http://localhost:" + this.port).setViewportSize(1280, 800);
	}

	protected Browser.NewContextOptions phone() {
		return desktop().setViewportSize(360, 740);
	}

	protected Browser.NewContextOptions dark(Browser.NewContextOptions options) {
		return options.setColorScheme(ColorScheme.DARK);
	}

	/** Declares a console error that the test expects. */
	protected void expectComplaint(String part) {
		this.expected.add(part);
	}

	protected Page open(Browser.NewContextOptions options) {
		return open(BROWSER.get(), options);
	}

	/** Playwright turns the back/forward cache off, but people's browsers have it. */
	protected Page openWithPageCache(Browser.NewContextOptions options) {
		return open(CACHING_BROWSER.get(), options);
	}

	private Page open(Browser browser, Browser.NewContextOptions options) {
		BrowserContext context = browser.newContext(options);
		this.contexts.add(context);
		return newTab(context);
	}

	protected Page newTab(BrowserContext context) {
		Page page = context.newPage();
		page.setDefaultTimeout(PATIENCE_MILLIS);
		page.onConsoleMessage((message) -> {
			if (message.type().equals("error") && !isStatusOf(page, message)) {
				this.complaints.add(page.url() + ": " + message.text());
			}
		});
		page.onPageError((error) -> this.complaints.add(page.url() + ": " + error));
		return page;
	}

	/** Chromium logs an error page's status, even when the test expects that page. */
	private static boolean isStatusOf(Page page, ConsoleMessage message) {
		return message.text().startsWith("Failed to load resource: the server responded with a status of 4")
				&& !message.location().contains("/css/") && !message.location().contains("/webjars/");
	}

	/** Goes from the recommendation to the third step. */
	protected static void enterHosts(Page page) {
		page.waitForLoadState();
		if (!page.locator("form.inventory").isVisible()) {
			page.locator("#get-files").click();
			page.locator("form.inventory").waitFor();
			page.waitForLoadState();
		}
	}

	/** Creates a report from the form's current values. */
	protected static void create(Page page) {
		enterHosts(page);
		shareOwnAddresses(page);
	}

	protected static void shareOwnAddresses(Page page) {
		unfold(page, "#sharing");
		if (page.isVisible("#addresses-mine")) {
			page.check("#addresses-mine");
		}
		shareFromHere(page);
	}

	protected static void shareFromHere(Page page) {
		unfold(page, "#sharing");
		page.locator("#create").click();
		page.waitForLoadState();
	}

	/** Goes from a shared report to the recommendation for its answers. */
	protected static void revise(Page page) {
		unfold(page, "#menu");
		page.click("#revise");
		page.waitForLoadState();
		page.click("#show");
	}

	/** To save screenshots, use -Dadvisor.pictures=folder. */
	protected static void picture(Page page, String name) {
		String folder = System.getProperty("advisor.pictures");
		if (folder != null) {
			page.screenshot(
					new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of(folder).resolve(name + ".png")));
		}
	}

	protected static void unfold(Page page, String details) {
		if (page.locator(details).getAttribute("open") == null) {
			page.locator(details + " > summary").click();
		}
	}

}
