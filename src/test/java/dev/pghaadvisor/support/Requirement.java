package dev.pghaadvisor.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;

/**
 * Programs that a test needs in addition to a JVM. Annotate the test class with
 * {@link Requires}. If a program is missing, its Debian package is unpacked (or
 * installed, for lab tests). If the program can't be provided, the test is skipped with a
 * reason.
 */
public enum Requirement {

	/** A real browser for testing web pages. {@link Browsers} finds it. */
	CHROMIUM(false, Browsers.HEADLESS_SHELL),

	/** A second browser, whose page cache works differently. */
	FIREFOX(false, Browsers.FIREFOX),

	/** Runs scripts that are written for the cluster's Linux hosts. */
	HOST_SHELL(false, new Tool("sh", "dash"), new Tool("awk", "mawk"), new Tool("sed", "sed", "4.2"),
			new Tool("grep", "grep", "3.0"), new Tool("find", "findutils"), new Tool("timeout", "coreutils")),

	/** The shell of the lab's scripts. */
	BASH(false, new Tool("bash", "bash", "4.4")),

	/** Tools to unpack a bundle and prepare it as a user would. */
	SHELL(false, new Tool("openssl", "openssl", "3.0"), new Tool("shellcheck", "shellcheck"),
			new Tool("unzip", "unzip")),

	/**
	 * The programs that read a bundle's files, as packaged for this machine's Debian
	 * release.
	 */
	PROGRAMS(false, new Tool("postgres", "postgresql"), new Tool("patroni", "patroni"), new Tool("etcd", "etcd-server"),
			new Tool("haproxy", "haproxy"), new Tool("ansible-playbook", "ansible-core"),
			new Tool("openssl", "openssl"), new Tool("shellcheck", "shellcheck"), new Tool("busybox", "busybox"),
			new Tool("dash", "dash")),

	/**
	 * Tools for Debian images, network namespaces and bootable machines. These tools
	 * require root on Linux.
	 */
	LAB(true, new Tool("debootstrap", "debootstrap"), new Tool("systemd-nspawn", "systemd-container"),
			new Tool("ip", "iproute2"), new Tool("nft", "nftables"), new Tool("nsenter", "util-linux"),
			new Tool("openssl", "openssl"), new Tool("unzip", "unzip"), new Tool("apt-ftparchive", "apt-utils"),
			new Tool("mkfs.ext4", "e2fsprogs"), new Tool("patch", "patch")),

	/** Keepalived's config checker. */
	KEEPALIVED(false, new Tool("keepalived", "keepalived"), new Tool("ip", "iproute2")),

	/** The interpreter for the host programs' unit tests. */
	PYTHON(false, new Tool("python3", "python3", "3.11")),

	/** Git, which might be missing when you build from a source download. */
	GIT(false, new Tool("git", "git", "2.31")),

	/** Tools to build an image and query its container, used with {@link #LAB}. */
	CONTAINER(true, new Tool("buildah", "buildah"), new Tool("curl", "curl")),

	/** The programs that Docker Engine needs from this host. */
	DOCKER(true, new Tool("runc", "runc"), new Tool("iptables", "iptables")),

	/** Emulates a machine with its own kernel. */
	QEMU(true, new Tool("qemu-system-x86_64", "qemu-system-x86"));

	private final boolean root;

	private final List<Tool> tools;

	private @Nullable UnpackedPackages unpacked;

	Requirement(boolean root, Tool... tools) {
		this.root = root;
		this.tools = List.of(tools);
	}

	/** Returns whether root is needed to run the test, not just to install its tools. */
	boolean needsRoot() {
		return this.root;
	}

	/** Returns whether the tests also work on macOS, given the programs. */
	boolean isPortable() {
		return List.of(CHROMIUM, BASH, GIT).contains(this);
	}

	/** Returns whether missing tools are downloaded. A system's basic tools never are. */
	boolean isFetched() {
		return !List.of(HOST_SHELL, BASH, PYTHON, GIT).contains(this);
	}

	/** Skips the rest of a test if a tool is missing. Prefer {@link Requires}. */
	public void assume() {
		ConditionEvaluationResult result = RequirementCondition.evaluate(List.of(this));
		Assumptions.assumeFalse(result.isDisabled(), result.getReason().orElse(""));
	}

	List<Tool> missing() {
		if (this == CHROMIUM && Browsers.installed().isPresent()) {
			return List.of();
		}
		return this.tools.stream().filter((tool) -> tool.installed().isEmpty()).toList();
	}

	/** Unpacks the packages for all tools, for tests that don't need root. */
	public synchronized UnpackedPackages unpacked() {
		if (this.unpacked == null) {
			List<String> packages = new ArrayList<>(this.tools.stream().map(Tool::debianPackage).toList());
			if (this == CHROMIUM) {
				// Chromium reads its data from its own folder, so an installed copy
				// doesn't help.
				packages.addAll(List.of("--reinstall", "chromium-common"));
			}
			this.unpacked = UnpackedPackages.of(packages);
		}
		return this.unpacked;
	}

	/** Makes the tools available to a process. */
	public void addTo(Map<String, String> environment) {
		if (!missing().isEmpty()) {
			unpacked().addTo(environment);
		}
	}

}
