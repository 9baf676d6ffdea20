package dev.pghaadvisor.web;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import com.microsoft.playwright.Page;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Mixes edits with the browser's own buttons, and expects the newest input everywhere.
 */
@Exhaustive
class HistoryIT extends BrowserTest {

	private enum Move {

		ANSWER, TYPE, SELECT, ADD_HOST, STEP, BACK, FORWARD, RELOAD, LANGUAGE, OTHER_TAB

	}

	/** A tab, and what the user last entered there. */
	private record Entered(Tab tab, String subnet, List<String> hosts, Map<String, String> fields) {

		void type(String id, String value) {
			this.tab.page().fill("#" + id, value);
			this.fields.put(id, value);
		}

		void typeHost(int row, String name) {
			this.tab.page().fill("#hosts-" + row + "-name", name);
			this.tab.page().fill("#hosts-" + row + "-address", this.subnet + (11 + row));
			this.hosts.add(row, name);
		}

	}

	@ParameterizedTest
	@CsvSource({ "1, false", "2, true" })
	void everyMoveKeepsTheNewestDraft(int seed, boolean cache) throws IOException {
		// Leaving the questions cancels their live request.
		expectComplaint("htmx:");
		Random random = new Random(seed * 7919L);
		Page page = cache ? openWithPageCache(desktop()) : open(desktop());
		List<Entered> tabs = new ArrayList<>(List.of(start(page, "10.1.0."), start(newTab(page.context()), "10.2.0.")));
		List<Move> moves = new ArrayList<>(List.of(Move.values()));
		moves.addAll(List.of(Move.BACK, Move.BACK, Move.OTHER_TAB));
		Collections.shuffle(moves, random);
		// The shuffle alone doesn't always return to a page that is out of date.
		moves.addAll(List.of(Move.ANSWER, Move.TYPE, Move.BACK, Move.ANSWER, Move.FORWARD));
		for (int done = 0; done < moves.size(); done++) {
			if (moves.get(done) == Move.OTHER_TAB) {
				Collections.reverse(tabs);
				tabs.get(0).tab().page().bringToFront();
			}
			play(moves.get(done), tabs.get(0), random);
			check(tabs.get(0), moves.subList(0, done + 1).toString());
		}
		assertThat(tabs.get(0).tab().holds("sessionStorage.cached > 0")).as("a page came from the cache")
			.isEqualTo(cache);
	}

	@Test
	void aPresetInheritsNothingAndBackStillFindsTheDraft() throws IOException {
		Entered entered = start(open(desktop()), "10.3.0.");
		Tab tab = entered.tab();
		tab.follow("footer a[href^='/rules']");
		tab.follow("header [accesskey=q]");
		check(entered, "after reading the rules");
		tab.follow(".brand");
		tab.follow("main a[href^='/advice?']");
		tab.toStep(3);
		assertThat(tab.page().content()).doesNotContain("10.3.0.");
		tab.go("history.go(-3)");
		check(entered, "after going back past the start page");
	}

	@Test
	void backLeavesAFormWithErrorsAndForwardShowsThemAgain() {
		Entered entered = start(open(desktop()), "10.4.0.");
		entered.type("vip", "10.4.");
		entered.tab().go("history.back()");
		assertThat(entered.tab().texts("#incomplete")).hasSize(1);
		entered.tab().go("history.forward()");
		assertThat(entered.tab().form()).containsEntry("vip", "10.4.");
		assertThat(entered.tab().texts("#vip-error")).hasSize(1);
	}

	private Entered start(Page page, String subnet) {
		page.onRequest((request) -> assertThat(request.url()).doesNotContain(subnet, "vm1"));
		Entered entered = new Entered(new Tab(page), subnet, new ArrayList<>(), new HashMap<>());
		page.navigate("/advisor");
		entered.tab().toStep(2);
		entered.tab().toStep(3);
		for (int row = 0; row < 3; row++) {
			entered.typeHost(row, "vm" + (row + 1));
		}
		entered.type("vip", subnet + "10/24");
		entered.type("backupHostAddress", subnet + "41");
		return entered;
	}

	private static void play(Move move, Entered entered, Random random) {
		Tab tab = entered.tab();
		Page page = tab.page();
		switch (move) {
			case ANSWER -> {
				tab.toStep(1);
				String size = "large".equals(entered.fields().get("workload")) ? "small" : "large";
				page.check("#workload-" + size);
				entered.fields().put("workload", size);
			}
			case TYPE -> {
				tab.toStep(3);
				unfold(page, "#optional");
				entered.type("databaseMemoryGb", String.valueOf(64 + random.nextInt(64)));
				entered.type("sshPort", String.valueOf(2000 + random.nextInt(999)));
				entered.hosts().remove(0);
				entered.typeHost(0, "vm1-" + random.nextInt(999));
			}
			case SELECT -> {
				tab.toStep(3);
				unfold(page, "#optional");
				page.selectOption("#about-storage", "nvme");
				entered.fields().put("storage", "nvme");
				page.locator("#about-storage [value=nvme][selected]").textContent();
			}
			case ADD_HOST -> {
				tab.toStep(3);
				page.click("#add-hosts");
				entered.typeHost(3, "vm4");
			}
			case STEP -> tab.toStep((tab.step() + random.nextInt(2)) % 3 + 1);
			case BACK -> tab.go(tab.holds("navigation.canGoBack") ? "history.back()" : "history.forward()");
			case FORWARD -> tab.go(tab.holds("navigation.canGoForward") ? "history.forward()" : "history.back()");
			case RELOAD -> tab.go("location.reload()");
			case LANGUAGE -> tab.follow("header nav [lang]");
			case OTHER_TAB -> {
			}
		}
	}

	/**
	 * Compares the form, the drawing, each zip and the link with what the user entered.
	 */
	private static void check(Entered entered, String moves) throws IOException {
		Tab tab = entered.tab();
		assertThat(tab.form()).as(moves).containsAllEntriesOf(entered.fields());
		tab.page().waitForCondition(() -> entered.hosts().stream().allMatch(tab.texts(".drawing").get(0)::contains));
		List<String> lines = new ArrayList<>(entered.hosts().stream().map((name) -> "name: " + name + "\n").toList());
		entered.fields().forEach((name, value) -> lines.add(name + ": " + value + "\n"));
		Map<String, String> full = tab.zip("full");
		assertThat(List.of(full, tab.zip("configs"))).as(moves).allSatisfy((zip) -> {
			assertThat(zip.get("answers.yaml")).contains(lines);
			assertThat(zip.keySet()).filteredOn((path) -> path.matches("hosts/.*/etc/patroni/config.yml"))
				.hasSameSizeAs(entered.hosts());
		});
		String link = tab.send("/reports", "addresses=with").url();
		assertThat(tab.page().request().get(link + "/files/SHA256SUMS").text()).as(moves)
			.isEqualTo(full.get("SHA256SUMS"));
	}

}
