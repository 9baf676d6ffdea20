package dev.pghaadvisor.component.cluster;

import java.util.ArrayList;
import java.util.List;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.shape.Platform;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.RuleSource;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.rules.Words;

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
		List<Finding> findings = new ArrayList<>(
				List.of(Finding.risk("existing-etcd-is-yours", Words.of("etcd.yours"))));
		if (plan.inventory().get(InventoryFields.ETCD_ENDPOINTS).size() == 1) {
			findings.add(Finding.risk("existing-etcd-has-one-endpoint", Words.of("etcd.one-endpoint")));
		}
		Platform platform = plan.shape().platform();
		if (!platform.pgdg() && !platform.has("patroni", "4.1")) {
			findings.add(Finding.risk("existing-etcd-password-needs-newer-patroni", Words.of("etcd.password"),
					new RuleSource("patroni-releases", "Patroni: release notes",
							"https://patroni.readthedocs.io/en/latest/releases.html")));
		}
		return findings;
	}

}
