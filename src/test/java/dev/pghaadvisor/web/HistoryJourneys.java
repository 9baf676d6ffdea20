package dev.pghaadvisor.web;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;

import dev.pghaadvisor.web.Journey.Move;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Mixes edits with the browser's own buttons. Back keeps typed input, and undoes offers.
 */
abstract class HistoryJourneys extends BrowserTest {

	static final int SEED = Integer.getInteger("advisor.history.seed", 1);

	private static final String SIMPLE_DESIGN = "[data-offer][value*='design=simple']";

	private static final String HAPROXY = "hosts/vm1/etc/haproxy/haproxy.cfg";

	/** A tab of a browser whose page cache is on. */
	abstract Tab newTab();

	@Test
	void everyMoveKeepsTheDraft() throws IOException {
		playShuffledMoves(newTab(), SEED);
	}

	void playShuffledMoves(Tab tab, int seed) throws IOException {
		Random random = new Random(seed * 7919L);
		Journey first = new Journey(tab, "10.1.0.");
		List<Journey> tabs = new ArrayList<>(List.of(new Journey(tab.another(), "10.2.0."), first));
		List<Move> moves = new ArrayList<>(List.of(Move.values()));
		moves.addAll(List.of(Move.BACK, Move.BACK, Move.TOPIC, Move.OTHER_TAB));
		Collections.shuffle(moves, random);
		// The shuffle alone doesn't always go back past an offer, or to a page that is
		// out of date.
		moves.addAll(0, List.of(Move.OFFER, Move.TYPE, Move.BACK, Move.BACK));
		moves.addAll(List.of(Move.ANSWER, Move.TYPE, Move.BACK, Move.ANSWER, Move.FORWARD));
		for (int done = 0; done < moves.size(); done++) {
			if (moves.get(done) == Move.OTHER_TAB) {
				Collections.reverse(tabs);
			}
			tabs.get(0).play(moves.get(done), random);
			tabs.get(0).check(moves.subList(0, done + 1).toString());
		}
	}

	@Test
	void backKeepsTheHostsAndALaterAnswer() throws IOException {
		Tab tab = newTab();
		Journey journey = new Journey(tab, "10.5.0.");
		tab.go("history.back()");
		tab.follow("#get-files");
		int files = tab.placeInHistory();
		journey.answer("platform", "ubuntu-24");
		tab.go("history.go(" + (files - tab.placeInHistory()) + ")");

		assertThat(tab.texts("#download").get(0)).contains("Ubuntu");
		journey.check("after Back");
	}

	@Test
	void backAndUndoRevertAnOfferAndForwardRepeatsIt() throws IOException {
		Tab tab = newTab();
		Journey journey = new Journey(tab, "10.6.0.");
		tab.toStep(2);
		tab.follow(SIMPLE_DESIGN);
		tab.toStep(3);
		journey.type("database", "shop");

		tab.go("history.go(-2)");
		journey.check("after Back");
		assertThat(tab.zip("full")).containsKeys(HAPROXY, "hosts/vm1/etc/keepalived/keepalived.conf");
		tab.go("history.forward()");
		assertThat(tab.zip("full")).containsKey("answers.yaml").doesNotContainKey(HAPROXY);

		tab.go("history.back()");
		tab.follow(SIMPLE_DESIGN);
		tab.follow("#undo");
		journey.check("after Undo");
		assertThat(tab.zip("full")).containsKey(HAPROXY);
	}

	@Test
	void backKeepsAnAnswerThatReplacedAnOffer() {
		Tab tab = newTab();
		String asynchronous = "[data-offer][value*='replication=by-need']";
		tab.open("/advice");
		tab.follow(asynchronous);
		tab.go("history.back()");
		assertThat(tab.form()).doesNotContainKey("replication");
		tab.follow(asynchronous);
		tab.toStep(1);
		tab.follow("#next");
		tab.click("#replication-sync");
		tab.go("history.go(-3)");
		assertThat(tab.form()).containsEntry("replication", "sync");
	}

	@Test
	void backToAnEarlierTopicKeepsLaterAnswers() {
		Tab tab = newTab();
		tab.open("/advisor");
		tab.click("#criticality-revenue");
		tab.follow("#next");
		tab.click("#rpo-zero");
		tab.follow("#next");
		tab.click("#read-scaling-now");
		Map<String, String> answers = Map.of("criticality", "revenue", "rpo", "zero", "read-scaling", "now");

		tab.go("history.go(-2)");
		assertThat(tab.form()).containsAllEntriesOf(answers).containsEntry("step", "workload");
		tab.go("history.forward()");
		assertThat(tab.form()).containsAllEntriesOf(answers).containsEntry("step", "sla");
		tab.follow("header nav [lang]");
		assertThat(tab.form()).containsAllEntriesOf(answers).containsEntry("step", "sla");
	}

	@Test
	void aLinkThatIsOpenedAfterADownloadHasItsOwnDraft() throws IOException {
		Tab tab = newTab();
		Journey journey = new Journey(tab, "10.7.0.");
		tab.download("#zip-full");
		tab.open("/advice?criticality=lab");
		assertThat(tab.form()).doesNotContainKey("vip");

		tab.go("history.back()");
		journey.check("after Back");
	}

	@Test
	void aPresetInheritsNothingAndBackStillFindsTheDraft() throws IOException {
		Tab tab = newTab();
		Journey journey = new Journey(tab, "10.3.0.");
		tab.follow("footer a[href^='/rules']");
		tab.follow("header [accesskey=q]");
		journey.check("after reading the rules");

		tab.follow(".brand");
		tab.follow("main a[href^='/advice?']");
		tab.toStep(3);
		assertThat(tab.form().toString()).doesNotContain("10.3.0.");
		tab.go("history.go(-3)");
		journey.check("after going back past the start page");
	}

	@Test
	void onlyARevisionCarriesAReportsHosts() throws IOException {
		Tab tab = newTab();
		Journey journey = new Journey(tab, "10.8.0.");
		journey.type("purpose", "Shop");
		tab.click("#addresses-mine");
		tab.follow("#create");
		String report = tab.evaluate("location.pathname");
		for (List<String> way : List.of(List.of("#revise"),
				List.of("#revise", "[accesskey=r]", SIMPLE_DESIGN, "#undo"))) {
			tab.open("/advice?criticality=lab");
			tab.open(report);
			way.forEach(tab::follow);
			journey.check(way.toString());
		}
		for (List<String> detour : List.of(List.of("#shared a[href='/']"),
				List.of("#to-details", "#shared a[href='/']"), List.of("#shared a[href$='/read']"),
				List.of("#shared [name=running]"))) {
			tab.open(report);
			detour.forEach(tab::follow);
			tab.follow("[accesskey=q]");
			tab.toStep(3);
			assertThat(tab.form().toString()).as(detour.toString()).doesNotContain("10.8.0.", "orders", "Shop");
		}
	}

	@Test
	void aRevisionSaysWhichReportItRevises() {
		Tab tab = newTab();
		new Journey(tab, "10.9.0.");
		tab.follow("#create");
		assertThat(tab.texts("#revises")).isEmpty();
		String created = tab.texts("main time").get(0);
		tab.follow("#revise");
		tab.toStep(3);
		tab.follow("#create");
		assertThat(tab.texts("#revises")).singleElement().asString().contains(created);
	}

	@Test
	void aRevisionFollowsItsAnswersAndKeepsUnusedAddresses() throws IOException {
		Tab tab = newTab();
		Journey journey = new Journey(tab, "10.9.0.");
		// Only a stated need gets an offer of more hosts.
		journey.answer("rto", "minutes");
		tab.toStep(3);
		tab.click("#addresses-mine");
		tab.follow("#create");
		tab.follow("#revise");
		tab.follow(Tab.topic(5));
		tab.click("#hosts-one");
		tab.follow("[accesskey=r]");
		assertThat(tab.texts("#unused b")).containsExactly("10.9.0.12, 10.9.0.13, 10.9.0.10/24");

		for (String undo : List.of("history.back()", "document.querySelector('#undo').click()")) {
			tab.follow("[data-offer][value*='hosts=']:not([value*='hosts=one'])");
			assertThat(tab.zip("full").get("answers.yaml")).contains("10.9.0.12");
			tab.go(undo);
			assertThat(tab.zip("full").get("answers.yaml")).contains("size: simple-1", "10.9.0.41")
				.doesNotContain("10.9.0.12", "10.9.0.13");
		}

		tab.toStep(3);
		journey.type("database", "shop");
		tab.go("location.reload()");
		journey.answer("hosts", "five");
		tab.toStep(2);
		assertThat(tab.texts("#unused")).isEmpty();
		journey.check("with enough hosts again");
	}

	@Test
	void backLeavesAFormWithErrorsAndForwardShowsThemAgain() {
		Tab tab = newTab();
		new Journey(tab, "10.4.0.").type("vip", "10.4.");
		tab.go("history.back()");
		assertThat(tab.texts("#incomplete")).hasSize(1);

		tab.go("history.forward()");
		assertThat(tab.form()).containsEntry("vip", "10.4.");
		assertThat(tab.texts("#vip-error")).hasSize(1);
	}

	@Test
	void theViewerKeepsItsClusterAndItsFile() {
		Tab tab = newTab();
		Journey journey = new Journey(tab, "10.10.0.");
		tab.follow("#browse");
		tab.follow(".configs [value$='/etcd']");
		tab.follow(".elsewhere [value^='hosts/vm2']");
		String etcd = "ETCD_NAME=vm2";
		tab.go("location.reload()");
		assertThat(viewedFile(tab)).contains(etcd, "10.10.0.12");
		tab.go("history.go(-2)");
		assertThat(viewedFile(tab)).contains("scope: \"orders\"", "10.10.0.11");
		tab.go("history.back()");
		journey.type("cluster", "billing");
		tab.go("history.forward()");
		assertThat(viewedFile(tab)).contains("scope: \"billing\"");
		tab.go("history.go(2)");
		assertThat(viewedFile(tab)).contains(etcd, "TOKEN=billing");
		assertThat(tab.texts("#list-configs[aria-current]")).hasSize(1);
		assertThat(tab.requests()).noneMatch((url) -> url.contains("10.10.0.") || url.contains("vm2"));
	}

	@Test
	void forwardToExampleFilesShowsWhatWasTypedSince() {
		Tab tab = newTab();
		tab.open("/advice/hosts?criticality=lab");
		tab.follow("#browse");
		tab.follow(".configs [href*='/etcd']");
		tab.go("history.go(-2)");
		tab.fill("cluster", "orders");
		tab.go("history.go(2)");

		assertThat(viewedFile(tab)).contains("ETCD_INITIAL_CLUSTER_TOKEN=orders");
	}

	private static String viewedFile(Tab tab) {
		return String.join("\n", tab.texts(".reader code"));
	}

	@Test
	void anUnchangedStepComesFromThePageCache() {
		Tab tab = newTab();
		tab.open("/advice");
		tab.follow("footer a[href^='/api']");
		tab.go("history.back()");

		assertThat(tab.usedCache()).isTrue();
	}

}
