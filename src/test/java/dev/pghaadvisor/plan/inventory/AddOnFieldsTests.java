package dev.pghaadvisor.plan.inventory;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Recommendations;
import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.questionnaire.InputError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class AddOnFieldsTests {

	@ParameterizedTest
	@CsvSource({ "ARCHIVE, s3Endpoint, ' HTTPS://S3.example.net:443/ ', s3.example.net",
			"ARCHIVE, s3Endpoint, 198.51.100.7:9000, 198.51.100.7:9000",
			"ARCHIVE, s3Bucket, s3://pg-backups/, pg-backups", "ARCHIVE, s3Bucket, arn:aws:s3:::pg-backups, pg-backups",
			"WIKI, monitoringCidrs, 10.7.0.9, [10.7.0.9/32]", "WIKI, backupTime, 2.30, 02:30",
			"WIKI, backupTime, 11 PM, 23:00", "WIKI, backupTime, 12:15 a.m., 00:15",
			"WIKI, backupRetentionDays, 30 days, 30", "WIKI, backupLinkMbit, 10 Gbit/s, 10000",
			"WIKI, backupHostAddress, 198.51.100.7/24, 198.51.100.7" })
	void acceptsCommonInputFormats(Persona persona, String field, String typed, String read) {
		assertThat(persona.plan(Map.of(field, typed)).inventory().toMap().get(field)).hasToString(read);
	}

	@ParameterizedTest
	@CsvSource({ "WIKI, backupHostAddress, 192.0.2.12, must be outside the cluster",
			"WIKI, backupHostName, pg2, must be outside the cluster",
			"WIKI, backupHostSshAddress, 192.0.2.12, must be outside the cluster",
			"WIKI, backupHostAddress, 192.0.2.100, virtual IP", "WIKI, database, pgbouncer, reserves",
			"WIKI, backupTime, 25:00, not a valid time",
			"ARCHIVE, s3Endpoint, http://s3.example.net, turn on TLS on the storage",
			"ARCHIVE, s3Endpoint, 10.9.0.300:9000, not a valid S3 endpoint",
			"ARCHIVE, s3Endpoint, bkt.s3.eu-west-1.amazonaws.com, includes a bucket name",
			"ARCHIVE, s3Endpoint, example-backups.fra1.digitaloceanspaces.com, includes a bucket name",
			"ARCHIVE, s3Bucket, pg.backups, with dots",
			"ARCHIVE, s3Endpoint, s3.example.net/bucket, not a valid S3 endpoint",
			"ARCHIVE, s3Endpoint, s3.example.net:70000, not a valid S3 endpoint",
			"ARCHIVE, s3Bucket, a/b, not a valid bucket", "ARCHIVE, s3Region, EU (Frankfurt), not a valid region",
			"ARCHIVE, cluster, global, reserves" })
	void errorsIncludeTheFieldAndCause(Persona persona, String field, String typed, String cause) {
		assertThat(errors(persona, Map.of(field, typed))).singleElement().satisfies((error) -> {
			assertThat(error.field()).isEqualTo(field);
			assertThat(error.message()).contains(cause);
		});
	}

	@Test
	void derivesTheRegionFromTheEndpoint() {
		String frankfurt = "s3.eu-central-1.amazonaws.com";

		assertThat(Persona.ARCHIVE.plan(Map.of("s3Endpoint", frankfurt)).inventory().toMap()).containsEntry("s3Region",
				"eu-central-1");
		assertThat(errors(Persona.ARCHIVE, Map.of("s3Endpoint", frankfurt, "s3Region", "Frankfurt")))
			.flatExtracting(InputError::valid)
			.containsExactly("eu-central-1");
	}

	@Test
	void rejectsExampleValuesMixedWithRealHosts() {
		Map<String, ?> real = Map.of("vip", "10.8.0.10/24", "hosts",
				Stream.of(1, 2, 3).map((host) -> Map.of("address", "10.8.0." + host)).toList());

		assertThat(errors(Persona.WIKI, real)).extracting(InputError::field).containsExactly("backupHostAddress");
		assertThat(Persona.WIKI.plan(Recommendations.hosts("", "", "")).inventory().toMap())
			.containsEntry("monitoringCidrs", List.of("10.8.0.0/24"));
		assertThat(errors(Persona.ARCHIVE, real)).extracting(InputError::field).contains("s3Endpoint");
	}

	@ParameterizedTest
	@CsvSource({ "s3.fr-par.scw.cloud, fr-par", "s3.gra.io.cloud.ovh.net, gra", "fsn1.your-objectstorage.com, fsn1",
			"s3.us-west-004.backblazeb2.com, us-west-004", "example-backups.corp.test, us-east-1" })
	void readsTheRegionFromOtherProvidersEndpoints(String endpoint, String region) {
		assertThat(Persona.ARCHIVE.plan(Map.of("s3Endpoint", endpoint)).inventory().toMap()).containsEntry("s3Region",
				region);
	}

	@Test
	void aNewerPgBackRestAcceptsDotsInTheBucketName() {
		assertThat(Persona.ARCHIVE.plan(Map.of("platform", "debian-14"), Map.of("s3Bucket", "pg.backups"))
			.inventory()
			.toMap()).containsEntry("s3Bucket", "pg.backups");
	}

	@Test
	void aReportWithoutAddressesHidesTheBucketName() {
		ClusterPlan plan = Persona.ARCHIVE.plan(Map.of("s3Bucket", "payroll", "backupRetentionDays", 30));

		assertThat(plan.inventory().withExampleAddresses(plan.shape()).toMap()).doesNotContainValue("payroll")
			.containsEntry("backupRetentionDays", 30);
	}

	private static List<InputError> errors(Persona persona, Map<String, ?> inventory) {
		return assertThatExceptionOfType(InvalidInventoryException.class).isThrownBy(() -> persona.plan(inventory))
			.actual()
			.errors();
	}

}
