package dev.pghaadvisor.plan;

import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.questionnaire.Option;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.RuleBook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Platform} and the rules that select a platform. */
class PlatformTests {

	private static final RuleBook BOOK = RuleBook.bundled();

	static Stream<String> offered() {
		return BOOK.questionnaire()
			.questions()
			.stream()
			.filter((question) -> question.id().equals("platform"))
			.flatMap((question) -> question.options().stream())
			.map(Option::id);
	}

	/**
	 * Without a matching rule, a platform option would silently produce files for a
	 * different release.
	 */
	@ParameterizedTest
	@MethodSource("offered")
	void neverGeneratesFilesForADifferentPlatform(String answer) {
		Advice advice = BOOK.advise(Answers.of(BOOK.questionnaire(), Map.of("platform", answer)));
		if (advice.design() == null) {
			assertThat(advice.blockers()).isNotEmpty();
		}
		else {
			assertThat(Shape.of(advice).platform().id()).isEqualTo(answer);
		}
	}

	/**
	 * In older Ansible versions, only the modules that use TLS fail with Debian 13's
	 * Python.
	 */
	@Test
	void requiresANewerAnsibleOnlyWhereNeeded() {
		assertThat(Platform.DEBIAN_13.oldestAnsible(true)).isEqualTo("2.16");
		assertThat(Platform.DEBIAN_13.oldestAnsible(false)).isEqualTo("2.14");
		assertThat(Platform.DEBIAN_12.oldestAnsible(true)).isEqualTo("2.14");
		assertThat(Platform.DEBIAN_13.supportedAnsible()).isEqualTo("2.18");
	}

	@ParameterizedTest
	@MethodSource("dev.pghaadvisor.plan.shape.Platform#values")
	void everyPlatformIsOffered(Platform platform) {
		assertThat(offered()).contains(platform.id());
	}

	@ParameterizedTest
	@CsvSource({ "debian-13, distribution, distribution, debian-13", "debian-13, 17, distribution, debian-13",
			"debian-13, 18, distribution, debian-13-pgdg-18", "debian-12, distribution, pgdg, debian-12-pgdg-15",
			"ubuntu-24, distribution, pgdg, ubuntu-24", "ubuntu-26, 16, mirror, ubuntu-26-mirror-16" })
	void pgdgIsUsedWhenChosenOrNeeded(String distribution, String version, String packages, String id) {
		Advice advice = BOOK.advise(Answers.of(BOOK.questionnaire(),
				Map.of("platform", distribution, "postgresql", version, "packages", packages)));
		assertThat(Shape.of(advice).platform().id()).isEqualTo(id);
	}

	/** If members used different APIs, they would elect separate leaders. */
	@Test
	void pgdgChangesPatroniButNotItsEtcdApi() {
		Platform moved = new Platform(Platform.DEBIAN_12.distribution(), 15, Platform.Source.PGDG);
		assertThat(moved.slotsOutliveMembers()).isTrue();
		assertThat(moved.etcdApi()).isEqualTo(Platform.EtcdApi.V2);
	}

}
