package dev.pghaadvisor.component.entry;

import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.pghaadvisor.bundle.Component;
import dev.pghaadvisor.bundle.HostFiles;
import dev.pghaadvisor.bundle.view.HostView;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Flow;
import dev.pghaadvisor.plan.Flow.Party;
import dev.pghaadvisor.plan.Invariant;
import dev.pghaadvisor.plan.Phase;
import dev.pghaadvisor.plan.network.Cidr;
import dev.pghaadvisor.plan.settings.KeepalivedTimers;
import dev.pghaadvisor.plan.shape.ClientAccess;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Shape;
import dev.pghaadvisor.rules.Settings;
import dev.pghaadvisor.text.Message;

/**
 * Keepalived, which moves the virtual IP between hosts.
 *
 * <p>
 * It only starts once the host has its address, because a cold start can otherwise leave
 * it in FAULT for good. On a database host, its check asks the other members, which takes
 * the VIP off an isolated HAProxy. A dedicated HAProxy host doesn't ask, or the VIP would
 * vanish with the databases.
 */
public final class Keepalived extends Component {

	/** VRRP priority of the first HAProxy host. */
	private static final int FIRST = 101;

	/** VRRP priority of all other hosts. */
	private static final int USUAL = 100;

	public Keepalived() {
		super("keepalived", Phase.ROUTING);
	}

	@Override
	public boolean isIn(Shape shape, Settings settings) {
		return shape.entry() == ClientAccess.KEEPALIVED;
	}

	@Override
	public void configure(HostView host, HostFiles.Builder files) {
		install(host, files);
	}

	@Override
	public void install(HostView host, HostFiles.Builder files) {
		if (!host.is(Role.KEEPALIVED)) {
			return;
		}
		files.packages("keepalived").shellScript(host.platform().paths().keepalivedCheck(), "check");
		if (host.platform().installed()) {
			files.shellScript("/usr/local/sbin/pg-ha-keep-vip", "keep_vip")
				.shellScript("/usr/local/sbin/pg-ha-vip-ready", "ready");
		}
		if (host.detectsInterface()) {
			files.shellScript("/usr/local/sbin/pg-ha-interface", "detect");
		}
		String check = "/usr/sbin/keepalived -t -f";
		boolean needsWrapper = host.detectsInterface() || !host.platform().keepalivedChecksScriptsOfOthers();
		if (needsWrapper && host.platform().installed()) {
			check = "/usr/local/sbin/pg-ha-keepalived-check";
			files.shellScript(check, "validate");
		}
		// The first HAProxy host gets a higher priority. Without HAProxy, only the
		// leader's host competes for the VIP.
		boolean first = !host.direct() && host.members(Role.HAPROXY).get(0).name().equals(host.name());
		files
			.file("/etc/keepalived/keepalived.conf", "keepalived",
					Map.of("priority", first ? FIRST : USUAL, "highestOther", (first || host.direct()) ? USUAL : FIRST))
			.checkedBy(check)
			.thenReload("keepalived.service")
			.restarting("keepalived", "1")
			.unit("/etc/systemd/system/keepalived.service.d/pg-ha-order.conf", "order")
			.service("keepalived.service");
	}

	@Override
	public List<Flow> flows(Shape shape) {
		return List.of(Flow.vrrp(Party.KEEPALIVED, Party.KEEPALIVED, Message.of("port.keepalived")));
	}

	@Override
	public Map<Role, Set<Integer>> listens(Shape shape) {
		return Map.of(Role.KEEPALIVED, Set.of(0));
	}

	@Override
	public List<Invariant> invariants() {
		return List.of(
				new Invariant("address-leaves-before-the-next-leader",
						"The old leader must release the virtual IP before the leader key can expire.",
						Keepalived::vipReleasedInTime),
				new Invariant("adverts-that-vrrp-can-count",
						"VRRPv3 only supports intervals up to 40.95 s in steps of 0.01 s.", Keepalived::advertInterval),
				new Invariant("virtual-address-in-the-subnet",
						"Traffic for the virtual IP is only delivered to the subnet that the IP belongs to. A host "
								+ "outside that subnet can't respond.",
						Keepalived::vipInSubnet));
	}

	private static String vipReleasedInTime(ClusterPlan plan) {
		if (plan.with(Role.KEEPALIVED).isEmpty()) {
			return "";
		}
		KeepalivedTimers checks = plan.keepalived();
		int soonest = plan.patroni().earliestTakeover();
		return (checks.slowestFall() < soonest) ? ""
				: "threshold of %d checks, interval %d s, timeout %d s: %d s >= ttl - loop_wait = %d s"
					.formatted(checks.patience(), checks.interval(), checks.timeout(), checks.slowestFall(), soonest);
	}

	private static String advertInterval(ClusterPlan plan) {
		double hundredths = plan.keepalived().advertInterval() * 100;
		return (Math.abs(hundredths - Math.rint(hundredths)) < 1e-6 && hundredths >= 1 && hundredths <= 4095) ? ""
				: "advert_int " + plan.keepalived().advertInterval();
	}

	private static String vipInSubnet(ClusterPlan plan) {
		Cidr subnet = plan.inventory().vip().subnet();
		return String.join("; ",
				plan.with(Role.KEEPALIVED)
					.stream()
					.filter((host) -> !subnet.contains(host.address()) || subnet.isEdge(host.address()))
					.map((host) -> host.name() + " at " + host.address() + " is not a host in " + subnet)
					.toList());
	}

}
