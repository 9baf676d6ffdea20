package dev.pghaadvisor.web;

import dev.pghaadvisor.advice.Advisor;

import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * The advisor's effort once the application has created its beans. Only tests import this
 * class, so it has no stereotype.
 */
public class AtStartup implements SmartInitializingSingleton {

	private final Advisor advisor;

	private long evaluations = -1;

	AtStartup(Advisor advisor) {
		this.advisor = advisor;
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.evaluations = this.advisor.effort().evaluations().sum();
	}

	long evaluations() {
		return this.evaluations;
	}

}
