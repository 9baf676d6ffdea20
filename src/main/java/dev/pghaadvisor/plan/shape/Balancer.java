package dev.pghaadvisor.plan.shape;

import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.questionnaire.Named;
import dev.pghaadvisor.questionnaire.Values;

/** The load balancer provider, for networks without a virtual IP. */
public enum Balancer implements Named {

	/**
	 * Probes and sessions come from the load balancer's own addresses. By default, AWS
	 * doesn't preserve the client IP for TCP traffic to IP targets (AWS, "Edit target
	 * group attributes", client IP preservation).
	 */
	AWS("an AWS Network Load Balancer", List.of(), true, true),

	/** Probes come from one address, which is the same in every network. */
	AZURE("an internal Azure Standard Load Balancer", List.of("168.63.129.16/32"), false, false),

	/** Probes come from two IP ranges, which are the same in every network. */
	GCP("a Google Cloud internal passthrough Network Load Balancer", List.of("35.191.0.0/16", "130.211.0.0/22"), false,
			true),

	OTHER("a load balancer with HTTP health checks", List.of(), true, false);

	/** The load balancer's provider, or empty for any other entry point. */
	public static final Choice.Ruled<Optional<Balancer>> CHOICE = new Choice.Ruled<>("balancer",
			Values.of(Balancer.class).orNone("none"));

	private final String title;

	private final List<Cidr> probeSources;

	private final boolean between;

	private final boolean failsOpen;

	Balancer(String title, List<String> probeSources, boolean between, boolean failsOpen) {
		this.title = title;
		this.probeSources = probeSources.stream().map(Cidr::parse).toList();
		this.between = between;
		this.failsOpen = failsOpen;
	}

	public String title() {
		return this.title;
	}

	/** Documented probe sources, or empty if they depend on the user's network. */
	public List<Cidr> probeSources() {
		return this.probeSources;
	}

	/**
	 * Returns whether the load balancer routes to all hosts when none is healthy. See
	 * AWS, "Health checks for Network Load Balancer target groups". See also Google
	 * Cloud, "Internal passthrough Network Load Balancer overview" (unhealthy backends).
	 */
	public boolean failsOpen() {
		return this.failsOpen;
	}

	/**
	 * Returns whether the load balancer might replace the client's source address with
	 * its own.
	 */
	public boolean between() {
		return this.between;
	}

}
