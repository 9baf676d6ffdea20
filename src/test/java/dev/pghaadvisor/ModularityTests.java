package dev.pghaadvisor;

import java.util.ArrayList;
import java.util.List;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import dev.brokenfixture.BrokenFixture;
import dev.pghaadvisor.advice.intent.ParsedRequest;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.inventory.InventoryRequest;
import dev.pghaadvisor.plan.inventory.StatedRoles;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.Answers;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.support.Exhaustive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.modulith.core.ApplicationModule;
import org.springframework.modulith.core.ApplicationModules;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that dependencies between packages, including nested packages, go in only one
 * direction.
 */
@Exhaustive
class ModularityTests {

	/** Each package can use only the packages listed before it. */
	private static final List<String> DIRECTION = List.of("text", "yaml", "questionnaire", "rules", "plan", "forecast",
			"bundle", "component", "advice", "request", "report", "review", "cli", "store", "web", "web.server",
			"web.language", "web.hosts", "web.input", "web.files", "web.wizard", "web.landing", "web.catalogue",
			"web.reports", "web.change", "web.review", "web.api");

	private static final ApplicationModules MODULES = ApplicationModules.of(AdvisorApplication.class);

	private static final ApplicationModules BROKEN = ApplicationModules.of(BrokenFixture.class,
			new ImportOption.OnlyIncludeTests());

	@Test
	void packagesUseOnlyDeclaredDependencies() {
		MODULES.verify();
	}

	@ParameterizedTest
	@ValueSource(strings = { "forecast", "bundle", "component", "report" })
	void aPackageAndItsSubpackagesFormNoCycle(String name) {
		SlicesRuleDefinition.slices().assignedFrom(new SliceAssignment() {
			@Override
			public SliceIdentifier getIdentifierOf(JavaClass type) {
				// The generated templates of all groups include each other.
				return type.getPackageName().contains(".jte.") ? SliceIdentifier.ignore()
						: SliceIdentifier.of(type.getPackageName());
			}

			@Override
			public String getDescription() {
				return "packages";
			}
		}).should().beFreeOfCycles().check(classes(name));
	}

	@Test
	void theStoredRecordsCalculateNothing() {
		ArchRuleDefinition.noClasses()
			.should()
			.dependOnClassesThat(JavaClass.Predicates
				.resideInAnyPackage("dev.pghaadvisor.advice..", "dev.pghaadvisor.forecast..",
						"dev.pghaadvisor.component..")
				.or(JavaClass.Predicates.belongToAnyOf(ClusterPlan.class, Advice.class, Answers.class)))
			.check(classes("report.view"));
	}

	@Test
	void wordingDoesNotDependOnRendering() {
		ArchRuleDefinition.noClasses()
			.that()
			.resideInAnyPackage("..view", "..machines", "..offers", "..failures", "..drawing", "..reasons", "..verdict")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("..document", "gg.jte..", "org.thymeleaf..")
			.check(classes("report"));
	}

	@Test
	void layoutsSeeNeitherARawRequestNorAnEarlierRelease() {
		JavaClasses layouts = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
			.importPackages("dev.pghaadvisor.advice.layout");
		ArchRuleDefinition.noClasses()
			.should()
			.dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage("..advice.earlier..", "dev.pghaadvisor.advice")
				.or(JavaClass.Predicates.belongToAnyOf(ParsedRequest.class, InventoryRequest.class, StatedRoles.class)))
			.check(layouts);
		assertThat(layouts.stream()
			.flatMap((type) -> type.getCodeUnits().stream())
			.flatMap((code) -> code.getParameterTypes().stream())
			.map(JavaType::getName)).isNotEmpty()
			.noneMatch((type) -> type.matches("java.util.Map<java.lang.String, (\\?|java.lang.Object)>"));
	}

	@Test
	void thePlannerKnowsNoEarlierRelease() {
		ArchRuleDefinition.noClasses()
			.that()
			.resideInAnyPackage("..advice.planner..", "..advice.intent..")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("..advice.earlier..", "dev.pghaadvisor.advice")
			.check(new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
				.importPackages("dev.pghaadvisor.advice"));
	}

	@Test
	void reportsTakeTheirFactsFromTheAssessment() {
		ArchRuleDefinition.noClasses()
			.should()
			.accessTargetWhere(DescribedPredicate.describe("calculates a forecast", (access) -> access.getTargetOwner()
				.getPackageName()
				.matches("dev.pghaadvisor.forecast(?!.evidence).*")
					&& access.getName().matches("<init>|of|on|assuming|usual|alone|deciding|statuses|aroundBalancer")
					|| access.getTargetOwner().isEquivalentTo(Topology.class)
							&& access.getName().startsWith("survives")))
			.check(new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
				.importPackages("dev.pghaadvisor.report"));
	}

	@Test
	void packageTreeMatchesTheArchitecture() {
		assertThat(MODULES.stream().map((module) -> module.getIdentifier().toString()))
			.containsExactlyInAnyOrderElementsOf(DIRECTION);
	}

	@Test
	void everyPackageDeclaresItsDependencies() {
		List<String> silent = MODULES.stream()
			.filter((module) -> declared(module).contains(org.springframework.modulith.ApplicationModule.OPEN_TOKEN))
			.map((module) -> module.getIdentifier().toString())
			.toList();
		assertThat(silent).isEmpty();
	}

	@Test
	void packagesDeclareDependenciesOnlyOnEarlierPackages() {
		assertThat(againstTheDirection(MODULES, DIRECTION)).isEmpty();
	}

	@Test
	void checkFailsOnAnUndeclaredDependency() {
		assertThat(BROKEN.detectViolations()).hasMessageContaining("Module 'lower' depends on module 'upper'");
	}

	@Test
	void checkFailsOnAnUndeclaredDependencyInANestedPackage() {
		assertThat(BROKEN.detectViolations())
			.hasMessageContaining("Module 'upper.second' depends on module 'upper.first'");
	}

	@Test
	void checkFailsWhenAPackageDependsOnALaterPackage() {
		assertThat(againstTheDirection(BROKEN, List.of("lower", "upper", "upper.first", "upper.second")))
			.containsExactly("upper.first -> upper.second");
	}

	private static List<String> againstTheDirection(ApplicationModules modules, List<String> direction) {
		List<String> against = new ArrayList<>();
		for (ApplicationModule module : modules) {
			String name = module.getIdentifier().toString();
			declared(module).stream()
				.filter((other) -> direction.indexOf(other) >= direction.indexOf(name))
				.forEach((other) -> against.add(name + " -> " + other));
		}
		return against;
	}

	/** Modulith allows every dependency if none is declared. */
	private static List<String> declared(ApplicationModule module) {
		return module.getBasePackage()
			.getAnnotation(org.springframework.modulith.ApplicationModule.class)
			.map((annotation) -> List.of(annotation.allowedDependencies()))
			.orElse(List.of(org.springframework.modulith.ApplicationModule.OPEN_TOKEN));
	}

	private static JavaClasses classes(String name) {
		return new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
			.importPackages(name.isEmpty() ? "dev.pghaadvisor" : "dev.pghaadvisor." + name);
	}

}
