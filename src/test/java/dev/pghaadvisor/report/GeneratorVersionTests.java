package dev.pghaadvisor.report;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class GeneratorVersionTests {

	@ParameterizedTest
	@ValueSource(strings = { "dev/pghaadvisor/component/jte/Site.class", "programs/pg_ha/upgrade.py",
			"ansible/plays/files.yml", "platforms/debian-13.yaml" })
	void changesWithOneFile(String name, @TempDir Path folder) throws IOException {
		Path file = folder.resolve(name);
		Files.createDirectories(file.getParent());
		try (URLClassLoader loader = new URLClassLoader(new URL[] { folder.toUri().toURL() }, null)) {
			Files.writeString(file, "before");
			String before = GeneratorVersion.fingerprint(loader);
			assertThat(GeneratorVersion.fingerprint(loader)).isEqualTo(before);
			Files.writeString(file, "after");
			assertThat(GeneratorVersion.fingerprint(loader)).isNotEqualTo(before);
		}
	}

}
