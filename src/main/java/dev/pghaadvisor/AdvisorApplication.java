package dev.pghaadvisor;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

import dev.pghaadvisor.cli.Commands;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/** Runs a command, or starts the web application. */
@SpringBootApplication
@ConfigurationPropertiesScan
public class AdvisorApplication {

	public static void main(String[] args) {
		if (Commands.requested(args)) {
			// Without Spring Boot, Logback would print the libraries' debug messages.
			System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
			System.setProperty("slf4j.internal.verbosity", "WARN");
			System.exit(Commands.run(new PrintWriter(System.out, true, StandardCharsets.UTF_8),
					new PrintWriter(System.err, true, StandardCharsets.UTF_8), args));
		}
		// H2 would otherwise cache report texts, even deleted ones (SysProperties,
		// OBJECT_CACHE).
		System.setProperty("h2.objectCache", "false");
		// Tests don't start here, so no request of the warm-up gets between theirs.
		new SpringApplicationBuilder(AdvisorApplication.class).properties("advisor.warm-up=true").run(args);
	}

}
