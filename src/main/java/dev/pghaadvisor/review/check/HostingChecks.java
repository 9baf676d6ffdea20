package dev.pghaadvisor.review.check;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.IniFile;
import dev.pghaadvisor.review.config.MemberList;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.ProcessEnvironment;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Passage;

/** Checks where the members run and keep their data. */
final class HostingChecks {

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("patroni-not-started", HostingChecks::image,
			"members-share-host", HostingChecks::oneHost, "data-not-persistent", HostingChecks::storage, "unit-unsafe",
			HostingChecks::unit);

	private HostingChecks() {
	}

	private static void unit(Setup setup, Verdict verdict) {
		for (IniFile file : verdict.about(setup.companions().of(Passage.Kind.UNIT))) {
			Entry unit = file.root().at("Service");
			// A drop-in inherits the rest.
			boolean whole = !file.fragment() && !file.hint().contains(".d/") && file.root().at("Unit").isPresent();
			Entry kill = unit.at("killmode");
			if (kill.isSet() ? !kill.line().text().matches(".*=\\s*(process|none)") : whole) {
				verdict.because("cause.kill-mode").found(kill.or(unit).line(), "KillMode=process");
			}
			if (unit.at("killsignal").word().matches("(sig)?(kill|quit)|9|3")) {
				verdict.because("cause.kill-signal").found(unit.at("killsignal").line(), "KillSignal=SIGTERM");
			}
			file.all("(requires|requisite|bindsto|partof) \\d+")
				.stream()
				.filter((needed) -> needed.word().matches(".*\\b(etcd|consul|zookeeper).*"))
				.forEach((needed) -> verdict.because("cause.requires-dcs")
					.found(needed.line(), "Wants=" + needed.text().replaceAll("[^\\w.@ -].*", "")));
			if (unit.at("user").isSet() ? unit.at("user").word().equals("root") : whole) {
				verdict.because("cause.root")
					.found(Impact.DOUBT, unit.at("user").or(unit.at("execstart")).line().keyOnly(), "User=postgres");
			}
			if (unit.at("type").word().equals("forking")) {
				verdict.because("cause.forking").found(Impact.DOUBT, unit.at("type").line(), "Type=simple");
			}
			if (unit.at("privatedevices").isOn() && setup.patroni()
				.stream()
				.anyMatch((one) -> one.at("watchdog/mode").word().startsWith("require"))) {
				verdict.because("cause.private-devices")
					.found(Impact.DOUBT, unit.at("privatedevices").line(), "PrivateDevices=no");
			}
		}
	}

	private static void image(Setup setup, Verdict verdict) {
		for (ProcessEnvironment service : verdict.about(setup.containers())) {
			Entry image = service.definition().at("image");
			if (image.word().matches("(docker.io/)?(library/)?postgres(:.*)?") && service.command().isEmpty()
					&& !service.definition().at("build").isSet()) {
				verdict.found(image.line(), "image: <an image that starts Patroni>");
			}
		}
	}

	/**
	 * Different addresses don't prove different machines, so only placement constraints
	 * can pass.
	 */
	private static void oneHost(Setup setup, Verdict verdict) {
		List<Entry> pins = setup.containers()
			.stream()
			.flatMap((service) -> service.definition()
				.at("deploy/placement/constraints")
				.list()
				.stream()
				.filter((rule) -> rule.text().matches("node[.](hostname|id) ?==.*"))
				.limit(1))
			.toList();
		List<Address> addresses = setup.members().stream().map(Setup.Peer::address).distinct().toList();
		int all = Math.max(2, Math.max(setup.size(), setup.members().size()));
		if (pins.size() < all) {
			verdict.skip();
		}
		else if (pins.stream().map((pin) -> pin.text().replace(" ", "")).distinct().count() == 1) {
			pins.forEach((pin) -> verdict.found(pin.line(),
					"constraints: [node.hostname == <another node for each member>]"));
		}
		if (setup.isDemo() || (addresses.size() == all && addresses.stream()
			.allMatch((one) -> one.isIp() && !one.isLoopback() && one.host().equals(addresses.get(0).host())))) {
			Entry first = setup.filesOrNone().get(0).root();
			Entry address = first.at("postgresql/connect_address").or(first.at("postgresql/listen")).or(first);
			verdict.found(setup.list().map(MemberList::header).orElse(address.line()), "");
		}
	}

	private static void storage(Setup setup, Verdict verdict) {
		for (PatroniFile file : verdict.given(setup.patroni(), Need.PATRONI)) {
			Entry data = file.at("postgresql/data_dir");
			String path = data.text() + "/";
			ProcessEnvironment service = file.container().orElse(null);
			if (service == null) {
				if (verdict.given(data.isSet(), Need.WHOLE_PATRONI) && path.matches("/(tmp|run|dev/shm)/.*")) {
					verdict.found(data.line(), "data_dir: <a folder on a lasting disk>");
				}
			}
			else if (verdict.given(
					!service.definition().at("extends").or(service.definition().at("volumes_from")).isSet(),
					Need.UNREAD)) {
				List<String> folders = service.mounts()
					.keySet()
					.stream()
					.filter((target) -> !target.matches(".*[.](ya?ml|sh|conf|sql)"))
					.toList();
				if (folders.isEmpty() || (verdict
					.given(data.text().startsWith("/") && !Address.isPlaceholder(path + folders), Need.WHOLE_PATRONI)
						&& folders.stream()
							.noneMatch((target) -> path.startsWith(target.endsWith("/") ? target : target + "/")))) {
					verdict.found(service.line(), "volumes:\n  - <a named volume>:<the folder that holds data_dir>");
				}
			}
		}
	}

}
