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
 * Describes the request body for the OpenAPI document. {@link ApiRequest} parses bodies
 * itself so that it can report every invalid field.
 *
 * @param answers option ids by question id. Omitted questions get the wizard's
 * suggestions
 * @param inventory the inventory. Omitted fields keep their default or example values
 * @param rulesVersion the rules version from an answers.yaml file
 */
@Schema(name = "Request")
record RequestShape(@Schema(description = "Optional. The only version is 2.", example = "2") Integer version,

		@Schema(description = "Maps each question id to an option id or not-sure (see /api/v1/questionnaire). Omitted "
				+ "questions get the wizard's suggestions.", example = EXAMPLE_ANSWERS) Map<String, String> answers,
		@Schema(description = "Missing fields use their defaults. If you omit the hosts, example names and addresses are used.") InventoryShape inventory,
		@Schema(description = "The value from a bundle's answers.yaml. If set, unanswered questions keep the behaviour of "
				+ "the release that wrote the file.", example = "ee46639e30328091") String rulesVersion) {

	static final String EXAMPLE_ANSWERS = "{\"criticality\": \"internal\", \"availability\": \"99.9\"}";

	/**
	 * Layout of a running cluster. {@link ApiDescription} adds the fields of the
	 * inventory.
	 */
	@Schema(name = "Inventory")
	record InventoryShape(
			@Schema(description = "The value from a bundle's answers.yaml", example = "simple") String design,
			@Schema(description = "The value from a bundle's answers.yaml. A running cluster keeps its size and entry point, "
					+ "even if the current rules recommend different ones. By default, both values are determined "
					+ "by the rules and the number of hosts.", example = "simple-3") String size,
			@Schema(description = "The value from a bundle's answers.yaml", example = "keepalived") String entry) {

	}

	/** Marks an operation that accepts this body. */
	@Target(ElementType.METHOD)
	@Retention(RetentionPolicy.RUNTIME)
	@Operation(requestBody = @RequestBody(required = true,
			content = {
					@Content(mediaType = "application/json", schema = @Schema(implementation = RequestShape.class),
							examples = @ExampleObject("{\"answers\": " + EXAMPLE_ANSWERS + "}")),
					@Content(mediaType = "application/yaml", schema = @Schema(implementation = RequestShape.class)) }))
	@interface Taken {

	}

}
