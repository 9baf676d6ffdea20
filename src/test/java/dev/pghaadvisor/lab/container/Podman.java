package dev.pghaadvisor.lab.container;

import java.nio.file.Path;

import dev.pghaadvisor.lab.machine.CondaForge;
import dev.pghaadvisor.lab.machine.Enclosure;
import dev.pghaadvisor.support.Command;

/**
 * A container engine inside an enclosure, which shares {@link Buildah}'s images. Its
 * {@code docker} command stands for Podman, or for Docker's own Compose.
 */
final class Podman {

	private static final String START = """
			mkdir "$1/bin" "$1/networks" "$1/docker"
			echo {} >"$1/docker/config.json"
			cat >"$1/containers.conf" <<END
			[containers]
			default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
			log_driver = "k8s-file"
			[network]
			network_backend = "netavark"
			network_config_dir = "$1/networks"
			[engine]
			runtime = "runc"
			cgroup_manager = "cgroupfs"
			events_logger = "file"
			lock_type = "file"
			END
			cat >"$1/bin/docker" <<END
			#!/bin/sh
			export CONTAINERS_CONF=$1/containers.conf DOCKER_CONFIG=$1/docker DOCKER_HOST=unix:///run/podman.sock
			export DOCKER_BUILDKIT=0 BUILDAH_FORMAT=docker
			[ "\\$1" != compose ] || { shift; exec $(find "$2" -type f -name docker-compose | head -n 1) "\\$@"; }
			exec podman --root $1/images/root --runroot /run/images --storage-driver overlay "\\$@"
			END
			chmod +x "$1/bin/docker"
			"$1/bin/docker" system service --time 0 unix:///run/podman.sock >"$1/podman.log" 2>&1 </dev/null &
			timeout 60 sh -c 'until [ -S /run/podman.sock ]; do sleep 1; done' || { cat "$1/podman.log"; exit 1; }
			""";

	private final Enclosure enclosure;

	Podman(Enclosure enclosure) {
		this.enclosure = enclosure;
		enclosure.script(START, enclosure.folder().toString(), CondaForge.install("docker-compose=5").toString());
	}

	/** Lines as a user would type them in that folder. */
	Command typed(Path folder, String lines) {
		return this.enclosure
			.command("sh", "-ec", "PATH=$1/bin:$PATH; cd \"$2\"\n" + lines, "lab", this.enclosure.folder().toString(),
					folder.toString())
			.within(600);
	}

}
