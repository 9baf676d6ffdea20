package dev.pghaadvisor.component;

import java.util.List;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.BrokenInvariantException;
import dev.pghaadvisor.plan.Invariant;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/** Violates each of a component's invariants in turn and checks the error message. */
public abstract class InvariantsTestBase {

	/** Returns the component's invariants. */
	protected abstract List<Invariant> invariants();

	/** Returns one way to break each invariant. */
	protected abstract List<Break> breaks();

	@TestFactory
	Stream<DynamicTest> aBrokenInvariantSaysWhichNumbersBreakIt() {
		return breaks().stream().map((broken) -> DynamicTest.dynamicTest(broken.invariant(), () -> {
			BrokenInvariantException ex = catchThrowableOfType(BrokenInvariantException.class,
					() -> broken.change().apply(new Spoilt(broken.design())).plan());
			assertThat(ex).isNotNull();
			assertThat(ex.violations()).map(Object::toString)
				.anySatisfy(
						(line) -> assertThat(line).startsWith(broken.invariant() + ": ").contains(broken.message()));
		}));
	}

	@Test
	void everyInvariantHasATestThatBreaksIt() {
		assertThat(breaks()).extracting(Break::invariant)
			.containsExactlyInAnyOrderElementsOf(invariants().stream().map(Invariant::name).toList());
	}

	@Test
	void everyInvariantExplainsWhatItPrevents() {
		assertThat(invariants()).allSatisfy((invariant) -> {
			assertThat(invariant.name()).matches("[a-z0-9]+(-[a-z0-9]+)*");
			assertThat(invariant.because()).endsWith(".");
		});
	}

}
