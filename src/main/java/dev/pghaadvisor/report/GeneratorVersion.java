package dev.pghaadvisor.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32;

import dev.pghaadvisor.bundle.Sha256;
import dev.pghaadvisor.text.Release;

import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * The advisor's version: the release's name and a fingerprint of everything that shapes a
 * report or a bundle. Rules have their own version.
 */
public final class GeneratorVersion {

	/** The templates for generated files are compiled to classes. */
	private static final List<String> CONTENT = List.of("dev/pghaadvisor/**/*.class", "programs/**/*.py",
			"ansible/**/*.*", "platforms/*.yaml", "captured/*.yaml", "evidence/*.json", "designs/*.*",
			"templates/**/*.html", "messages/*.properties");

	private static final String CURRENT = Release.NAME + "-" + fingerprint(GeneratorVersion.class.getClassLoader());

	private GeneratorVersion() {
	}

	public static String current() {
		return CURRENT;
	}

	static String fingerprint(ClassLoader loader) {
		PathMatchingResourcePatternResolver resolver = new PathMatchingResourcePatternResolver(loader);
		List<String> digests = new ArrayList<>();
		try {
			for (String pattern : CONTENT) {
				for (Resource file : resolver.getResources("classpath*:" + pattern)) {
					digests.add(Long.toHexString(checksum(file)));
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The advisor's own files cannot be read", ex);
		}
		// The order of the files depends on the file system.
		Collections.sort(digests);
		return Sha256.hex(String.join(" ", digests).getBytes(StandardCharsets.US_ASCII)).substring(0, 10);
	}

	/** A jar lists the checksum of each file, which saves reading them all. */
	private static long checksum(Resource file) throws IOException {
		if (file.getURL().openConnection() instanceof JarURLConnection jar) {
			return jar.getJarEntry().getCrc();
		}
		CRC32 checksum = new CRC32();
		checksum.update(file.getContentAsByteArray());
		return checksum.getValue();
	}

}
