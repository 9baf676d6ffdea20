package dev.pghaadvisor.lab.record;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.OnTheApplication;
import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.deploy.Download;
import dev.pghaadvisor.lab.drill.Stage;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.lab.machine.VirtualMachine;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.settings.Watchdog;
import dev.pghaadvisor.support.Output;
import dev.pghaadvisor.support.Requirement;
import dev.pghaadvisor.support.Requires;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that when Patroni hangs on the leader, the watchdog resets the host before
 * another member takes over, with softdog and then with a device. The first database host
 * is a virtual machine with a watchdog, set up as in the README. The other hosts are
 * containers without a watchdog.
 */
@Lab
@Requires({ Requirement.LAB, Requirement.QEMU })
@OnTheApplication
class WatchdogIT {

	private static final Path RECORD = Path.of("src/test/resources/records/watchdog.json");

	/**
	 * These services run TLS health checks every second, which would saturate the
	 * emulated CPU.
	 */
	private static final String TOO_MUCH = "systemctl disable --now keepalived pg-ha-etcd-yield.timer pg-ha-divergence.timer";

	private static final String MAIN_PROCESS = "$(systemctl show -P MainPID patroni)";

	@Autowired
	private MockMvcTester application;

	@Test
	void watchdogResetsAHungLeaderBeforeFailover() throws IOException {
		RecordedCluster cluster = RecordedCluster.of("debian-13-simple-3");
		ClusterPlan plan = cluster.plan();
		Map<String, String> guarded = new HashMap<>(cluster.options());
		guarded.put("watchdog", "device");
		Map<String, String> soft = new HashMap<>(cluster.options());
		soft.put("watchdog", "softdog");
		Stopwatch stopwatch = new Stopwatch("watchdog");
		try (Servers servers = Servers.boot(plan)) {
			Deployment deployment = new Deployment(servers, Download.of(this.application, soft), stopwatch);
			deployment.unpackAndPrepare();
			deployment.install();
			assertThat(deployment.playbook("verify.yml", "verify.yml in containers"))
				.contains("pg1 has no working watchdog");
			deployment.change("ansible-playbook status.yml | grep 'Watchdog *NOT armed'");
			Deployment changed = deployment.with(Download.of(this.application, guarded), "guarded");
			changed.unpackAndPrepareFrom(deployment);
			String first = plan.hosts().get(0).name().toString();
			String address = plan.hosts().get(0).address().toString();
			String other = plan.hosts().get(1).address().toString();
			// A crashed leader's rewind would take minutes on the emulated CPU.
			servers.on(address, TOO_MUCH + " && systemctl stop patroni && sync").within(120).run().orThrow();
			servers.powerOff(first);
			try (VirtualMachine machine = servers.virtualise(first, address)) {
				awaitBoot(servers, address);
				servers.on(address, "systemctl stop patroni && modprobe -r softdog i6300esb && systemctl start patroni")
					.within(300)
					.run()
					.orThrow();
				int resets = events(machine, "RESET").size();
				// dpkg-reconfigure runs the package's scripts, as an update does.
				for (String routine : List.of("systemctl stop patroni", "systemctl restart patroni",
						"dpkg-reconfigure -f noninteractive patroni")) {
					lead(servers, first, address, other, stopwatch, machine);
					assertThat(watchdog(servers, address)).isEqualTo("Software Watchdog\nactive\n");
					servers.on(address, routine).within(300).run().orThrow();
					Stage.pause(plan.patroni().ttl());
					assertThat(events(machine, "RESET")).as(routine).hasSize(resets);
					servers.on(address, "systemctl start patroni").within(300).run().orThrow();
				}
				lead(servers, first, address, other, stopwatch, machine);
				// The status fails, because Keepalived is stopped on that host.
				deployment.change("ansible-playbook status.yml >~/status || true");
				Map<String, Double> softdog = hang(servers, plan, machine, "RESET");
				System.out.println("softdog: " + softdog);
				awaitBoot(servers, address);

				// Follows the README's steps for adding a watchdog to a running cluster.
				assertThat(changed.tryInstall(plan.hosts().get(0)).text()).contains("stopped before you add one");
				servers.on(address, "systemctl stop patroni").run().orThrow();
				stopwatch.part("install.sh with a watchdog", () -> changed.tryInstall(plan.hosts().get(0)).orThrow());
				servers.on(address, TOO_MUCH).run().orThrow();
				lead(servers, first, address, other, stopwatch, machine);
				assertThat(watchdog(servers, address)).isEqualTo("i6300ESB timer\nactive\n");
				String kernel = servers.on(address, "uname -r").run().orThrow().strip();
				write(softdog, hang(servers, plan, machine, "WATCHDOG"), kernel, plan, servers, other);
				servers.on(other, "until pg-ha-cluster healthy 2>/dev/null; do sleep 2; done")
					.within(600)
					.run()
					.orThrow();
			}
			deployment.change("cat ~/status; grep 'Watchdog *armed on " + first + "' ~/status");
		}
		stopwatch.total();
	}

	private static void awaitBoot(Servers servers, String address) {
		servers.awaitSsh(address);
		servers.on(address, TOO_MUCH).run().orThrow();
		servers.on(address, "until systemctl -q is-active patroni; do sleep 2; done").within(300).run().orThrow();
	}

	private static String watchdog(Servers servers, String address) {
		return servers.on(address, "cd /sys/class/watchdog/watchdog0 && cat identity state").run().orThrow();
	}

	private static List<Double> events(VirtualMachine machine, String name) {
		return machine.events()
			.stream()
			.filter((event) -> event.name().equals(name))
			.map(VirtualMachine.Event::second)
			.toList();
	}

	/**
	 * Freezes Patroni on the virtual machine, and expects this event before another
	 * member leads.
	 */
	private static Map<String, Double> hang(Servers servers, ClusterPlan plan, VirtualMachine machine, String event) {
		double frozen = System.currentTimeMillis() / 1000.0;
		servers.on(plan.hosts().get(0).address().toString(), "kill -STOP " + MAIN_PROCESS).run().orThrow();
		double led = whenAnotherLeads(servers, plan, frozen);
		double reset = events(machine, event).stream()
			.filter((second) -> second > frozen)
			.findFirst()
			.orElseThrow(() -> new AssertionError("The host was not reset. Console output:\n" + machine.console()));
		assertThat(reset).as("reset before " + led).isLessThan(led);
		return new TreeMap<>(Map.of("resetSecondsAfterPatroniHung", Math.round((reset - frozen) * 10) / 10.0,
				"anotherLedSecondsAfterPatroniHung", Math.round((led - frozen) * 10) / 10.0));
	}

	private static void lead(Servers servers, String host, String address, String other, Stopwatch stopwatch,
			VirtualMachine machine) {
		stopwatch.part(host + " leads", () -> {
			Output done = servers
				.on(other,
						"for try in $(seq 150); do [ \"$(pg-ha-cluster leader 2>/dev/null)\" != " + host
								+ " ] || exit 0; ! pg-ha-cluster healthy 2>/dev/null || hactl switchover --candidate "
								+ host + " --force; sleep 5; done; hactl list; exit 1")
				.within(900)
				.run();
			if (done.failed()) {
				throw new AssertionError(done.text() + servers.on(address, "journalctl -u patroni -n 40").run().text()
						+ machine.console());
			}
			return host;
		});
	}

	/** Returns the time of the promotion, as recorded by Patroni. */
	private static double whenAnotherLeads(Servers servers, ClusterPlan plan, double frozen) {
		for (int attempt = 0; attempt < 200; attempt++) {
			for (Host host : plan.hosts().subList(1, plan.hosts().size())) {
				String led = servers.on(host.address().toString(),
						"journalctl -u patroni -o short-unix --no-pager | grep 'promoted self to leader' | tail -n 1 | cut -d' ' -f1")
					.run()
					.orThrow()
					.strip();
				if (!led.isEmpty() && Double.parseDouble(led) > frozen) {
					return Double.parseDouble(led);
				}
			}
			Stage.pause(1);
		}
		throw new AssertionError("No member became the leader");
	}

	private static void write(Map<String, Double> softdog, Map<String, Double> device, String kernel, ClusterPlan plan,
			Servers servers, String address) throws IOException {
		Map<String, Object> record = new LinkedHashMap<>();
		record.put("recorded", LocalDate.now(ZoneOffset.UTC).toString());
		record.put("machine", "QEMU, software emulation");
		record.put("kernel", kernel);
		record.put("patroni", servers.on(address, "dpkg-query -W -f '${Version}' patroni").run().orThrow().strip());
		record.put("ttl", plan.patroni().ttl());
		record.put("safetyMargin", Watchdog.MARGIN);
		record.put("softdog", softdog);
		record.put("i6300esb", device);
		Files.writeString(RECORD,
				JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build().writeValueAsString(record)
						+ "\n");
		System.out.println("watchdog: " + record);
	}

}
