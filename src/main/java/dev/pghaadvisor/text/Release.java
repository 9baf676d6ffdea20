package dev.pghaadvisor.text;

import java.io.IOException;
import java.io.UncheckedIOException;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** The release's name, which is the version in pom.xml. */
public final class Release {

	/** A build without Maven has no version. */
	private static final String UNRELEASED = "unreleased";

	public static final String NAME = read(new ClassPathResource("META-INF/build-info.properties"));

	private Release() {
	}

	private static String read(Resource build) {
		try {
			return build.exists() ? PropertiesLoaderUtils.loadProperties(build).getProperty("build.version", UNRELEASED)
					: UNRELEASED;
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read " + build, ex);
		}
	}

}
