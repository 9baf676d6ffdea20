package dev.pghaadvisor;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/** Starts PG HA Advisor. */
@SpringBootApplication
@ConfigurationPropertiesScan
public class AdvisorApplication {

	public static void main(String[] args) {
		// H2 would otherwise cache report texts, even deleted ones (SysProperties,
		// OBJECT_CACHE).
		System.setProperty("h2.objectCache", "false");
		SpringApplication.run(AdvisorApplication.class, args);
	}

}
