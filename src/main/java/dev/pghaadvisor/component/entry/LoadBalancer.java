package dev.pghaadvisor.component.entry;

import java.util.Map;

import dev.pghaadvisor.bundle.Cluster;
import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.Reads;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;

/**
 * A load balancer in front of the cluster. This component installs nothing on the hosts.
 * The README lists the settings to enter in the load balancer.
 */
public final class LoadBalancer extends Component {

	public LoadBalancer() {
		super("balancer", Phase.ROUTING);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return shape.entry().balanced();
	}

	@Override
	public boolean needsPlays(Cluster cluster) {
		return cluster.plan().readRouting().throughBalancer();
	}

	@Override
	public Map<String, Object> playValues(Cluster cluster) {
		return needsPlays(cluster) ? Map.of("read_lag_limit", Reads.of(cluster.plan()).limit()) : Map.of();
	}

}
