package dev.pghaadvisor.review.check;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.EtcdFile;
import dev.pghaadvisor.review.config.Majority;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.Versions;
import dev.pghaadvisor.review.edit.Change;
import dev.pghaadvisor.review.edit.Edit;
import dev.pghaadvisor.review.edit.EtcdEdits;
import dev.pghaadvisor.review.paste.Line;

/** Checks etcd, and how Patroni connects to it. */
final class EtcdChecks {

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("etcd-too-few-members", EtcdChecks::members,
			"etcd-force-new-cluster", EtcdChecks::forced, "etcd-api-mismatch", EtcdChecks::api,
			"etcd-login-unsupported", EtcdChecks::login, "etcd-advertises-loopback", EtcdChecks::advertised,
			"etcd-single-endpoint", EtcdChecks::endpoints, "etcd-no-compaction", EtcdChecks::compaction,
			"etcd-unprotected", EtcdChecks::unprotected, "etcd-bootstrap-inconsistent", EtcdChecks::bootstrap);

	private EtcdChecks() {
	}

	private static List<EtcdFile> files(Setup setup, Verdict verdict) {
		return verdict.given(setup.etcd(), Need.ETCD);
	}

	private static List<PatroniFile> clients(Setup setup, Verdict verdict) {
		List<PatroniFile> all = setup.patroni().stream().filter((file) -> file.etcd().isSet()).toList();
		// Beside the members' files, an excerpt without a name is only an alternative.
		List<PatroniFile> members = all.stream().filter(PatroniFile::namesAMember).toList();
		return verdict.given(members.isEmpty() ? all : members, Need.PATRONI);
	}

	private static void members(Setup setup, Verdict verdict) {
		int members = setup.etcdMembers();
		if (verdict.given(members > 0, setup.etcd().isEmpty() ? Need.ETCD : Need.ETCD_LIST)
				&& (members < 3 || members == 4 || members == 6)) {
			Line line = setup.etcdVoters().isEmpty()
					? setup.etcd().get(0).at("initial-cluster").or(setup.etcd().get(0).settings()).line()
					: setup.etcdVoters().get(0);
			String add = "etcdctl member add <name> --learner --peer-urls=<URL of the new member>\n# Start the new member, then:\netcdctl member promote <its ID>";
			verdict.follow(add);
			verdict.because((members < 3) ? "cause.etcd-few" : "cause.etcd-even")
				.found((members < 3) ? Severity.OUTAGE : Severity.HYGIENE, line, (members < 3) ? add
						: "# Remove the member from Patroni's hosts first.\netcdctl member remove <its ID>");
		}
	}

	private static void forced(Setup setup, Verdict verdict) {
		for (EtcdFile file : files(setup, verdict)) {
			verdict.given(file.isWhole(), Need.ETCD);
			if (file.at("force-new-cluster").isOn()) {
				verdict.found(file.at("force-new-cluster").line(), write(file, "force-new-cluster", "false"));
				verdict.repair(() -> EtcdEdits.set(file, "force-new-cluster", "false"));
			}
		}
	}

	static String write(EtcdFile file, String flag, String value) {
		if (file.yaml()) {
			return flag + ": " + value;
		}
		boolean flags = file.settings().map().values().stream().allMatch((one) -> one.line().text().startsWith("--"));
		return flags ? "--" + flag + "=" + value
				: "ETCD_" + flag.toUpperCase(Locale.ROOT).replace('-', '_') + "=" + value;
	}

	private static void api(Setup setup, Verdict verdict) {
		verdict.follow((link) -> link.listener().text().contains("https:") ? "protocol: https\ncacert: <etcd's CA>"
				: "# etcd, with https in its client URLs:\nETCD_CERT_FILE=<certificate>\nETCD_KEY_FILE=<key>");
		Versions versions = setup.versions();
		for (PatroniFile client : clients(setup, verdict)) {
			boolean v3 = client.at("etcd3").isSet();
			String flag = v3 ? "enable-grpc-gateway" : "enable-v2";
			Optional<EtcdFile> off = setup.etcd().stream().filter((file) -> file.at(flag).isOff()).findFirst();
			// etcd 3.4 turned v2 off, and its YAML file has the gateway off too. 3.6
			// removed v2.
			boolean offByDefault = !versions.isBefore("etcd", 3, 4) && (!v3 || versions.isBefore("etcd", 3, 5));
			if (off.isPresent()) {
				verdict.found(off.get().at(flag).line(), write(off.get(), flag, "true"));
			}
			else if (setup.patroni().stream().noneMatch((file) -> file.at("etcd3").isSet()) && !versions.knows("etcd")
					&& setup.list().isEmpty() && setup.etcd().stream().noneMatch((file) -> file.at(flag).isOn())) {
				verdict.because("cause.etcd-v2")
					.found(setup.etcd().stream().anyMatch(EtcdFile::isWhole) ? Impact.NO_WRITES : Impact.DOUBT,
							client.etcd().line().keyOnly(), "etcd3:");
			}
			else if (!verdict.given(versions.knows("etcd"), Need.ETCD_VERSION)) {
				return;
			}
			else if (!v3 && !versions.isBefore("etcd", 3, 6)) {
				verdict.found(client.etcd().line().keyOnly(), "etcd3:");
			}
			else if (offByDefault) {
				verdict.given(setup.etcd(), Need.ETCD)
					.stream()
					.filter((file) -> !file.at(flag).isOn() && (!v3 || file.yaml())
							&& verdict.given(file.isWhole(), Need.ETCD))
					.forEach((file) -> verdict.found(client.etcd().line().keyOnly(), write(file, flag, "true")));
			}
		}
	}

	private static void login(Setup setup, Verdict verdict) {
		Versions versions = setup.versions();
		boolean sends = hasBackport(versions, "patroni", new int[][] { { 3, 3, 9 }, { 4, 0, 8 }, { 4, 1, 1 } });
		boolean wants = hasBackport(versions, "etcd", new int[][] { { 3, 4, 42 }, { 3, 5, 28 }, { 3, 6, 9 } });
		boolean exact = versions.stated().getOrDefault("etcd", "").matches("\\d+[.]\\d+[.]\\d+|3[.][7-9]");
		for (PatroniFile client : clients(setup, verdict)) {
			boolean logsIn = client.at("etcd3").isSet()
					&& (client.etcd().at("username").isSet() || client.etcdEndpoints().text().contains("@")
							|| setup.variables().contains("PATRONI_ETCD3_USERNAME"));
			if (logsIn && wants && verdict.given(versions.knows("patroni"), Need.PATRONI_VERSION) && !sends
					&& verdict.given(exact, Need.ETCD_VERSION)) {
				verdict.found(client.etcd().line().keyOnly(), "");
			}
		}
	}

	/**
	 * Returns whether a program has a change that came out in several branches.
	 * @param firsts each branch's first version with the change, oldest first
	 */
	private static boolean hasBackport(Versions versions, String program, int[][] firsts) {
		return Stream.of(firsts)
			.filter((first) -> !versions.isBefore(program, first[0], first[1]))
			.reduce((older, newer) -> newer)
			.filter((first) -> !versions.isBefore(program, first))
			.isPresent();
	}

	private static void advertised(Setup setup, Verdict verdict) {
		Predicate<PatroniFile> remote = (client) -> !client.usesEtcdProxy()
				&& !client.etcdEndpoints().addresses().stream().allMatch(Address::isLoopback);
		for (EtcdFile file : files(setup, verdict)) {
			Entry urls = file.at("advertise-client-urls");
			long local = urls.addresses().stream().filter((url) -> url.isLoopback() || url.isWildcard()).count();
			if (verdict.given(urls.isSet(), Need.ETCD) && local > 0
					&& clients(setup, verdict).stream().anyMatch(remote)) {
				// With a usable URL beside it, Patroni only loses time on the other.
				verdict.found((local < urls.addresses().size()) ? Severity.HYGIENE : Severity.OUTAGE, urls.line(),
						write(file, "advertise-client-urls", "<this member's URL>"));
			}
		}
	}

	private static void endpoints(Setup setup, Verdict verdict) {
		boolean tooFew = setup.etcdMembers() == 1 || setup.etcdMembers() == 2;
		if (tooFew || setup.isDemo()) {
			verdict.skip();
			return;
		}
		for (PatroniFile client : clients(setup, verdict)) {
			List<Address> endpoints = client.etcdEndpoints().addresses();
			boolean whole = !client.fragment() || client.etcdEndpoints().list().isEmpty();
			if (endpoints.size() == 1 && !client.usesEtcdProxy() && verdict.given(whole, Need.WHOLE_PATRONI)
					&& verdict.given(endpoints.get(0).isIp() || setup.etcd()
						.stream()
						.anyMatch((file) -> file.at("advertise-client-urls").addresses().contains(endpoints.get(0)))
							|| endpoints.get(0).isLoopback(), Need.ADDRESSES)) {
				verdict.found(client.etcdEndpoints().line(),
						"hosts: <first member>:2379,<second member>:2379,<third member>:2379");
				verdict.repair(() -> allEndpoints(setup, client));
			}
		}
	}

	/** Needs every member's file, because the client ports can differ. */
	private static Change allEndpoints(Setup setup, PatroniFile client) {
		List<String> all = setup.etcd()
			.stream()
			.flatMap((file) -> file.at("advertise-client-urls").remoteAddresses().limit(1))
			.map((url) -> url.host() + ":" + url.port())
			.filter((url) -> url.matches("[\\w.-]+:\\d+"))
			.distinct()
			.toList();
		return (all.size() < 3 || all.size() != setup.etcdMembers()) ? Change.NONE
				: Change.of(Edit.replace(client.etcdEndpoints().line(), "\\bhosts?(:\\s++[\"']?)[\\w.-]++:\\d++",
						"hosts$1" + String.join(",", all)));
	}

	private static void compaction(Setup setup, Verdict verdict) {
		if (clients(setup, verdict).stream().noneMatch((client) -> client.at("etcd3").isSet())) {
			return;
		}
		for (EtcdFile file : files(setup, verdict)) {
			Entry retention = file.at("auto-compaction-retention");
			if (retention.isSet() ? retention.word().matches("0[hms]?") : verdict.given(file.isWhole(), Need.ETCD)) {
				verdict.found(retention.or(file.settings()).line(), write(file, "auto-compaction-retention", "1h"));
				// The YAML file has no default for the mode.
				verdict.repair(() -> EtcdEdits.set(file, "auto-compaction-mode", "periodic")
					.and(EtcdEdits.set(file, "auto-compaction-retention", "1h")));
			}
		}
	}

	private static void unprotected(Setup setup, Verdict verdict) {
		boolean listens = setup.etcd()
			.stream()
			.flatMap((file) -> file.at("listen-client-urls").addresses().stream())
			.anyMatch((url) -> !url.isLoopback());
		boolean required = !setup.etcd().isEmpty() && setup.etcd()
			.stream()
			.allMatch((file) -> file.clientCertificates().isOn()
					&& file.at("listen-client-urls").word().matches("(?!.*http:).*https:.*"));
		boolean fromVariables = setup.variables()
			.stream()
			.anyMatch((name) -> name.matches("PATRONI_ETCD3?_(USERNAME|CERT)"));
		for (PatroniFile client : clients(setup, verdict)) {
			boolean logsIn = fromVariables || required || client.etcd().at("cert").isSet()
					|| client.etcd().at("username").isSet() || client.etcdEndpoints().text().contains("@");
			boolean remote = listens
					|| client.etcdEndpoints().addresses().stream().anyMatch((endpoint) -> !endpoint.isLoopback());
			if (!logsIn && !setup.isDemo() && verdict.given(remote || !setup.etcd().isEmpty(), Need.ETCD) && remote
					&& verdict.given(client.isWhole(), Need.WHOLE_PATRONI)
					&& verdict.given(MemberChecks.showsLogins(setup, client), Need.ENVIRONMENT)) {
				verdict.found(isExposed(setup, client) ? Impact.EXPOSED : Impact.HARDENING,
						client.etcd().line().keyOnly(),
						"# etcd, with https in its client URLs:\nETCD_CERT_FILE=<certificate>\nETCD_KEY_FILE=<key>\nETCD_TRUSTED_CA_FILE=<CA>\n"
								+ "ETCD_CLIENT_CERT_AUTH=true\n# Patroni:\n  protocol: https\n  cacert: <CA>\n  cert: <certificate>\n  key: <key>");
			}
		}
	}

	/** etcd can also run in a member's container. */
	private static boolean isExposed(Setup setup, PatroniFile client) {
		return client.etcdEndpoints()
			.addresses()
			.stream()
			.limit(1)
			.anyMatch((endpoint) -> endpoint.isPublic() || Stream
				.concat(client.container().stream(), setup.etcd().stream().flatMap((file) -> file.container().stream()))
				.anyMatch((service) -> service.publishes(endpoint.port())));
	}

	private static void bootstrap(Setup setup, Verdict verdict) {
		// A running etcd ignores these settings, but a new one doesn't start.
		boolean runs = !setup.etcdVoters().isEmpty() || setup.streams();
		List<EtcdFile> files = files(setup, verdict).stream()
			.filter((file) -> verdict.given(file.at("initial-cluster").isSet(), Need.ETCD) && verdict
				.given(!Address.isPlaceholder(file.peers() + " " + file.name() + " " + file.peerUrl()), Need.ADDRESSES))
			.toList();
		List<EtcdFile> founders = files.stream()
			.filter((file) -> !runs && !file.at("initial-cluster-state").word().equals("existing"))
			.toList();
		Map<Line, String> wrong = new HashMap<>();
		Majority.outliers(founders, (file) -> new TreeSet<>(file.peers()).toString(),
				(file, usual) -> wrong.put(file.settings().line(), "initial-cluster"));
		Majority.outliers(founders, (file) -> file.at("initial-cluster-token").text(),
				(file, usual) -> wrong.put(file.settings().line(), "initial-cluster-token"));
		for (EtcdFile file : files) {
			Optional.ofNullable(wrong.get(file.settings().line()))
				.or(() -> unlisted(file))
				.ifPresent((flag) -> verdict.found(runs ? Severity.HYGIENE : Severity.OUTAGE,
						runs ? Impact.INTENT : Impact.DOUBT, file.at(flag).or(file.at("initial-cluster")).line(), ""));
		}
	}

	/** The setting that keeps a member from finding itself in its own list. */
	private static Optional<String> unlisted(EtcdFile file) {
		List<String> peers = file.peers();
		boolean wellFormed = peers.stream().allMatch((peer) -> peer.matches("[^=\\s]+=\\w+://[^=\\s]+:\\d+"));
		List<String> named = peers.stream()
			.filter((peer) -> file.name().isEmpty() || peer.startsWith(file.name() + "="))
			.toList();
		Predicate<String> own = (peer) -> file.peerUrl().isEmpty() ? !file.isWhole() || peers.size() < 2
				: peer.endsWith("=" + file.peerUrl());
		if (wellFormed && named.stream().anyMatch(own)) {
			return Optional.empty();
		}
		if (wellFormed && peers.stream().anyMatch(own)) {
			return Optional.of("name");
		}
		return Optional.of((wellFormed && !named.isEmpty()) ? "initial-advertise-peer-urls" : "initial-cluster");
	}

}
