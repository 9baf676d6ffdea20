package dev.pghaadvisor.review;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.settings.PatroniTimers;
import dev.pghaadvisor.review.check.CheckExample;
import dev.pghaadvisor.review.check.ConfigChecks;
import dev.pghaadvisor.review.check.Severity;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.review.paste.Upload;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Tests files as people paste them, and that their secrets stay out of the result. */
class PasteTests {

	private static final String PASTE = Reviews.example();

	private static final String SECRET = "Zq7wXk93";

	static Stream<Arguments> forms() {
		return Stream.<Map.Entry<String, UnaryOperator<String>>>of(
				Map.entry("Windows", (text) -> "\ufeff" + text.replace("\n", "\r\n")),
				Map.entry("tabs", (text) -> text.replace("\n    ", "\n\t")),
				Map.entry("quoted", (text) -> text.replaceAll("(?m)^", "> ")),
				Map.entry("web page", (text) -> text.replace("  ", "&nbsp;\u00a0")),
				Map.entry("fences", (text) -> text.replaceAll("(?m)^root@.*$", "```")),
				Map.entry("prose", (text) -> text.replaceAll("(?m)^root@.*$", "And here is the next one:")),
				Map.entry("no markers", (text) -> text.replaceAll("(?m)^root@.*$", "")),
				Map.entry("indented", (text) -> text.replaceAll("(?m)^(?!root@)", "    ")),
				Map.entry("stars", (text) -> text.replace("<hidden>", "********")))
			.map((form) -> Arguments.of(form.getKey(), form.getValue().apply(PASTE)));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("forms")
	@Exhaustive
	void findsTheSameOnTheSameLines(String form, String paste) {
		assertThat(places(Reviews.of(paste))).isEqualTo(places(Reviews.of(PASTE))).hasSizeGreaterThan(5);
	}

	private static List<String> places(Review review) {
		return ReviewDocument.of(review).findings().stream().map((one) -> one.check() + ":" + one.line()).toList();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			scope: {{ name }}\\nname: a | This is a template
			scope: a\\nrestapi:\\nlisten: a:1\\npostgresql:\\nlisten: a:2 | has lost its indentation
			@@ -1,2 +1,2 @@\\n-ttl: 30\\n+ttl: 20 | This is a diff
			Hello there. | look like a config file
			""")
	void namesTheCauseIfNothingCanBeRead(String paste, String cause) {
		assertThatExceptionOfType(UnreadableInputException.class)
			.isThrownBy(() -> Reviews.of(paste.replace("\\n", "\n")))
			.withMessageContaining(cause);
	}

	@Test
	void readsSharedSettingsAsJsonAndPrefersThemToTheBootstrap() {
		Review review = Reviews
			.of("bootstrap:\n  dcs:\n    synchronous_mode: true\n$ curl -s db1:8008/config\n{\"ttl\": 25, \"loop_wait\": 5}\n");
		assertThat(review.prediction().facts().patroni()).isEqualTo(new PatroniTimers(25, 5, 10, 300));
		assertThat(review.prediction().facts().synchronous().on()).isFalse();
		assertThat(review.prediction().basis()).contains(new Basis("ttl", "25", Basis.Origin.STATED, "paste", 5),
				new Basis("retry_timeout", "10", Basis.Origin.DEFAULTED, "", 0));
		assertThat(review.findings().get(0).severity()).isEqualTo(Severity.DATA_LOSS);
	}

	@ParameterizedTest
	@ValueSource(strings = { "scope: a\npostgresql:\n  pasword %s\n  b: [\n",
			"scope: a\nrestapi:\n  auth: \"admin:%s\n", "scope: a\npgpasss: %s\nrestapii: a:%s\n", "ttl: 3 # was %s\n",
			"scope: a\netcd3:\n  url: http://root:%s@10.0.0.1:2379\n",
			"ttl: 30\npostgresql:\n  pg_hba:\n  - host all all all ldap ldapbindpasswd=%s\n",
			"ttl: 30\npostgresql:\n  parameters:\n    archive_mode: on\n    archive_command: PGPASSWORD=%s true && cp a b\n",
			"archive_mode = on\narchive_command = 'cp a b && upload %s'\n",
			"vrrp_script s {\nscript \"curl -s -u admin:%s http://a:8008/primary | grep 200\"\n}\nvrrp_instance v {\ntrack_script {\ns\n}\n}\n",
			"listen db\noption httpchk GET /health HTTP/1.1\\r\\nAuthorization:\\ Basic\\ %s\nserver a a:5432 check port 8008\nserver b b:5432 check port 8008\n",
			"scope: a\npostgresql:\n  connect_address: 10.0.0.1:5432\n[databases]\na = host=10.0.0.1,10.0.0.2 password=%s\n",
			"{\"postgresql\": {\"parameters\": {\"primary_conninfo\": \"password=%s\"}}, \"ttl\": 30}\n" })
	void aFindingNeverRepeatsASecret(String paste) {
		Review review = Reviews.of(paste.replace("%s", SECRET));
		assertThat(review.findings()).isNotEmpty();
		assertThat(Reviews.output(review)).doesNotContain(SECRET);
	}

	@Test
	@Exhaustive
	void damagedPastesGiveAReviewOrARefusal() {
		Random random = new Random(48);
		List<String> pastes = new ArrayList<>(
				ConfigChecks.ALL.stream().map((check) -> CheckExample.of(check).fires()).toList());
		pastes.add(PASTE);
		pastes.addAll(Collections.nCopies(10, OtherFilesTests.COMPOSE));
		pastes.addAll(Collections.nCopies(5,
				"==> db1:/pg_hba.conf <==\n<3 lines hidden>\nhost all all ::/0 trust\n==> db1: pg_settings <==\nfsync = 'off' # a\nPATRONI_NAME=\"a\"\nVIP_TRIGGER_KEY=/a\n"));
		List<String> noise = List.of("", " ", "\n", "\t", "{", "}", "\"", "'", ":", "#", "-1", "0",
				"99999999999999999999", "&a ", "*a", "[", "=", "|", "...", ",", "/", "\u2028");
		int reviewed = 0;
		for (int round = 0; round < 400; round++) {
			StringBuilder paste = new StringBuilder(
					pastes.get(random.nextInt(pastes.size())) + pastes.get(random.nextInt(pastes.size())));
			for (int damage = random.nextInt(6); damage >= 0; damage--) {
				int place = random.nextInt(paste.length());
				paste.replace(place, place + random.nextInt(8), noise.get(random.nextInt(noise.size())));
			}
			Throwable thrown = catchThrowable(() -> Reviews.output(Reviews.of(paste.toString())));
			if (thrown != null && !(thrown instanceof UnreadableInputException)) {
				throw new AssertionError(paste.toString(), thrown);
			}
			reviewed += (thrown == null) ? 1 : 0;
		}
		assertThat(reviewed).isGreaterThan(300);
	}

	@Test
	void followsAnchorsAndMergedMaps() {
		assertThat(Reviews
			.of("scope: a\nusual: &timers {ttl: 45}\nbootstrap:\n  dcs:\n    <<: *timers\n    loop_wait: 5\n")
			.prediction()
			.facts()
			.patroni()).isEqualTo(new PatroniTimers(45, 5, 10, 300));
	}

	@Test
	void refusesMoreThanItsLimits() {
		Upload small = new Upload("a", "ttl: 30");
		assertThat(Reviews.of(Collections.nCopies(64, small), Map.of()).files()).hasSize(64);
		assertThatThrownBy(() -> Reviews.of(Collections.nCopies(65, small), Map.of())).hasMessageContaining("up to 64");
		assertThatThrownBy(() -> Reviews.of("ä\n".repeat(700_000))).hasMessageContaining("up to 2 MB");
	}

	/**
	 * Compares within one run, with room for a noisy machine. A quadratic cost would be
	 * 100 times.
	 */
	@Exhaustive
	@ParameterizedTest
	@ValueSource(strings = { "listen db\noption httpchk\n|server s# 10.0.#.1:5432 check port 8008\n",
			"global\n|listen db#\nserver a a:5432 check\n",
			"ttl: 30\npostgresql:\n  pg_hba:\n|  - host replication u# 10.0.0.0/24 trust\n",
			"scope: a\n|misspelt_key_#: 1\n",
			"global_defs {\n}\n|vrrp_instance v# {\nvirtual_ipaddress {\n10.0.0.9\n}\n}\n",
			"Member\tRole\tState\n|m#\tReplica\trunning\n", "local all all peer\n|host all u# 10.0.0.0/24 trust\n",
			"[global]\n|pg1-path=/#\n[s#]\n", "fsync = off\n|a# = 1\n",
			"services:\n  a:\n    environment:\n|      PATRONI_ETCD_A#: b\n", "[databases]\n|d# = host=10.0.0.1\n" })
	void tenTimesTheInputCostsAboutTenTimesAsMuch(String pattern) {
		long limit = 30 * Math.min(nanoseconds(pattern, 190_000), nanoseconds(pattern, 190_000));
		long first = nanoseconds(pattern, 1_900_000);
		// The better of two runs counts, so a second one is only needed after a slow one.
		assertThat((first < limit) ? first : nanoseconds(pattern, 1_900_000)).isLessThan(limit);
	}

	private static long nanoseconds(String pattern, int bytes) {
		String[] parts = pattern.split("[|]");
		StringBuilder paste = new StringBuilder(parts[0]);
		for (int number = 0; paste.length() < bytes; number++) {
			paste.append(parts[1].replace("#", String.valueOf(number)));
		}
		long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
		assertThat(Reviews.of(paste.toString()).files()).hasSize(1);
		return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
	}

}
