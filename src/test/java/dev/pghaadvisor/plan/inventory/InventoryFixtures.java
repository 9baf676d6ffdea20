package dev.pghaadvisor.plan.inventory;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.plan.ExampleAdvice;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.InputError;
import dev.pghaadvisor.rules.Design;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/** Example shapes and error collection for tests that parse an inventory. */
final class InventoryFixtures {

	static final Shape SIMPLE = Shape.of(ExampleAdvice.of(Design.SIMPLE, Map.of(), Map.of()));

	static final Shape FULL = Shape.of(ExampleAdvice.of(Design.FULL, Map.of(), Map.of()));

	private InventoryFixtures() {
	}

	static List<InputError> errors(Shape shape, Map<String, ?> json) {
		InvalidInventoryException ex = catchThrowableOfType(InvalidInventoryException.class,
				() -> Inventory.parse(shape, AskedCluster.read(InventoryRequest.of(json)), json));
		assertThat(ex).isNotNull();
		return ex.errors();
	}

	/** The errors as the API words them. */
	static List<InputError> english(List<InputError> errors) {
		return errors.stream().map((error) -> new InputError(error.field(), error.message(), error.valid())).toList();
	}

}
