package dev.pghaadvisor.lab.deploy;

import java.util.Arrays;
import java.util.stream.Stream;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.support.OnRequest;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Deploys the shapes in the comma-separated list {@code -Dlab.shapes}. */
@ParameterizedClass
@MethodSource("personas")
@OnRequest("lab.shapes")
class DeploymentIT extends WholeDeploymentTest {

	@Parameter
	private Persona wanted;

	@BeforeParameterizedClassInvocation
	void begin() {
		take(this.wanted);
	}

	@AfterParameterizedClassInvocation
	void endOfOne() {
		end();
	}

	static Stream<Persona> personas() {
		return Arrays.stream(System.getProperty("lab.shapes", "").split(",")).map(Persona::of);
	}

}
