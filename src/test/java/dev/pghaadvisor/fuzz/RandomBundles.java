package dev.pghaadvisor.fuzz;

import java.util.Map;
import java.util.function.BiConsumer;

import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.shape.Role;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Checks properties against bundles generated from random valid requests. */
final class RandomBundles {

	private RandomBundles() {
	}

	static <T> T yaml(Bundle bundle, String path) {
		return new Yaml(new SafeConstructor(new LoaderOptions())).load(bundle.file(path).text());
	}

	static void each(BiConsumer<ClusterPlan, Bundle> property) {
		Fuzz.each(2, (random) -> {
			ClusterPlan plan = ValidRequest.of(random).plan();
			property.accept(plan, Components.bundle(plan, Map.of()));
		});
	}

	static void eachHost(Role role, HostProperty property) {
		each((plan, bundle) -> plan.with(role).forEach((host) -> property.check(host, plan, bundle)));
	}

	interface HostProperty {

		void check(Host host, ClusterPlan plan, Bundle bundle);

	}

}
