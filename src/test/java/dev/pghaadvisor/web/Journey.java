package dev.pghaadvisor.web;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import static org.assertj.core.api.Assertions.assertThat;

/** Makes a user's moves in one tab, and knows what each page in its history must show. */
final class Journey {

	enum Move {

		ANSWER, TYPE, SELECT, ADD_HOST, OFFER, DOWNLOAD, REVISE, STEP, TOPIC, BACK, FORWARD, RELOAD, LANGUAGE, OTHER_TAB

	}

	/**
	 * The pages of one draft share what was typed, but each has its own state of the
	 * offer to turn on TLS.
	 */
	private record Expected(List<String> hosts, Map<String, String> fields, boolean offerTaken) {

		Expected copy() {
			return new Expected(new ArrayList<>(this.hosts), new HashMap<>(this.fields), this.offerTaken);
		}

	}

	private final Tab tab;

	private final String subnet;

	private final Map<Integer, Expected> history = new HashMap<>();

	private Expected expected = new Expected(new ArrayList<>(), new HashMap<>(), false);

	/** Goes through the three steps, and types the hosts. */
	Journey(Tab tab, String subnet) {
		this.tab = tab;
		this.subnet = subnet;
		tab.open("/advisor?encryption=plain");
		arrive(this.expected);
		toStep(2);
		toStep(3);
		for (int row = 0; row < 3; row++) {
			typeHost(row, "vm" + (row + 1));
		}
		type("vip", subnet + "10/24");
		type("backupHostAddress", subnet + "41");
		type("cluster", "orders");
	}

	void play(Move move, Random random) throws IOException {
		switch (move) {
			case ANSWER ->
				answer("team", "dba-on-call".equals(this.expected.fields().get("team")) ? "generalist" : "dba-on-call");
			case TYPE -> {
				toStep(3);
				type("databaseMemoryGb", String.valueOf(64 + random.nextInt(64)));
				type("sshPort", String.valueOf(2000 + random.nextInt(999)));
				this.expected.hosts().remove(0);
				typeHost(0, "vm1-" + random.nextInt(999));
			}
			case SELECT -> {
				toStep(3);
				this.tab.fill("about-storage", "nvme");
				this.expected.fields().put("storage", "nvme");
				this.tab.waitUntil("document.querySelector('#about-storage [value=nvme][selected]')");
			}
			case ADD_HOST -> {
				toStep(3);
				this.tab.click("#add-hosts");
				typeHost(3, "vm4");
			}
			case OFFER -> takeOffer();
			case DOWNLOAD -> {
				toStep(3);
				checkZip(Forms.unzipped(this.tab.download(random.nextBoolean() ? "#zip-full" : "#zip-configs")),
						"the download");
			}
			case REVISE -> {
				toStep(2 + random.nextInt(2));
				type("purpose", "Shop " + random.nextInt(999));
				this.tab.click("#addresses-mine");
				this.tab.follow("#create");
				arrive(this.expected.copy());
				toStep(1);
			}
			case STEP -> toStep((this.tab.step() + random.nextInt(2)) % 3 + 1);
			case TOPIC -> {
				toStep(1);
				toTopic(random.nextBoolean() ? "#other-view" : Tab.topic(2 + random.nextInt(4)));
			}
			case BACK -> travel(this.tab.holds("navigation.canGoBack") ? -1 : 1);
			case FORWARD -> travel(this.tab.holds("navigation.canGoForward") ? 1 : -1);
			case RELOAD -> this.tab.go("location.reload()");
			case LANGUAGE -> {
				this.tab.follow("header nav [lang]");
				arrive(this.expected);
			}
			case OTHER_TAB -> this.tab.bringToFront();
		}
	}

	void answer(String question, String option) {
		toStep(1);
		for (int topic = 1; !this.tab.holds("document.getElementById('" + question + "-" + option + "')"); topic++) {
			toTopic(Tab.topic(topic));
		}
		this.tab.click("#" + question + "-" + option);
		this.expected.fields().put(question, option);
	}

	void type(String id, String value) {
		this.tab.fill(id, value);
		this.expected.fields().put(id, value);
	}

	private void typeHost(int row, String name) {
		this.tab.fill("hosts-" + row + "-name", name);
		this.tab.fill("hosts-" + row + "-address", this.subnet + (11 + row));
		this.expected.hosts().add(row, name);
	}

	private void takeOffer() {
		toStep(2);
		if (!this.expected.offerTaken()) {
			this.tab.follow(".urgent + .offer [data-offer]");
			arrive(new Expected(this.expected.hosts(), this.expected.fields(), true));
		}
	}

	private void toStep(int step) {
		if (this.tab.step() == 0) {
			this.tab.follow("#revise");
			arrive(this.expected.copy());
		}
		this.tab.toStep(step);
		arrive(this.expected);
	}

	/** The page with every question has no other topics to go to. */
	private void toTopic(String button) {
		this.tab.follow(this.tab.holds("document.querySelector('.whole')") ? "#other-view" : button);
		arrive(this.expected);
	}

	private void travel(int pages) {
		this.tab.go("history.go(" + pages + ")");
		this.expected = this.history.get(this.tab.placeInHistory());
	}

	private void arrive(Expected there) {
		this.expected = there;
		this.history.put(this.tab.placeInHistory(), there);
	}

	/**
	 * Compares the form, the shown hosts, each zip and the link with what the user
	 * entered.
	 */
	void check(String moves) throws IOException {
		assertThat(this.tab.form()).as(moves).containsAllEntriesOf(this.expected.fields());
		Tab.waitFor("the hosts after " + moves,
				() -> this.expected.hosts().stream().allMatch(this.tab.texts(".drawing, .owners").get(0)::contains));
		Map<String, String> ansible = this.tab.zip("full");
		checkZip(ansible, moves);
		checkZip(this.tab.zip("configs"), moves);
		assertThat(this.tab.sharedFile("SHA256SUMS")).as(moves).isEqualTo(ansible.get("SHA256SUMS"));
		assertThat(this.tab.requests()).isNotEmpty()
			.noneMatch((url) -> url.contains(this.subnet) || url.matches(".*\\bvm1\\b.*"));
	}

	private void checkZip(Map<String, String> zip, String moves) {
		Map<String, String> fields = new HashMap<>(this.expected.fields());
		// Only the report's page has the header.
		fields.remove("purpose");
		fields.put("encryption", this.expected.offerTaken() ? "tls" : "plain");
		List<String> lines = new ArrayList<>();
		fields.forEach((name, value) -> lines.add(name + ": " + value + "\n"));
		this.expected.hosts().forEach((name) -> lines.add("name: " + name + "\n"));
		assertThat(zip.get("answers.yaml")).as(moves).contains(lines);
		assertThat(zip.keySet()).as(moves)
			.filteredOn((path) -> path.matches("hosts/.*/etc/patroni/config.yml"))
			.hasSameSizeAs(this.expected.hosts());
	}

}
