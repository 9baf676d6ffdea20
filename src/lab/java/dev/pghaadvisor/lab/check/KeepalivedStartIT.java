package dev.pghaadvisor.lab.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.bundle.Persona;
import dev.pghaadvisor.bundle.view.TlsFiles;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.lab.Lab;
import dev.pghaadvisor.lab.deploy.Deployment;
import dev.pghaadvisor.lab.machine.Enclosure;
import dev.pghaadvisor.lab.machine.Image;
import dev.pghaadvisor.lab.machine.Root;
import dev.pghaadvisor.plan.shape.Platform;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that Keepalived leaves FAULT in whichever order a host's parts come up. */
@Lab
class KeepalivedStartIT {

	private static final List<String> FILES = List.of("keepalived/keepalived.conf", "keepalived/check.sh",
			"systemd/system/keepalived.service.d/pg-ha-order.conf");

	/** Each order gets its own namespaces, so that all of them can run at once. */
	private static final String ALL_ORDERS = """
			for order in staggered late-address late-link late-network recreated; do
				cp -r /root/files /root/$order
				unshare --net --mount-proc --pid --fork sh -ec "mount -t tmpfs -o size=16m tmpfs /run; cp -a /etc/keepalived /run/etc
					mount --bind /run/etc /etc/keepalived; cd /root/$order; sh keepalived_start.sh $order $1" >/root/$order.said 2>&1 &
			done
			wait
			cat /root/*.said
			""";

	@ParameterizedTest
	@MethodSource("dev.pghaadvisor.lab.machine.Image#platforms")
	void takesTheVipInBothDesigns(Platform platform) throws IOException {
		for (Persona persona : List.of(Persona.WIKI, Persona.BRANCH_OFFICE)) {
			Bundle bundle = Components.bundle(persona.plan(Map.of("platform", platform.id()), Map.of()), Map.of());
			try (Enclosure enclosure = Enclosure.open()) {
				enclosure.script("ip netns add pg1");
				Root host = enclosure.root("pg1", Image.tools(platform));
				Path folder = Files.createDirectory(host.file("/root/files"));
				for (String file : FILES) {
					Files.writeString(folder.resolve(Path.of(file).getFileName()),
							bundle.file("hosts/pg1/etc/" + file).text());
				}
				Files.writeString(folder.resolve("pg-ha-vip-ready"),
						bundle.file("hosts/pg1/usr/local/sbin/pg-ha-vip-ready").text());
				Files.write(folder.resolve("keepalived_start.sh"), Deployment.script("keepalived_start.sh"));
				SelfSigned.in(host);
				assertThat(host.script(ALL_ORDERS, TlsFiles.HOST).within(120).run().orThrow()).as(persona.shape())
					.isEqualTo("takes the VIP\n".repeat(5));
			}
		}
	}

}
