package dev.pghaadvisor.lab.deploy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import dev.pghaadvisor.lab.Stopwatch;
import dev.pghaadvisor.lab.machine.Servers;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.support.Command;
import dev.pghaadvisor.support.Output;

/** Runs the steps in a bundle's README on the admin's machine. */
public final class Deployment {

	/** The CA certificate for applications, in the home folder. */
	public static final String AUTHORITY = "ca.crt";

	private final Servers servers;

	private final Download download;

	private final Stopwatch stopwatch;

	/** The folder where the bundle is unpacked on the admin's machine. */
	private final String place;

	private final Recorder recorder = new Recorder();

	public Deployment(Servers servers, Download download, Stopwatch stopwatch) {
		this(servers, download, stopwatch, ".");
	}

	private Deployment(Servers servers, Download download, Stopwatch stopwatch, String place) {
		this.servers = servers;
		this.download = download;
		this.stopwatch = stopwatch;
		this.place = place;
	}

	/** Returns a deployment of the same files to other servers. */
	Deployment on(Servers others) {
		return new Deployment(others, this.download, this.stopwatch, this.place);
	}

	/**
	 * Returns a deployment that installs another bundle on the same servers. The bundle
	 * is unpacked in the given folder.
	 */
	public Deployment with(Download other, String place) {
		return new Deployment(this.servers, other, this.stopwatch, place);
	}

	public DatabaseClient client() {
		return new DatabaseClient(this.servers, this.place + "/" + this.download.folder(), this.recorder);
	}

	PlaybookDrills drills() {
		return new PlaybookDrills(this, this.servers, this.recorder);
	}

	public Recovery recovery() {
		return new Recovery(this, this.servers, this.stopwatch);
	}

	public void unpackAndPrepare() {
		this.recorder.keep("prepare", unpackAndPrepare(""));
	}

	/** Prepares the bundle with host certificates from an external CA. */
	void unpackAndPrepareWithCertificatesSignedElsewhere() {
		unpackAndPrepare(" --csr");
		foundCompany("company");
		change("cp ~/company/root.crt requests/ca.crt");
		haveCertificatesSigned("company");
	}

	/** Creates an external CA in the given folder. */
	public void foundCompany(String name) {
		this.servers.give("company.sh", script("company.sh"));
		this.servers.as("sh company.sh found " + name).run().orThrow();
	}

	/** Signs the requests from {@code prepare.sh --csr} and imports the certificates. */
	public void haveCertificatesSigned(String company) {
		change("sh ~/company.sh sign " + company + " && sh prepare.sh --csr");
		giveAuthority();
	}

	/** Reuses the passwords from an older bundle in the home folder. */
	public void unpackAndPrepareFrom(Deployment older) {
		unpackAndPrepare(" --from ~/" + older.place + "/" + older.download.folder());
	}

	private String unpackAndPrepare(String from) {
		this.servers.give("bundle.zip", this.download.zip());
		this.servers.as("mkdir -p " + this.place + " && unzip -q bundle.zip -d " + this.place).run().orThrow();
		String said = inBundle("sh prepare.sh" + from).run().orThrow();
		giveAuthority();
		return said;
	}

	/** Gives applications the cluster's CA certificate. */
	public void giveAuthority() {
		inBundle("[ ! -e secrets/ca.crt ] || cp secrets/ca.crt ~/" + AUTHORITY).run().orThrow();
	}

	/**
	 * Returns the prepared folder, including passwords, so that the same files can be
	 * installed elsewhere.
	 */
	byte[] prepared() {
		this.servers.as("tar -cf prepared.tar " + this.download.folder()).run().orThrow();
		return this.servers.take("prepared.tar");
	}

	void unpackPrepared(byte[] prepared) {
		this.servers.give("prepared.tar", prepared);
		this.servers.as("tar -xf prepared.tar").run().orThrow();
		giveAuthority();
	}

	/**
	 * Runs install.sh on every host, in the order given in the README. Returns each
	 * host's output.
	 */
	Map<String, String> installByHand(ClusterPlan plan, String part) {
		Map<String, String> outputs = new LinkedHashMap<>();
		this.stopwatch.part(part, () -> {
			for (Host host : plan.allHosts()) {
				outputs.put(host.name().toString(), tryInstall(host).orThrow());
			}
			return outputs;
		});
		return outputs;
	}

	/** Runs install.sh on one host and allows it to fail. */
	public Output tryInstall(Host host) {
		String name = host.name().toString();
		inBundle("scp -qr hosts/" + name + " " + host.address() + ":").run().orThrow();
		return this.servers.on(host.address().toString(), "cd " + name + " && sh install.sh").within(900).run();
	}

	/** Runs a command as root on every host with the given role. */
	public void onAll(ClusterPlan plan, Role role, String commandLine) {
		plan.with(role).forEach((host) -> this.servers.on(host.address().toString(), commandLine).run().orThrow());
	}

	/** Waits until every replica is streaming. */
	void waitForReplicas(ClusterPlan plan) {
		List<Host> members = plan.hosts().stream().filter((host) -> host.has(Role.POSTGRESQL)).toList();
		this.servers
			.on(members.get(0).address().toString(),
					"for try in $(seq 90); do pg-ha-cluster healthy 2>/dev/null && exit; sleep 1; done; "
							+ "hactl list; pg-ha-cluster healthy")
			.run()
			.orThrow();
	}

	public void install() {
		String output = playbook("site.yml", "site.yml with nothing installed");
		this.recorder.keepFrom("PLAY RECAP", "site", output);
	}

	public void verify() {
		this.recorder.keepFrom("PLAY RECAP", "verify", playbook("verify.yml", "verify.yml"));
	}

	/** Runs a playbook and returns its output. */
	public String playbook(String file, String part) {
		return tryPlaybook(file, part).orThrow();
	}

	/**
	 * Runs a playbook that is allowed to fail. Arguments before the file name are
	 * options.
	 */
	Output tryPlaybook(String file, String part) {
		return this.stopwatch.part(part,
				inBundle(
						Servers.ANSIBLE + " ANSIBLE_NOCOLOR=1 ANSIBLE_STDOUT_CALLBACK=default ansible-playbook " + file)
					.within(1200)::run);
	}

	/** Renews all certificates. Arguments before the file name are options. */
	public void renew(String options) {
		this.recorder.keepFrom("PLAY RECAP", "renew", playbook("renew.yml" + options, "renew.yml" + options));
	}

	/** Applies the newly generated passwords to the cluster. */
	String rotate() {
		String output = afterTask("Show what was changed", playbook("rotate.yml", "rotate.yml"));
		this.recorder.keepFrom("ok: [", "rotate", output);
		return output;
	}

	/** Saves the commands' output and reports its location. */
	Path record(ClusterPlan plan) {
		String ansible = this.servers.as("ansible --version").run().orThrow();
		StringBuilder versions = new StringBuilder(ansible.substring(0, ansible.indexOf('\n') + 1));
		for (Host host : plan.hosts()) {
			versions.append(this.servers
				.on(host.address().toString(),
						"dpkg-query -W patroni postgresql-" + plan.shape().platform().postgresql()
								+ " etcd-server haproxy keepalived 2>/dev/null" + " | grep '[[:space:]][0-9]'")
				.run()
				.text());
		}
		return this.recorder.write(plan.shape().withoutAddOns().id(),
				versions.toString().replace('\t', ' ').lines().distinct().collect(Collectors.joining("\n")) + "\n");
	}

	/** Edits the bundle's files by hand, which users shouldn't do. */
	public void change(String commandLine) {
		inBundle(commandLine).run().orThrow();
	}

	/** The password that prepare.sh generated for an additional role. */
	public String passwordOf(String role) {
		return inBundle("cat secrets/roles/" + role).run().orThrow().strip();
	}

	/** The password that prepare.sh generated for the application. */
	public String applicationPassword() {
		return inBundle("cat secrets/application").run().orThrow().strip();
	}

	static String afterTask(String task, String output) {
		return output.substring(output.indexOf("TASK [" + task));
	}

	private Command inBundle(String commandLine) {
		return this.servers.as("cd " + this.place + "/" + this.download.folder() + " && " + commandLine);
	}

	public static byte[] script(String name) {
		try {
			return Files.readAllBytes(Path.of("src/lab/scripts", name));
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read " + name, ex);
		}
	}

}
