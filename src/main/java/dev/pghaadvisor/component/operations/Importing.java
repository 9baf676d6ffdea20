package dev.pghaadvisor.component.operations;

import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.Cluster;
import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.settings.ImportMethod;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.questionnaire.Choice;
import dev.pghaadvisor.rules.Settings;

/** The playbook that moves an existing server's databases into the cluster. */
public final class Importing extends Component {

	public Importing() {
		super("importing", Phase.OPTION);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return settings.value(ImportMethod.CHOICE) != ImportMethod.NONE && shape.platform().installed();
	}

	@Override
	public List<Choice<?>> choices() {
		return List.of(ImportMethod.CHOICE);
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (host.postgresql()) {
			files.program("/usr/local/sbin/pg-ha-import", "importing").programSettings("settings");
		}
	}

	@Override
	public List<String> playbooks() {
		return List.of("import.yml");
	}

	/** reshape.yml reads this from the folder that was installed last. */
	@Override
	public Map<String, Object> playValues(Cluster cluster) {
		return KeptServer.awaitedBy(cluster.plan())
			.map((host) -> Map.<String, Object>of("kept_host", host.name().value()))
			.orElse(Map.of());
	}

	@Override
	public Map<String, String> adminFiles() {
		return Map.of("IMPORT.md", "guide");
	}

}
