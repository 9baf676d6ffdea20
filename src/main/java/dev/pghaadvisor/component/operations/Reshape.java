package dev.pghaadvisor.component.operations;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;

/**
 * The playbooks that add, remove and replace the hosts of a running cluster.
 *
 * <p>
 * An etcd member leaves before its successor joins as a learner, so that the quorum never
 * depends on a member that hasn't started. Adding HAProxy takes a switchover, because
 * PostgreSQL must stop listening on the VIP before HAProxy can bind its port.
 */
public final class Reshape extends Component {

	public Reshape() {
		super("reshape", Phase.OPTION);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return !shape.single();
	}

	@Override
	public List<String> playbooks() {
		return List.of("replace.yml");
	}

	@Override
	public Map<String, String> adminFiles() {
		return Map.of("reshape.yml", "reshape");
	}

	@Override
	public List<String> adminPrograms() {
		return List.of("reshape_plan", "reshape_host");
	}

}
