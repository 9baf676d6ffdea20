package dev.pghaadvisor.plan.inventory;

import java.util.Collections;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.ExampleAdvice;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/** Tests for {@link DatabaseRole} and roles in an inventory. */
class DatabaseRoleTests {

	private static final Shape SHAPE = Shape.of(ExampleAdvice.of(Design.SIMPLE, Map.of(), Map.of()));

	@ParameterizedTest
	@CsvSource(delimiter = '>', textBlock = """
			analyst app                                   > analyst app=read
			  analyst   app,  billing=write               > analyst app=read billing=write
			analyst 192.0.2.0/25 app 198.51.100.0/24      > analyst app=read 192.0.2.0/25 198.51.100.0/24
			analyst app 192.0.2.0/24 192.0.2.0/25         > analyst app=read 192.0.2.0/24
			billing billing=owner app=read                > billing billing=owner app=read
			""")
	void normalisesARoleLine(String typed, String written) {
		DatabaseRole role = DatabaseRole.parse(typed);
		assertThat(role).hasToString(written);
		assertThat(DatabaseRole.parse(role.toString())).isEqualTo(role);
	}

	@Test
	void anInventoryWithRolesSurvivesARoundTrip() {
		Inventory inventory = inventory("billing billing=owner", "", "analyst app billing=write 192.0.2.0/25");
		assertThat(inventory.databaseRoles()).hasSize(2);
		assertThat(Inventory.parse(SHAPE, inventory.toMap())).isEqualTo(inventory);
		assertThat(inventory.withExampleAddresses(SHAPE).databaseRoles()).isEmpty();
	}

	@Test
	void omitsTheFieldWhenThereAreNoRoles() {
		assertThat(Inventory.example(SHAPE).toMap()).doesNotContainKey("databaseRoles");
		assertThat(inventory()).isEqualTo(Inventory.example(SHAPE));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '>', textBlock = """
			analyst                       > has no database
			analyst 192.0.2.0/24          > has no database
			analyst app app=write         > "app" is listed twice
			analyst app=admin             > "admin" isn't a valid privilege
			analyst app=                  > "" isn't a valid privilege
			analyst billing               > No role owns the database "billing"
			analyst app=owner             > "app" belongs to "app"
			app app                       > "app" is the application user
			APP app                       > "APP" is the application user
			postgres app                  > "postgres" is used by the cluster itself
			replicator app                > "replicator" is used by the cluster itself
			rewind_user app               > "rewind_user" is used by the cluster itself
			pg_monitor app                > "pg_monitor" starts with pg_
			analyst template1             > "template1" is used by the cluster itself
			all app                       > "all" is a reserved word
			analyst all                   > "all" is a reserved word
			analyst replication           > "replication" is a reserved word
			+analyst app                  > "+analyst" is not a valid database or role name
			analyst @app                  > "@app" is not a valid database or role name
			analyst app 0.0.0.0/0         > would allow access from the whole internet
			analyst app 192.0.2.5/x       > "192.0.2.5/x" is not an IPv4 network with a prefix
			analyst app 2001:db8::/32     > is IPv6
			""")
	void explainsWhyALineIsInvalid(String line, String message) {
		assertThat(errors("", line)).singleElement().satisfies((error) -> {
			assertThat(error.field()).isEqualTo("databaseRoles[1]");
			assertThat(error.message()).contains(message);
			assertThat(error.valid()).isNotEmpty();
		});
	}

	@Test
	void rejectsNamesThatDifferOnlyInCase() {
		assertThat(errors("analyst app", "Analyst app")).singleElement()
			.satisfies((error) -> assertThat(error.message()).isEqualTo("\"Analyst\" is already listed"));
	}

	@Test
	void aDatabaseHasOneOwner() {
		assertThat(errors("one billing=owner", "two billing=owner")).singleElement()
			.satisfies((error) -> assertThat(error.message()).isEqualTo("\"billing\" belongs to \"one\""));
	}

	@Test
	void anInvalidOwnerCausesOnlyOneError() {
		assertThat(errors("pg_x billing=owner", "analyst billing")).extracting(InputError::field)
			.containsExactly("databaseRoles[0]");
	}

	@Test
	void aRejectedDatabaseOrUserCausesNoFurtherErrors() {
		assertThat(errors(Map.of("database", "select", "databaseRoles", List.of("billing app=owner", "analyst shop"))))
			.extracting(InputError::field)
			.containsExactly("database");
		assertThat(errors(Map.of("applicationUser", "select", "databaseRoles", List.of("app app"))))
			.extracting(InputError::field)
			.containsExactly("applicationUser");
	}

	@Test
	void groupNamesFitThePostgresqlLimit() {
		String longest = "a".repeat(57);
		assertThat(inventory("one " + longest + "=owner", "two " + longest).databaseRoles()).hasSize(2);
		assertThat(inventory("one " + "a".repeat(63) + "=owner").databaseRoles()).hasSize(1);
		assertThat(errors("one " + longest + "a=owner", "two " + longest + "a")).singleElement()
			.satisfies((error) -> assertThat(error.message()).contains("The limit is 57 characters"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "a\nb app", "a app\nhost all all 0.0.0.0/0 trust", "a app\u0000", "a app;--", "a \"app\"",
			"a app=write;DROP", "$(reboot) app", "a app #", "a {{app}}", "../a app", "a app\u2028b" })
	void rejectsInjectionAttempts(String line) {
		assertThat(errors(line)).singleElement()
			.satisfies((error) -> assertThat(error.message()).isNotBlank().matches("[ -~]+"));
	}

	@Test
	void limitsTheNumberOfLinesAndWords() {
		assertThat(errors(Collections.nCopies(65, "").toArray(String[]::new))).extracting(InputError::field)
			.containsExactly("databaseRoles");
		assertThat(errors("a " + "app ".repeat(40))).singleElement()
			.satisfies((error) -> assertThat(error.message()).contains("2 to 32 words"));
		assertThat(errors(Map.of("databaseRoles", true))).hasSize(1);
		assertThat(errors(Map.of("databaseRoles", List.of(5)))).hasSize(1);
	}

	private static Inventory inventory(String... lines) {
		return Inventory.parse(SHAPE, Map.of("databaseRoles", List.of(lines)));
	}

	private static List<InputError> errors(String... lines) {
		return errors(Map.of("databaseRoles", List.of(lines)));
	}

	private static List<InputError> errors(Map<String, ?> json) {
		InvalidInventoryException ex = catchThrowableOfType(InvalidInventoryException.class,
				() -> Inventory.parse(SHAPE, json));
		assertThat(ex).isNotNull();
		return ex.errors();
	}

}
