package dev.pghaadvisor.component.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;

/** The credentials and checks for an etcd that the bundle doesn't install. */
public final class ExistingEtcd extends Component {

	public ExistingEtcd() {
		super("existingetcd", Phase.STORE);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return shape.hasExistingEtcd();
	}

	@Override
	public void configure(HostView host, HostFiles.Builder files) {
		install(host, files);
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (host.postgresql()) {
			// The files always exist, because the advisor doesn't know which credentials
			// that etcd needs.
			files.folder("/etc/patroni/etcd")
				.secret("/etc/patroni/etcd/environment", "root", "root", "0600")
				.secret("/etc/patroni/etcd/ca.crt", "root", "root", "0644")
				.secret("/etc/patroni/etcd/client.pem", "root", "postgres", "0640");
		}
	}

	@Override
	public List<Finding> concerns(ClusterPlan plan) {
		if (!plan.shape().hasExistingEtcd()) {
			return List.of();
		}
		List<Finding> findings = new ArrayList<>(List.of(new Finding("existing-etcd-is-yours",
				new Effect.Warn(Message.of("etcd.yours"), Message.of("etcd.yours.change")), Map.of(),
				Message.of("etcd.yours.because"), List.of())));
		if (plan.inventory().get(InventoryFields.ETCD_ENDPOINTS).size() == 1) {
			findings.add(new Finding("existing-etcd-has-one-endpoint",
					new Effect.Warn(Message.of("etcd.one-endpoint"), Message.of("etcd.one-endpoint.change")), Map.of(),
					Message.of("etcd.one-endpoint.because"), List.of()));
		}
		Platform platform = plan.shape().platform();
		if (!platform.pgdg() && !platform.has("patroni", "4.1")) {
			findings.add(new Finding("existing-etcd-password-needs-newer-patroni",
					new Effect.Warn(Message.of("etcd.password"), Message.of("etcd.password.change")), Map.of(),
					Message.of("etcd.password.because"), List.of(new RuleSource("patroni-releases",
							"Patroni: release notes", "https://patroni.readthedocs.io/en/latest/releases.html"))));
		}
		return findings;
	}

}
