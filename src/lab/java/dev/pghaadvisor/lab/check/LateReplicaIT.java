package dev.pghaadvisor.lab.check;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.stream.Collectors;

import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.bundle.view.TlsFiles;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.machine.Enclosure;
import dev.pghaadvisor.lab.machine.Image;
import dev.pghaadvisor.lab.machine.Network;
import dev.pghaadvisor.lab.machine.Root;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.support.Output;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests how HAProxy treats readers on a lagging replica, on each platform. */
@Lab
class LateReplicaIT {

	@ParameterizedTest
	@ValueSource(strings = { "debian-13-full-8", "debian-12-full-8" })
	void aLaggingReplicaKeepsItsReadersButGetsNoNewOnes(String shape) throws IOException {
		assertThat(readersSee(shape, "").orThrow()).isEqualTo("""
				fit: served by the replica
				late: nobody new
				late: existing sessions stay open
				fit again: served by the replica
				none streams: reads continue
				late again: nobody new
				gone: cut
				back: served by the replica
				leads: cut
				promoted: served by the former leader
				""");
	}

	@Test
	void treatingLagAsAFailedCheckWouldCloseSessions() throws IOException {
		assertThat(readersSee("debian-13-full-8", " error-status L7OKC").text()).isEqualTo("""
				fit: served by the replica
				late: nobody new
				not within 10 s: late: existing sessions stay open
				""");
	}

	private static Output readersSee(String shape, String without) throws IOException {
		ClusterPlan plan = Persona.of(shape).plan();
		String file = Components.bundle(plan, Map.of()).file("hosts/lb1/etc/haproxy/haproxy.cfg").text();
		assertThat(file).contains(without);
		try (Enclosure enclosure = Enclosure.open()) {
			Network.alone(enclosure, "lb1", "192.0.2.31/24", "eth0");
			String members = plan.with(Role.POSTGRESQL)
				.stream()
				.map((member) -> member.address().toString())
				.collect(Collectors.joining(" "));
			enclosure.script("for address in $1; do ip -n lb1 addr add \"$address/32\" dev lo; done", members);
			Root host = enclosure.root("lb1", Image.tools(plan.shape().platform()));
			Files.writeString(host.file("/root/haproxy.cfg"), file.replace(without, ""));
			Files.write(host.file("/root/late_replica.py"), Deployment.script("late_replica.py"));
			SelfSigned.in(host);
			return host
				.script("mkdir -p /run/haproxy; python3 /root/late_replica.py /root/haproxy.cfg $2 $1", members,
						TlsFiles.HOST)
				.within(120)
				.run();
		}
	}

}
