package dev.pghaadvisor.component.cluster;

import java.util.Map;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;

/**
 * Stands in for the playbooks that need a second member, so that they say what to do
 * instead.
 */
public final class OneMember extends Component {

	public OneMember() {
		super("single", Phase.OPTION);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return shape.single();
	}

	@Override
	public Map<String, String> adminFiles() {
		return Map.of("drill.yml", "drill", "reshape.yml", "reshape", "replace.yml", "replace");
	}

}
