package dev.pghaadvisor.review.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.EtcdFile;
import dev.pghaadvisor.review.paste.Line;

/** Judges the settings that etcd checks when it starts (embed/config.go, Validate). */
public final class EtcdSyntax {

	private static final Grammar GRAMMAR = new Grammar("etcd");

	private static final int LONGEST_ELECTION_MS = 50_000;

	private EtcdSyntax() {
	}

	public static List<Flaw> flaws(EtcdFile file) {
		List<Flaw> flaws = new ArrayList<>();
		file.settings().map().forEach((flag, value) -> judge(file, flag, value).ifPresent(flaws::add));
		Entry election = file.at("election-timeout");
		Entry heartbeat = file.at("heartbeat-interval");
		boolean known = Stream.of(election, heartbeat)
			.allMatch((timer) -> timer.isSet() ? timer.number(-1) >= 0 : file.isWhole());
		if (known && (election.number(1000) < 5 * heartbeat.number(100) || election.number(0) > LONGEST_ELECTION_MS)) {
			flaws.add(new Flaw(election.or(heartbeat).line(), "timers", true));
		}
		if (file.isWhole()) {
			Entry clients = file.at("listen-client-urls");
			if (!file.at("advertise-client-urls").isSet()) {
				flaws.add(new Flaw(clients.line(), "not-advertised", false));
			}
			List<Address> all = Stream.of(clients, file.at("listen-peer-urls"))
				.flatMap((urls) -> urls.addresses().stream())
				.toList();
			Set<String> everywhere = all.stream()
				.filter(Address::isWildcard)
				.map(Address::port)
				.collect(Collectors.toSet());
			if (Set.copyOf(all).size() < all.size()
					|| all.stream().anyMatch((one) -> !one.isWildcard() && everywhere.contains(one.port()))) {
				flaws.add(new Flaw(clients.line(), "twice", false));
			}
			Stream.of("client", "peer")
				.filter((side) -> lacksCertificate(file, side))
				.forEach((side) -> flaws.add(new Flaw(file.at("listen-" + side + "-urls").line(), "no-key", false)));
		}
		return flaws;
	}

	private static Optional<Flaw> judge(EtcdFile file, String flag, Entry value) {
		Line line = value.line();
		if (!GRAMMAR.hasKey("etcd", flag)) {
			// etcd refuses an unknown flag, but ignores other unknown settings.
			return Optional
				.of(new Flaw(line.with(line.text().split("[=: ]", 2)[0] + " …"), GRAMMAR.isTypo(flag) ? "keyword" : "",
						false))
				.filter((flaw) -> line.text().startsWith("--") || !flaw.why().isEmpty());
		}
		// Compose takes unknown variables from the shell.
		if (value.text().isEmpty() || (file.container().isPresent() && value.text().contains("$"))) {
			return Optional.empty();
		}
		if (file.yaml() && value.quoted() && flag.matches(".*-(interval|timeout|count|bytes)|enable-.*")) {
			return Optional.of(Flaw.unknown(line));
		}
		return GRAMMAR.judge("etcd", flag + " " + value.text().strip(), line)
			.map((flaw) -> (flaw.certain() && flag.startsWith("listen-")) ? new Flaw(line, "listen-url", true) : flaw);
	}

	private static boolean lacksCertificate(EtcdFile file, String side) {
		String prefix = file.yaml() ? side + "-transport-security/" : side.equals("peer") ? "peer-" : "";
		return file.at("listen-" + side + "-urls").word().contains("https:") && !file.at(prefix + "auto-tls").isOn()
				&& !(file.at(prefix + "cert-file").isSet() && file.at(prefix + "key-file").isSet());
	}

}
