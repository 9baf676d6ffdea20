package dev.pghaadvisor.web.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Map;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.ExampleObject;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;

/**
 * The body that {@link ApiRequest} reads, as the API's description shows it. That class
 * parses bodies itself, so that it can report every invalid field.
 *
 * @param answers option ids by question id. Omitted questions get their defaults
 * @param inventory the inventory. Omitted fields keep their default or example values
 * @param rulesVersion of an answers.yaml
 */
@Schema(name = "Request")
record RequestShape(
		@Schema(description = "Question ids with an option id or not-sure, see /api/v1/questionnaire. "
				+ "Missing questions use their default.", example = EXAMPLE_ANSWERS) Map<String, String> answers,
		@Schema(description = "Missing fields use their default. Without hosts, names and addresses are examples.") InventoryShape inventory,
		@Schema(description = "From a bundle's answers.yaml. Questions that the file doesn't answer then keep the behavior of its release.",
				example = "ee46639e30328091") String rulesVersion) {

	static final String EXAMPLE_ANSWERS = "{\"criticality\": \"internal\", \"availability\": \"99.9\"}";

	/**
	 * Layout of a running cluster. {@link ApiDescription} adds the fields of the
	 * inventory.
	 */
	@Schema(name = "Inventory")
	record InventoryShape(@Schema(description = "As in a bundle's answers.yaml", example = "simple") String design,
			@Schema(description = "From a bundle's answers.yaml. A running cluster keeps its size and entry point, "
					+ "even if today's rules recommend others. By default, the rules and the number of hosts decide.",
					example = "simple-3") String size,
			@Schema(description = "As in a bundle's answers.yaml", example = "keepalived") String entry) {

	}

	/** Marks an operation that takes this body. */
	@Target(ElementType.METHOD)
	@Retention(RetentionPolicy.RUNTIME)
	@Operation(requestBody = @RequestBody(required = true,
			content = @Content(mediaType = "application/json", schema = @Schema(implementation = RequestShape.class),
					examples = @ExampleObject("{\"answers\": " + EXAMPLE_ANSWERS + "}"))))
	@interface Taken {

	}

}
