package dev.pghaadvisor.component;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Snippet;
import dev.pghaadvisor.plan.Invariant;
import dev.pghaadvisor.plan.Invariants;
import dev.pghaadvisor.plan.Part;
import dev.pghaadvisor.rules.Design;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the list of components with their classes and templates. */
class ComponentsTests {

	private static final Path JAVA = Path.of("src", "main", "java");

	private static final Path TEMPLATES = Path.of("src", "main", "jte");

	private static final Set<String> SNIPPETS = Stream.of(Snippet.values())
		.map(Snippet::template)
		.collect(Collectors.toSet());

	@Test
	void everyTemplateFolderBelongsToOneComponentOrToTheBundle() {
		List<String> ids = Components.all().stream().map(Part::id).toList();
		assertThat(ids).doesNotHaveDuplicates().doesNotContain("bundle");
		assertThat(names(TEMPLATES)).allMatch((name) -> name.equals("bundle") || ids.contains(name));
	}

	/** A template with a misspelt name would be silently skipped. */
	@Test
	void everyTemplateIsASnippetOrReferencedByItsComponent() throws IOException {
		StringBuilder templates = new StringBuilder();
		for (String folder : names(TEMPLATES)) {
			for (String name : names(TEMPLATES.resolve(folder))) {
				templates.append(Files.readString(TEMPLATES.resolve(folder).resolve(name + ".jte")));
			}
		}
		String paired = Files.readString(JAVA.resolve("dev/pghaadvisor/bundle/PairedFiles.java"));
		for (Part component : Components.all()) {
			String source = Files.readString(JAVA.resolve(component.getClass().getName().replace('.', '/') + ".java"));
			assertThat(names(TEMPLATES.resolve(component.id()))).as(component.id())
				.allMatch((name) -> SNIPPETS.contains(name) || source.contains("\"" + name + "\"")
						|| templates.indexOf("@template." + component.id() + "." + name + "(") >= 0
						|| templates.indexOf("(\"" + component.id() + "/" + name + "\")") >= 0
						|| component.id().equals("standby") && paired.contains("\"" + name + "\""));
		}
	}

	@Test
	void everySnippetIsUsed() {
		Set<String> used = new TreeSet<>();
		Components.all().forEach((component) -> used.addAll(names(TEMPLATES.resolve(component.id()))));
		assertThat(used).containsAll(SNIPPETS);
	}

	@Test
	void invariantNamesAreUnique() {
		assertThat(Invariants.with(Components.all())).extracting(Invariant::name).doesNotHaveDuplicates();
	}

	@ParameterizedTest
	@EnumSource
	void validPlanSatisfiesAllInvariants(Design design) {
		assertThat(new Spoilt(design).plan().hosts()).isNotEmpty();
	}

	/**
	 * Returns the file names without extensions, or an empty set if the folder is
	 * missing.
	 */
	private static Set<String> names(Path folder) {
		String[] names = folder.toFile().list();
		return (names == null) ? Set.of()
				: Stream.of(names).map((name) -> name.replace(".jte", "")).collect(Collectors.toSet());
	}

}
