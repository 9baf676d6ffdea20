package dev.pghaadvisor.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Programs that a test needs beyond a JVM. Put {@link Requires} on the test class: if a
 * program is missing, Debian's package is unpacked (or, for the lab, installed). Where
 * that is impossible the test is skipped and says why.
 */
public enum Requirement {

	/** For tests of pages in a real browser. */
	CHROMIUM(false, new Tool("chromium", "chromium")),

	/** Tools to unpack a bundle and prepare it as a user does. */
	SHELL(false, new Tool("openssl", "openssl"), new Tool("shellcheck", "shellcheck"), new Tool("unzip", "unzip")),

	/** The programs that read a bundle's files, from this machine's Debian release. */
	PROGRAMS(false, new Tool("postgres", "postgresql"), new Tool("patroni", "patroni"), new Tool("etcd", "etcd-server"),
			new Tool("haproxy", "haproxy"), new Tool("ansible-playbook", "ansible-core"),
			new Tool("openssl", "openssl"), new Tool("shellcheck", "shellcheck"), new Tool("busybox", "busybox"),
			new Tool("dash", "dash")),

	/** Debian images, network namespaces and machines that boot: root on Linux only. */
	LAB(true, new Tool("debootstrap", "debootstrap"), new Tool("systemd-nspawn", "systemd-container"),
			new Tool("ip", "iproute2"), new Tool("nft", "nftables"), new Tool("nsenter", "util-linux"),
			new Tool("openssl", "openssl"), new Tool("unzip", "unzip"), new Tool("apt-ftparchive", "apt-utils"),
			new Tool("mkfs.ext4", "e2fsprogs")),

	/** For tests that use git, which a source download may lack. */
	GIT(false, new Tool("git", "git")),

	/** Tools to build an image and query its container, used with {@link #LAB}. */
	CONTAINER(true, new Tool("buildah", "buildah"), new Tool("curl", "curl")),

	/** Emulates a machine with its own kernel. */
	QEMU(true, new Tool("qemu-system-x86_64", "qemu-system-x86"));

	private final boolean root;

	private final List<Tool> tools;

	private @Nullable UnpackedPackages unpacked;

	Requirement(boolean root, Tool... tools) {
		this.root = root;
		this.tools = List.of(tools);
	}

	/** Whether the test itself must run as root, not only the installation. */
	boolean needsRoot() {
		return this.root;
	}

	List<Tool> tools() {
		return this.tools;
	}

	List<Tool> missing() {
		return this.tools.stream().filter((tool) -> tool.installed().isEmpty()).toList();
	}

	/**
	 * The packages of all tools, unpacked; for tests that need no root.
	 */
	synchronized UnpackedPackages unpacked() {
		if (this.unpacked == null) {
			this.unpacked = UnpackedPackages.of(this.tools.stream().map(Tool::debianPackage).toList());
		}
		return this.unpacked;
	}

	/** Makes the tools available to a process. */
	public void addTo(Map<String, String> environment) {
		if (!missing().isEmpty()) {
			unpacked().addTo(environment);
		}
	}

	/** The path of the only tool, either installed or unpacked from its package. */
	public Path program(String unpackedPath) {
		return this.tools.get(0).installed().orElseGet(() -> unpacked().file(unpackedPath));
	}

}
