package dev.pghaadvisor.lab.suite;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.forecast.evidence.Measurements;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.machine.Ansible;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.rules.RuleBook;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Exhaustive;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import dev.pghaadvisor.support.TimeLimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Finds mistakes in the suites without booting a machine. */
@Exhaustive
@TimeLimited
class SuiteTests {

	private static final Advisor ADVISOR = new Advisor(RuleBook.bundled(), Measurements.of(Map.of()));

	static Stream<String> scripted() throws IOException {
		return Suite.all().stream().map(Suite::name).filter((name) -> Files.isDirectory(Suite.FOLDER.resolve(name)));
	}

	@ParameterizedTest
	@MethodSource("scripted")
	@Requires(Requirement.BASH)
	void aSuiteHasAClusterAndValidScripts(String name) throws IOException {
		Suite suite = Suite.scripted(name);
		assertThat(ADVISOR.consult(suite.request().answers(), suite.request().inventory().fields()).plan()).isNotNull();
		assertThat(suite.purpose()).as("the comment in the first line of answers.yaml").endsWith(".");
		assertThat(suite.scripts()).isNotEmpty();
		for (String script : suite.scripts()) {
			Path file = Suite.FOLDER.resolve(name).resolve(script + ".sh").toAbsolutePath();
			Command.of("bash", "-n", file.toString()).run().orThrow();
			assertThat(Pattern.compile("[$]suites/([^\"]+)").matcher(Files.readString(file)).results())
				.allSatisfy((used) -> assertThat(Suite.FOLDER.resolve(used.group(1))).exists());
		}
	}

	@Test
	void theRunnerKnowsEveryLabTest() throws IOException {
		List<String> tests = ReflectionSupport
			.streamAllClassesInPackage("dev.pghaadvisor",
					(type) -> type.isAnnotationPresent(Lab.class) && type != SuiteIT.class
							&& !Modifier.isAbstract(type.getModifiers()),
					(name) -> name.endsWith("IT"))
			.map(Class::getSimpleName)
			.toList();
		assertThat(
				Suite.javaRows().stream().flatMap((row) -> Stream.of(row.get(2).split("#")[0].split(","))).distinct())
			.containsExactlyInAnyOrderElementsOf(tests);
	}

	@Test
	void aSelectionKeepsTheInstallationAndRefusesTypos() {
		Suite suite = new Suite("demo", "", List.of("00-set-up", "01-one", "02-two", "03-three"));
		assertThat(suite.select(List.of("03", "02-two"))).containsExactly("00-set-up", "02-two", "03-three");
		assertThatIllegalArgumentException().isThrownBy(() -> suite.select(List.of("02-tow")))
			.withMessageContaining("02-two");
	}

	@Test
	void anOldAnsibleGetsHostsThatAcceptIt() {
		Platform usual = Platform.DEBIAN_13;
		assertThat(Ansible.of("oldest", usual).version()).isEqualTo("2.14");
		assertThat(Ansible.of("oldest", usual).hostsFor(usual)).isEqualTo(Platform.DEBIAN_12);
		assertThat(Ansible.of("2.16", usual).hostsFor(usual)).isEqualTo(usual);
		assertThatIllegalArgumentException().isThrownBy(() -> Ansible.of("2.9", usual).hostsFor(usual));
	}

}
