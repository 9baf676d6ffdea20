package dev.pghaadvisor.forecast.availability;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.forecast.outage.ForecastsTests;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/** Tests for {@link Availability}. */
class AvailabilityTests {

	@ParameterizedTest
	@CsvSource({ "99.9, 525.6", "99.95, 262.8", "99.99, 52.56", "99.999, 5.256" })
	void aTargetAllowsItsShareOfAYear(String id, double minutes) {
		Promise target = Named.of(Promise.class, id);
		assertThat(target.allows(minutes - 0.001)).isTrue();
		assertThat(target.allows(minutes + 0.001)).isFalse();
	}

	@Test
	void theDefaultIsDownForThreeAndAHalfHours() {
		Availability year = cluster("").availability();
		assertThat(year.downtime().minutes()).isEqualTo(210);
		assertThat(minutes(year, Event.RESTORE)).isEqualTo(135);
		assertThat(minutes(year, Event.SITE)).isEqualTo(480);
		assertThat(minutes(year, Event.DISK_FULL)).isEqualTo(60 + 914);
	}

	@ParameterizedTest
	@CsvSource({ "team=dba-on-call, false", "team=dba-on-call&sites=two, true", "team=pager&sites=three, true",
			"team=dba-on-call&sites=three&backups=none, false", "sites=three, false" })
	void fourNinesNeedBackupsSomeoneOnCallAndAnotherSite(String query, boolean fits) {
		assertThat(cluster("availability=99.99&" + query).availability().fits()).isEqualTo(fits);
	}

	/** In office hours, most failures find no one to promote before the site is back. */
	@ParameterizedTest
	@CsvSource({ "sites=two&team=dba-on-call, 15", "sites=distant&team=pager, 45", "sites=two, 316",
			"sites=two&team=none, 467", "sites=three&team=none, 0.5", "sites=two-and-witness, 0.5",
			"sites=one&hosts=two&backups=s3&team=pager, 480", "sites=two&platform=rhel-9&team=pager, 480",
			"sites=three&etcd=existing&layers=separate, 0.5" })
	void aLostSiteCountsUntilAnotherTakesOver(String query, double minutes) {
		assertThat(minutes(cluster(query).availability(), Event.SITE)).isCloseTo(minutes, within(0.6));
	}

	@Test
	void aSiteThatIsBackAtOnceNeedsNoTakeover() {
		TypedAssumptions typed = new TypedAssumptions(Map.of(), Map.of(Event.SITE, 0.0));
		for (String sites : List.of("one", "two", "three")) {
			assertThat(minutes(cluster("sites=" + sites).assuming(typed).availability(), Event.SITE)).isZero();
		}
	}

	@Test
	void customAssumptionsOverrideTheDefaults() {
		Assessment cluster = cluster("");
		Availability usual = cluster.availability();
		Availability own = cluster
			.assuming(new TypedAssumptions(Map.of(Event.RESTORE, 0.0, Event.SITE, 0.0), Map.of(Event.MISTAKE, 600.0)))
			.availability();
		assertThat(own.downtime().exactMinutes() - usual.downtime().exactMinutes())
			.isCloseTo(0.5 * 570 - 0.05 * (135 + 480), within(0.001));
		Assumptions defaults = cluster.usualAssumptions();
		assertThat(cluster.assuming(new TypedAssumptions(defaults.perYear(), defaults.minutes())).availability())
			.isEqualTo(usual);
	}

	private static double minutes(Availability year, Event event) {
		Message title = event.title(ForecastsTests.shape(Design.FULL));
		return year.terms().stream().filter((term) -> term.event().equals(title)).findFirst().orElseThrow().seconds()
				/ 60;
	}

	private static Assessment cluster(String query) {
		return Recommendations.ADVISOR.evaluate(Recommendations.answers(query), Map.of()).assessment();
	}

}
