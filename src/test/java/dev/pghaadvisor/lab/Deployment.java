package dev.pghaadvisor.lab;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.network.Transport;
import dev.pghaadvisor.plan.shape.Role;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the steps in a bundle's README on the admin's machine. */
final class Deployment {

	/**
	 * A real host takes longer to reboot than the leader lock takes to expire. Without
	 * this wait, the host would be back before a failover could happen.
	 */
	private static final int SECONDS_OF_FIRMWARE = 30;

	/** The CA certificate for applications, in the home folder. */
	static final String AUTHORITY = "ca.crt";

	private final Servers servers;

	private final Download download;

	private final Stopwatch stopwatch;

	/** The folder where the bundle is unpacked on the admin's machine. */
	private final String place;

	private final Recorder recorder = new Recorder();

	Deployment(Servers servers, Download download, Stopwatch stopwatch) {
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
	Deployment with(Download other, String place) {
		return new Deployment(this.servers, other, this.stopwatch, place);
	}

	void unpackAndPrepare() {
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
	void foundCompany(String name) {
		this.servers.give("company.sh", resource("/lab/company.sh"));
		this.servers.as("sh company.sh found " + name).run().orThrow();
	}

	/** Signs the requests from {@code prepare.sh --csr} and imports the certificates. */
	void haveCertificatesSigned(String company) {
		change("sh ~/company.sh sign " + company + " && sh prepare.sh --csr");
		giveAuthority();
	}

	/** Reuses the passwords from an older bundle in the home folder. */
	void unpackAndPrepareFrom(Deployment older) {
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
	void giveAuthority() {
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
	Output tryInstall(Host host) {
		String name = host.name().toString();
		inBundle("scp -qr hosts/" + name + " " + host.address() + ":").run().orThrow();
		return this.servers.on(host.address().toString(), "cd " + name + " && sh install.sh").within(900).run();
	}

	/** Destroys the last etcd member's host and replaces it as the README describes. */
	void replaceHost(ClusterPlan plan) {
		List<Host> members = plan.with(Role.ETCD);
		Host lost = members.get(members.size() - 1);
		String name = lost.name().toString();
		String address = lost.address().toString();
		String other = members.get(0).address().toString();
		this.stopwatch.part("losing " + name + " and replacing it", () -> {
			this.servers.replace(name, address);
			String id = this.servers.on(other, etcdctl(plan) + "member list | grep \", " + name + ",\" | cut -d, -f1")
				.run()
				.orThrow()
				.strip();
			this.servers.on(other, etcdctl(plan) + "member remove " + id).run().orThrow();
			this.servers
				.on(other, etcdctl(plan) + "member add " + name + " --peer-urls=" + plan.urls().etcdPeer(address))
				.run()
				.orThrow();
			this.servers.on(address, "echo ETCD_INITIAL_CLUSTER_STATE=existing >/etc/default/etcd-join")
				.run()
				.orThrow();
			this.recorder.keepFrom("PLAY RECAP", "replace", playbook("site.yml", "site.yml with one fresh host"));
			return name;
		});
	}

	private static String etcdctl(ClusterPlan plan) {
		return (plan.transport() == Transport.TLS) ? "pg-ha-etcdctl " : "etcdctl ";
	}

	/**
	 * Starts over as the README describes, after a first attempt that skips half of the
	 * steps. Returns the playbook's output from that attempt.
	 */
	String startOver(ClusterPlan plan) {
		return this.stopwatch.part("starting over", () -> {
			String data = "/var/lib/postgresql/" + plan.shape().platform().postgresql() + "/patroni";
			onAll(plan, Role.POSTGRESQL, "systemctl stop patroni && rm -r " + data);
			Output half = tryPlaybook("site.yml", "site.yml with an etcd that remembers");
			emptyEtcd(plan);
			playbook("site.yml", "site.yml on hosts that start over");
			return half.failed() ? half.text() : "";
		});
	}

	/** Stops etcd on all hosts and deletes its data. */
	void emptyEtcd(ClusterPlan plan) {
		onAll(plan, Role.ETCD, "systemctl stop etcd && rm -r /var/lib/etcd/" + plan.inventory().cluster() + "/member");
	}

	/** Runs a command as root on every host with the given role. */
	void onAll(ClusterPlan plan, Role role, String commandLine) {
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

	void install() {
		String output = playbook("site.yml", "site.yml with nothing installed");
		this.recorder.keepFrom("PLAY RECAP", "site", output);
	}

	void verify() {
		this.recorder.keepFrom("PLAY RECAP", "verify", playbook("verify.yml", "verify.yml"));
	}

	/** Runs a playbook and returns its output. */
	String playbook(String file, String part) {
		return tryPlaybook(file, part).orThrow();
	}

	/**
	 * Runs a playbook that is allowed to fail. Arguments before the file name are
	 * options.
	 */
	Output tryPlaybook(String file, String part) {
		return this.stopwatch.part(part,
				inBundle(Servers.ANSIBLE + " ANSIBLE_NOCOLOR=1 ansible-playbook " + file).within(1200)::run);
	}

	void writeThrough(ClusterPlan plan) {
		String first = plan.hosts().get(0).address().toString();
		this.recorder.keep("list", this.servers.on(first, "hactl list").run().orThrow());
		String answer = psql(plan, plan.write().port(), "SELECT pg_is_in_recovery()");
		if (!answer.contains(" f\n")) {
			throw new IllegalStateException("Not the leader: " + answer);
		}
		this.recorder.keep("psql", answer);
		psql(plan, plan.write().port(), "CREATE TABLE IF NOT EXISTS proof (one integer)");
		if (plan.read() != null && !psql(plan, plan.read().port(), "SELECT pg_is_in_recovery()").contains(" t\n")) {
			throw new IllegalStateException("The read port does not route to a replica");
		}
	}

	/** Runs the bundle's switchover drill with an extra writer from the test. */
	Drilled switchOverUnderLoad(ClusterPlan plan) {
		AtomicReference<String> table = new AtomicReference<>("");
		JsonNode written = underLoad(plan, () -> table.set(drill("drill", "drill.yml", "drill.yml")));
		return new Drilled(new DrillTable(table.get()), written);
	}

	/** Runs the bundle's drill that resets the leader's host. */
	DrillTable losePower(ClusterPlan plan) {
		String leader = this.servers.on(plan.hosts().get(0).address().toString(), "pg-ha-cluster leader")
			.run()
			.orThrow()
			.strip();
		Output refused = tryPlaybook("drill.yml -e drill=poweroff", "drill.yml that is not allowed to lose a host");
		if (!refused.failed() || !refused.text().contains("This would reset " + leader)) {
			throw new IllegalStateException(
					"The drill did not ask for confirmation before resetting " + leader + ":\n" + refused.text());
		}
		String address = plan.hosts()
			.stream()
			.filter((host) -> host.name().toString().equals(leader))
			.findFirst()
			.orElseThrow()
			.address()
			.toString();
		return Work.TIMED.during(() -> {
			Background<String> reset = Background.start(() -> {
				this.servers.endureReset(leader, address, "pg-ha-drill", SECONDS_OF_FIRMWARE);
				return leader;
			});
			String table = drill("poweroff", "drill.yml -e drill=poweroff -e really=yes",
					"drill.yml that loses " + leader);
			reset.result();
			return new DrillTable(table);
		});
	}

	private String drill(String command, String playbook, String part) {
		String output = afterTask("Show the results", Work.TIMED.during(() -> playbook(playbook, part)));
		this.recorder.keepFrom("ok: [", command, output);
		return output;
	}

	/**
	 * Writes to the database while the task runs, then returns the writer's results. If a
	 * password rotation is pending, the writer also receives the new password.
	 */
	JsonNode underLoad(ClusterPlan plan, Runnable work) {
		this.servers.give("writer.py", resource("/lab/writer.py"));
		Command writer = this.servers
			.as("rm -f writer.started writer.stop; " + connection(plan, plan.write().port()) + " NEXT_PASSWORD=$(cat ~/"
					+ secret("application") + ".next 2>/dev/null) python3 writer.py 1200")
			.within(1300);
		Background<Output> writing = Background.start(writer::run);
		this.servers.as("until [ -e writer.started ]; do sleep 0.1; done; sleep 3").within(60).run().orThrow();
		work.run();
		this.servers.as("sleep 2; touch writer.stop").run().orThrow();
		// Use the last line, because libpq might print the server's disconnect messages
		// before it.
		String output = writing.result().orThrow().strip();
		return JsonMapper.shared().readTree(output.substring(output.lastIndexOf('\n') + 1));
	}

	/** Renews all certificates. Arguments before the file name are options. */
	void renew(String options) {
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
	void change(String commandLine) {
		inBundle(commandLine).run().orThrow();
	}

	/** The password that prepare.sh generated for an additional role. */
	String passwordOf(String role) {
		return inBundle("cat secrets/roles/" + role).run().orThrow().strip();
	}

	/**
	 * Returns the README's pgjdbc URL for an additional role's database. The URL also
	 * works outside the admin's home directory.
	 */
	String driversAddress(String role) {
		return inBundle("grep -o 'jdbc:postgresql://[^ ]*' INSTALL.md | head -n 1").run()
			.orThrow()
			.strip()
			.replace("sslrootcert=ca.crt", "sslrootcert=" + this.servers.place(AUTHORITY))
			.replaceFirst("/[^/?]+[?]user=[^&]+", "/" + role + "?user=" + role)
			.replaceFirst("/[^/?]+[?]user=[^&]+", "/" + role + "?user=" + role)
			.replace("socketTimeout=60", "socketTimeout=10");
	}

	/** The password that prepare.sh generated for the application. */
	String applicationPassword() {
		return inBundle("cat secrets/application").run().orThrow().strip();
	}

	/** The drill's output and the results of the test's own writer. */
	record Drilled(DrillTable table, JsonNode written) {
	}

	/** Runs a statement on the leader as an additional role and returns the output. */
	Output askAs(String role, ClusterPlan plan, String statement) {
		return this.servers
			.as(connection(plan, plan.write().port()) + " PGUSER=" + role + " PGPASSWORD=$(cat ~/" + this.place + "/"
					+ this.download.folder() + "/secrets/roles/" + role + ") psql -XAt -c '" + statement + "'")
			.run();
	}

	private static String afterTask(String task, String output) {
		return output.substring(output.indexOf("TASK [" + task));
	}

	String psql(ClusterPlan plan, int port, String statement) {
		return this.servers.as(connection(plan, port) + " psql -X -v ON_ERROR_STOP=1 -c '" + statement + "'")
			.run()
			.orThrow();
	}

	private String connection(ClusterPlan plan, int port) {
		String hosts = plan.write().hosts().stream().map(Object::toString).collect(Collectors.joining(","));
		return "PGHOST=" + hosts + (" PGTARGETSESSIONATTRS=" + ((port == plan.write().port()) ? "read-write" : "any"))
				+ " PGPORT=" + port + " PGDATABASE=" + plan.inventory().database() + " PGUSER="
				+ plan.inventory().applicationUser() + " PGPASSWORD=$(cat ~/" + secret("application")
				+ ") PGCONNECT_TIMEOUT=3"
				+ ((plan.transport() == Transport.TLS) ? " PGSSLMODE=verify-full PGSSLROOTCERT=~/" + AUTHORITY : "");
	}

	private String secret(String name) {
		return this.place + "/" + this.download.folder() + "/secrets/" + name;
	}

	private Command inBundle(String commandLine) {
		return this.servers.as("cd " + this.place + "/" + this.download.folder() + " && " + commandLine);
	}

	static byte[] resource(String name) {
		try (InputStream stream = Deployment.class.getResourceAsStream(name)) {
			if (stream == null) {
				throw new IllegalStateException("No resource " + name);
			}
			return stream.readAllBytes();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read " + name, ex);
		}
	}

}
