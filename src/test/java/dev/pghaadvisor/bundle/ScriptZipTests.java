package dev.pghaadvisor.bundle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.advice.Recommendation;
import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.forecast.outage.Forecast;
import dev.pghaadvisor.forecast.outage.Forecasts;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.BundleKind;
import dev.pghaadvisor.report.ReportWriter;
import dev.pghaadvisor.review.Reviews;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.text.Release;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static dev.pghaadvisor.support.Sentences.said;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The download with config files only. */
class ScriptZipTests {

	private static final Advisor ADVISOR = Reviews.ADVISOR;

	private static final ReportWriter WRITER = new ReportWriter(ADVISOR);

	/** Without the lookbehind, each word would be searched again from every letter. */
	private static final Pattern FILE = Pattern.compile(
			"(?<![\\w.-])[\\w.-]*\\w[.](yml|md|py|sh|sql|json|toml|nft|ini|cfg)\\b|\\bpg-ha-(?!ca[.]crt)[a-z-]+[a-z]|\\bhactl\\b");

	/**
	 * Patroni's own files, a name in the user's own dnf setup, a script of
	 * postgresql-common, and the frameworks' own files.
	 */
	private static final Pattern ELSEWHERE = Pattern.compile(
			"(ha|api|config|rewind|settings|manage)[.]py|patroni[.]dynamic[.]json|database[.]yml|apt[.]postgresql[.]org[.]sh");

	/**
	 * The lines that only the Ansible zip's programs need, and the playbooks' way to the
	 * firewall.
	 */
	private static final Pattern OF_PROGRAMS = Pattern.compile(".*(pg-ha-(guarded|firewall|restore)|firewall[.]nft|"
			+ "network-online|EnvironmentFile|pre_promote|create_replica_methods|pgbackrest:|monitoring|METRICS_URLS|"
			+ "http-request deny).*");

	@Test
	void theSimpleDesignHasFewFiles() {
		Bundle bundle = WRITER.bundle(small(consult("criticality", "lab")));
		assertThat(bundle.name()).isEqualTo("main-simple-configs");
		assertThat(bundle.files().keySet()).hasSizeLessThanOrEqualTo(51)
			.contains("README.md", "prepare.sh", "report.html", "hosts/pg3/etc/patroni/config.yml");
		assertThat(bundle.file("hosts/pg1/etc/patroni/config.yml")
			.text()
			.lines()
			.filter((line) -> line.matches(" *\\w+:.*"))
			.map((line) -> line.strip().split(":")[0]))
			.startsWith("scope", "namespace", "name", "bootstrap", "dcs", "ttl");
	}

	@Test
	void theWizardsLabOnlyAddsEachHostsScriptThatFindsTheInterface() {
		Sample lab = Sample.DEFAULT.with(Map.of("criticality", "lab"), Map.of());
		Set<String> added = new TreeSet<>(WRITER.bundle(small(lab.recommendation())).files().keySet());
		added.removeAll(WRITER.bundle(small(consult("criticality", "lab"))).files().keySet());
		assertThat(added).hasSize(3).allMatch((path) -> path.endsWith("/pg-ha-interface"));
	}

	@Test
	void theReadmeNamesItsReleaseAndMarksExampleAddresses() {
		assertThat(WRITER.bundle(small(consult("criticality", "lab"))).file("README.md").text())
			.contains("These addresses are examples", Release.NAME);
	}

	@Test
	void theReadmeHasFewCommandsAndEndsWithTheCheck() {
		Bundle bundle = WRITER.bundle(small(ADVISOR.consult(Map.of("backups", "own"), Map.of("interface", "eth0"))));
		String readme = bundle.file("README.md").text();
		long inBlocks = Pattern.compile("(?s)```sh\\n(.*?)```")
			.matcher(readme)
			.results()
			.flatMap((block) -> block.group(1).lines())
			.count();
		assertThat(inBlocks + readme.lines().filter((line) -> line.matches(" {4}\\w+ .*")).count()).isBetween(7L, 9L);
		assertThat(readme.substring(readme.lastIndexOf("\n## "))).startsWith("\n## 3. Connect");
		assertThat(readme).contains("12 GB of RAM", "`eth0`");
		assertThat(bundle.file("OPERATIONS.md").text()).contains("## Break it and watch", "## Two hosts accept writes",
				"## Commits hang", "## What the Ansible zip adds", "## What is left to you",
				"### Zabbix and MediaWiki");
	}

	@Test
	void commandsThatCallPatronisApiLoadItsPassword() {
		String guide = WRITER.bundle(small(consult("watchdog", "softdog"))).file("OPERATIONS.md").text();
		assertThat(Pattern.compile("[^`\\n]*patronictl[^`\\n]* (pause|resume|switchover|restart|reinit)")
			.matcher(guide)
			.results()).hasSize(1).allMatch((command) -> command.group().contains(". /etc/patroni_env.conf"));
	}

	@ParameterizedTest
	@CsvSource({ "aws, cross-zone", "azure, NAT gateway", "gcp, NEVER_PERSIST",
			"other-cloud, disable the public interface", "same-l2, option httpchk GET /primary" })
	void theReadmeExplainsTheLoadBalancer(String network, String advice) {
		assertThat(readme(ADVISOR.consult(Map.of("network", network, "load-balancer", "existing"), Map.of())))
			.contains(advice);
	}

	@Test
	void theFilesAreCopiedWithTheHostsSshSettings() {
		Map<String, Object> host = Map.of("name", "db", "address", "192.0.2.5", "sshAddress", "db.example.org",
				"sshUser", "admin", "sshPort", 2222);
		assertThat(readme(ADVISOR.consult(Map.of("hosts", "one"), Map.of("hosts", List.of(host)))))
			.contains("scp -rp -o Port=2222 -o User=admin install.sh hosts/db db.example.org:");
	}

	private static String readme(Recommendation full) {
		return WRITER.bundle(small(full)).file("README.md").text();
	}

	/** {@link PairwiseTests} compares the other personas, and pairs of answers. */
	@Test
	void itIsTheSameDesignAndStandsAlone() {
		Stream.of(Sample.DEFAULT, Persona.WIKI.sample()).forEach(ScriptZipTests::compare);
	}

	@Test
	void namesWhatOnlyTheAnsibleZipMeets() {
		Recommendation full = ADVISOR.consult(
				Map.of("sites", "two", "monitoring", "prometheus", "existing-data", "other", "team", "none"), Map.of());
		assertThat(ScriptZip.of(full).gaps()).extracting(Message::key)
			.containsExactly("verdict.sites.one", "verdict.monitoring.lacking", "verdict.existing-data.lacking");
		Recommendation small = small(full);
		Requirement sites = small.requirements()
			.stream()
			.filter((one) -> one.question().equals("sites"))
			.findFirst()
			.orElseThrow();
		assertThat(sites.missed()).isTrue();
		assertThat(small.explanation().remedy(sites).orElseThrow().words().key()).isEqualTo("remedy.full-bundle");
		assertThat(small.warnings()).extracting(Finding::rule).contains("standby-has-no-files", "nobody-on-duty");
		assertThat(WRITER.bundle(small).file("README.md").text()).contains(said("verdict.sites.one"));
		assertThat(ScriptZip.of(consult("criticality", "lab"))).isEqualTo(new ScriptZip(true, List.of(), Message.NONE));
	}

	@Test
	void theForecastDoesNotCountOnTheTimerThatMovesEtcdsLeader() {
		Recommendation full = consult("criticality", "lab");
		Forecast with = Forecasts.leaderFailure(Recommendations.forecasts(full));
		Forecast without = Forecasts.leaderFailure(Recommendations.forecasts(small(full)));
		assertThat(without.expected()).isGreaterThan(with.expected() + 1);
		assertThat(without.worst()).isEqualTo(with.worst());
	}

	@Test
	void twoServersAreRefusedWithTheReason() {
		Recommendation pair = consult("hosts", "two");
		assertThat(ScriptZip.of(pair).offered()).isFalse();
		assertThatExceptionOfType(ScriptZip.RefusedException.class).isThrownBy(() -> small(pair))
			.withMessage(ScriptZip.of(pair).refusal().english());
		// A new cluster gets a witness instead, but two entered hosts can't.
		assertThat(ADVISOR
			.consult(Map.of("hosts", "two", "backups", "own", "platform", "rhel-9"), Recommendations.hosts("", ""))
			.blockedBecause()
			.english()).contains("no files for two servers");
	}

	@Test
	void enterpriseLinuxOnlyTakesEtcdFromTheExtras() {
		Map<String, String> answers = Map.of("platform", "rhel-10", "read-scaling", "now", "hosts", "three");
		Recommendation rhel = ADVISOR.consult(answers, Map.of());
		assertThat(ScriptZip.of(rhel)).isEqualTo(ScriptZip.NONE);
		Bundle bundle = WRITER.bundle(small(rhel));
		assertThat(bundle.zip()).isEqualTo(WRITER.bundle(rhel).zip());
		assertThat(bundle.file("README.md").text() + bundle.file("install.sh").text()).containsSubsequence(
				"extras.includepkgs=etcd", "--set-enabled pgdg-rhel10-extras", "dnf install -y firewalld",
				"enable --now firewalld", "firewall-cmd");
		assertThat(bundle.file("README.md").text()).contains("--enable codeready-builder-for-rhel-10-");
		assertThat(bundle.file("OPERATIONS.md").text()).contains("dnf versionlock list", "isn't proven on RHEL");
		assertThat(bundle.file("hosts/pg1/etc/haproxy/haproxy.cfg").text()).contains("stats socket /run/haproxy.sock ");
		assertThat(WRITER.bundle(ADVISOR.consult(Map.of("platform", "rhel-9", "packages", "mirror"), Map.of()))
			.file("README.md")
			.text()).contains("Your mirror").doesNotContain("download.postgresql.org");
	}

	@ParameterizedTest
	@CsvSource({ "17, pg_cron_17 timescaledb_17 pgaudit_17 pg_partman_17",
			"15, pg_cron_15 timescaledb_15 pgaudit17_15" })
	void enterpriseLinuxInstallsThePreloadedLibraries(String version, String packages) {
		Recommendation rhel = ADVISOR.consult(
				Map.of("platform", "rhel-9", "postgresql", version, "extensions", "preloaded"),
				Map.of("preloadLibraries", List.of("pg_cron", "timescaledb", "pgaudit", "pg_partman_bgw")));
		assertThat(WRITER.bundle(rhel).file("install.sh").text()).contains(packages,
				"/usr/pgsql-" + version + "/lib/pg_cron.so");
	}

	static void compare(Sample sample) {
		Recommendation full = sample.recommendation();
		if (!ScriptZip.of(full).refusal().equals(Message.NONE)) {
			return;
		}
		Bundle small = WRITER.bundle(small(full));
		Bundle whole = sample.bundle();
		assertThat(small.files().keySet())
			.noneMatch((path) -> path.matches(".*[.]py|[^/]*[.]yml|(plays|tasks|second)/.*"));
		assertThat(lacking(small)).as("%s", sample).isEmpty();
		assertThat(small.file("answers.yaml").text()).isEqualTo(whole.file("answers.yaml")
			.text()
			.replace("\nrulesVersion:",
					(full.plan().shape().platform().enterpriseLinux() ? "" : "\nfiles: configs") + "\nrulesVersion:"));
		assertThat(findings(small)).as("%s", sample).isSubsetOf(findings(whole));
		// The README names the pooler's differences, and a standby changes the first
		// site's files.
		boolean comparable = OtherSite.of(full.plan()).isEmpty();
		String deciding = ".*/(config[.]yml|default/etcd|strict_mode.*|sysctl[.]d/.*|(etcd|patroni)[.]service[.]d/.*|pgbackrest[.]conf"
				+ (full.plan().shape().addOns().pooled() ? ")" : "|haproxy[.]cfg|keepalived/.*)");
		small.files()
			.keySet()
			.stream()
			.filter((path) -> comparable && path.matches(deciding))
			.forEach((path) -> assertThat(settings(small.file(path))).as("%s for %s", path, sample)
				.isEqualTo(settings(whole.file(path))));
	}

	/** Finds the names of files and programs that the bundle doesn't have. */
	private static Set<String> lacking(Bundle bundle) {
		String paths = String.join("\n", bundle.files().keySet());
		Set<String> lacking = new TreeSet<>();
		bundle.files()
			.forEach((path, file) -> FILE.matcher(file.text().replaceAll("(?s)<style.*</style>|https://[^\\s\"]+", ""))
				.results()
				.map(MatchResult::group)
				.filter((name) -> !paths.contains(name) && !ELSEWHERE.matcher(name).matches())
				// needrestart's list is the same everywhere.
				.filter((name) -> !(path.equals("install.sh") && name.equals("pg-ha-backup")))
				.forEach((name) -> lacking.add(name + " in " + path.replaceFirst("hosts/[^/]+", ""))));
		return lacking;
	}

	private static List<String> settings(BundleFile file) {
		return file.text()
			.lines()
			.filter((line) -> !line.matches("\\s*(#.*)?") && !OF_PROGRAMS.matcher(line).matches())
			.toList();
	}

	private static List<String> findings(Bundle bundle) {
		List<Upload> uploads = new ArrayList<>();
		bundle.files().forEach((path, file) -> {
			if (path.matches(
					"hosts/[^/]+/etc/(patroni/[^/]*yml|default/etcd|etcd/.*|(haproxy|keepalived|pgbouncer|pgbackrest|systemd/system/(patroni|etcd|haproxy|keepalived)[^/]*)/.*)")) {
				uploads.add(new Upload(path, file.text()));
			}
		});
		return Reviews.found(Reviews.of(uploads, Map.of()));
	}

	private static Recommendation consult(String question, String option) {
		return ADVISOR.consult(Recommendations.bare(Map.of(question, option)), Map.of("interface", "eth0"));
	}

	private static Recommendation small(Recommendation full) {
		return ADVISOR.withFiles(full, BundleKind.CONFIGS);
	}

}
