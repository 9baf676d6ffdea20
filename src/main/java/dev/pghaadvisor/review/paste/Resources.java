package dev.pghaadvisor.review.paste;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

import org.springframework.core.io.ClassPathResource;

/** The review's own files. */
public final class Resources {

	private Resources() {
	}

	public static String text(String name) {
		try {
			return new ClassPathResource("review/" + name, Resources.class.getClassLoader())
				.getContentAsString(StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read " + name, ex);
		}
	}

}
