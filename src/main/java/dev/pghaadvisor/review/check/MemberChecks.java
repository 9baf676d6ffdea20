package dev.pghaadvisor.review.check;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Majority;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;

/** Checks the members' own Patroni files. */
final class MemberChecks {

	static final List<ConfigCheck> ALL = List.of(
			new ConfigCheck("member-name-duplicate", Severity.DATA_LOSS, Impact.DOUBT, Remedy.LOCAL,
					ConfigCheck.PATRONI + "patroni/__main__.py", MemberChecks::duplicateNames),
			new ConfigCheck("cluster-identity-differs", Severity.DATA_LOSS, Impact.NO_WRITES, Remedy.LOCAL,
					ConfigCheck.PATRONI + "docs/yaml_configuration.rst", MemberChecks::identity),
			new ConfigCheck("dcs-single-endpoint", Severity.OUTAGE, Impact.NOW, Remedy.LOCAL,
					ConfigCheck.PATRONI + "docs/yaml_configuration.rst", MemberChecks::otherDcs),

			new ConfigCheck("password-from-sample", Severity.SECURITY, Impact.HARDENING, Remedy.LOCAL,
					ConfigCheck.PATRONI + "postgres0.yml", MemberChecks::samplePasswords),
			new ConfigCheck("restapi-unprotected", Severity.SECURITY, Impact.HARDENING, Remedy.LOCAL,
					ConfigCheck.PATRONI + "docs/security.rst", MemberChecks::restApi));

	private MemberChecks() {
	}

	private static void duplicateNames(Setup setup, Verdict verdict) {
		Map<String, PatroniFile> seen = new HashMap<>();
		verdict.given(setup.patroni().size() > 1, Need.ALL_PATRONI);
		for (PatroniFile file : setup.patroni()) {
			Entry name = file.at("name");
			if (!name.isSet() || Address.isPlaceholder(name.text()) || !file.address().isKnown()) {
				verdict.needs(Need.ADDRESSES);
				continue;
			}
			PatroniFile other = seen.putIfAbsent(name.text(), file);
			if (other != null
					&& (file.isWhole() && other.isWhole() ? !other.address().equals(file.address())
							: other.address().isNeighbourOf(file.address()))
					&& !differ(file.at("scope").text(), other.at("scope").text())) {
				verdict.found(name.line(), "name: <unique name>");
			}
		}
	}

	private static void identity(Setup setup, Verdict verdict) {
		// An excerpt without a name might be an alternative, or for another cluster.
		List<PatroniFile> files = setup.patroni()
			.stream()
			.filter(PatroniFile::namesAMember)
			.sorted(Comparator.comparing((file) -> !file.isWhole()))
			.toList();
		if (!verdict.given(files.size() > 1, Need.ALL_PATRONI)) {
			return;
		}
		PatroniFile first = Majority
			.of(files.stream().filter((file) -> file.isWhole() == files.get(0).isWhole()).toList(),
					(file) -> List.of(file.at("scope").text(), file.namespace(), file.at("etcd3").isSet()))
			.orElseThrow();
		Impact impact = setup.mightBeSeveral() ? Impact.DOUBT : Impact.NO_WRITES;
		for (PatroniFile file : files) {
			if (differ(first.at("scope").text(), file.at("scope").text())) {
				verdict.found(Severity.DATA_LOSS, impact, file.at("scope").line(), first.at("scope").line().shown());
			}
			if (differ(first.namespace(), file.namespace())) {
				verdict.found(Severity.DATA_LOSS, impact, file.at("namespace").or(first.at("namespace")).line(),
						"namespace: /" + first.namespace() + "/");
			}
			if (first.etcd().isSet() && file.etcd().isSet() && first.at("etcd3").isSet() != file.at("etcd3").isSet()) {
				verdict.found(Severity.DATA_LOSS, impact, file.etcd().line().keyOnly(),
						first.at("etcd3").isSet() ? "etcd3:" : "etcd:");
			}
		}
	}

	private static boolean differ(String one, String other) {
		return !one.isEmpty() && !other.isEmpty() && !Address.isPlaceholder(one) && !Address.isPlaceholder(other)
				&& !one.equals(other);
	}

	private static void restApi(Setup setup, Verdict verdict) {
		for (PatroniFile file : verdict.given(setup.patroni(), Need.PATRONI)) {
			Entry api = file.at("restapi");
			boolean guarded = Stream.of("authentication", "auth", "allowlist").anyMatch((key) -> api.at(key).isSet())
					|| api.at("allowlist_include_members").isOn()
					|| Set.of("optional", "required").contains(api.at("verify_client").word())
					|| setup.variables()
						.stream()
						.anyMatch((name) -> name.matches("PATRONI_RESTAPI_(USERNAME|ALLOWLIST.*|VERIFY_CLIENT)"));
			if (!guarded && !file.listensOnLoopback("restapi") && verdict.given(file.isWhole(), Need.WHOLE_PATRONI)
					&& verdict.given(showsLogins(setup, file), Need.ENVIRONMENT)) {
				verdict.found(api.at("listen").or(api).line(),
						"restapi:\n  authentication:\n    username: patroni\n    password: <new password>");
				verdict.exposed(Address.of(api.at("connect_address").text()).isPublic() || file.container()
					.filter((service) -> service.publishes(Address.of(api.at("listen").text()).port()))
					.isPresent());
			}
		}
	}

	private static void samplePasswords(Setup setup, Verdict verdict) {
		List<Entry> logins = setup.patroni().stream().flatMap((file) -> file.logins().stream()).toList();
		for (Entry login : verdict.given(logins, Need.PASSWORDS)) {
			Entry password = login.at("password");
			if (password.text().startsWith(SamplePasswords.MARK)
					|| (verdict.given(!password.text().matches("[<$].*"), Need.PASSWORDS)
							&& (SamplePasswords.ALL.contains(password.word())
									|| password.text().equals(login.at("username").text())))) {
				verdict.found(password.line().with("password: …"), "password: <new password>");
			}
		}
	}

	/** A file without passwords gets its logins from variables. */
	static boolean showsLogins(Setup setup, PatroniFile file) {
		return !file.logins().isEmpty() || !setup.variables().isEmpty()
				|| !setup.companions().state("patroni").isEmpty();
	}

	/** Consul expects an agent on each member's own host. */
	private static void otherDcs(Setup setup, Verdict verdict) {
		verdict.follow("");
		List<PatroniFile> files = setup.patroni()
			.stream()
			.filter((file) -> file.otherDcs().isPresent() && file.dcsEndpoints().isSet() && !file.at("raft").isSet())
			.toList();
		if (files.isEmpty()) {
			verdict.skip();
		}
		boolean ownAgents = files.stream().map((file) -> file.dcsEndpoints().text()).distinct().count() > 1;
		for (PatroniFile file : files) {
			List<Address> endpoints = file.dcsEndpoints().addresses();
			boolean consul = file.at("consul").isSet();
			if (endpoints.size() == 1 && verdict.given(endpoints.get(0).isKnown(), Need.ADDRESSES)
					&& !endpoints.get(0).isLoopback()
					&& !(consul && (ownAgents || endpoints.get(0).host().equals(file.address().host())))) {
				verdict.found(file.dcsEndpoints().line(), consul ? "host: 127.0.0.1:8500"
						: "hosts: [<first server>:2181, <second server>:2181, <third server>:2181]");
			}
		}
	}

}
