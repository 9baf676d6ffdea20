package dev.pghaadvisor.review.check;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Majority;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.Versions;

/** Checks the members' own Patroni files. */
final class MemberChecks {

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("member-name-duplicate",
			MemberChecks::duplicateNames, "cluster-identity-differs", MemberChecks::identity, "member-version-differs",
			MemberChecks::versions, "dcs-single-endpoint", MemberChecks::otherDcs, "password-from-sample",
			MemberChecks::samplePasswords, "restapi-unprotected", MemberChecks::restApi);

	private MemberChecks() {
	}

	private static void duplicateNames(Setup setup, Verdict verdict) {
		Map<String, PatroniFile> seen = new HashMap<>();
		verdict.given(setup.patroni().size() > 1, Need.ALL_PATRONI);
		for (PatroniFile file : setup.patroni()) {
			Entry name = file.at("name");
			if (!verdict.given(name.isSet() && !Address.isPlaceholder(name.text()) && file.address().isKnown(),
					Need.ADDRESSES)) {
				continue;
			}
			PatroniFile other = seen.putIfAbsent(name.text(), file);
			if (other != null
					&& (file.isWhole() && other.isWhole() ? !other.address().equals(file.address())
							: other.address().isNeighbourOf(file.address()))
					&& !file.at("scope").contradicts(other.at("scope"))) {
				boolean rightful = name.line().file().contains(name.text() + "/") || setup.servers()
					.stream()
					.anyMatch((server) -> server.name().equals(name.text())
							&& server.address().host().equals(file.address().host()));
				verdict.found((rightful ? other : file).at("name").line(), "name: <unique name>");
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
		verdict.given(files.size() > 1, Need.ALL_PATRONI);
		Impact impact = setup.mightBeSeveral() ? Impact.DOUBT : Impact.NO_WRITES;
		Majority.outliers(files, PatroniFile::scope,
				(file, usual) -> verdict.found(impact, file.at("scope").line(), usual.at("scope").line().shown()));
		Majority.outliers(files, (file) -> Address.isPlaceholder(file.namespace()) ? "" : file.namespace(),
				(file, usual) -> verdict.found(impact, file.at("namespace").or(usual.at("namespace")).line(),
						"namespace: /" + usual.namespace() + "/"));
		Majority.outliers(files, PatroniFile::etcdApi,
				(file, usual) -> verdict.found(impact, file.etcd().line().keyOnly(), usual.etcdApi() + ":"));
	}

	/**
	 * Uses the best evidence. The name of an image or a data directory only suggests a
	 * version.
	 */
	private static void versions(Setup setup, Verdict verdict) {
		List<Entry> programs = setup.patroni().stream().map((file) -> file.at("postgresql/bin_dir")).toList();
		List<Entry> hints = setup.patroni()
			.stream()
			.map((file) -> file.container()
				.map((one) -> one.definition().at("image"))
				.filter((image) -> !major(image).isEmpty())
				.orElse(file.at("postgresql/data_dir")))
			.toList();
		List<Entry> evidence = Stream.of(setup.companions().state("postgresql"), programs, hints)
			.filter((some) -> some.stream().filter((one) -> !major(one).isEmpty()).count() > 1)
			.findFirst()
			.orElse(List.of());
		Majority.outliers(verdict.given(evidence, Need.MEMBER_VERSIONS), MemberChecks::major,
				(one, usual) -> verdict.found((evidence == hints) ? Impact.DOUBT : Impact.NO_FAILOVER, one.line(), ""));
	}

	private static String major(Entry entry) {
		return Versions.postgresqlIn(entry.text()).orElse("");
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
				boolean exposed = Address.of(api.at("connect_address").text()).isPublic() || file.container()
					.filter((service) -> service.publishes(Address.of(api.at("listen").text()).port()))
					.isPresent();
				verdict.found(exposed ? Impact.EXPOSED : Impact.HARDENING, api.at("listen").or(api).line(),
						"restapi:\n  authentication:\n    username: patroni\n    password: <new password>");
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
		List<PatroniFile> files = setup.patroni()
			.stream()
			.filter((file) -> file.dcsEndpoints().isSet() && !file.at("raft").isSet())
			// Patroni learns etcd's other members, unless it is told not to.
			.filter((file) -> file.otherDcs().isPresent() || (file.usesEtcdProxy()
					&& setup.databaseHosts().contains(Address.of(file.dcsEndpoints().text()).host())))
			.toList();
		boolean ownAgents = files.stream().map((file) -> file.dcsEndpoints().text()).distinct().count() > 1;
		for (PatroniFile file : verdict.about(files)) {
			List<Address> endpoints = file.dcsEndpoints().addresses();
			boolean consul = file.at("consul").isSet();
			if (endpoints.size() == 1 && verdict.given(endpoints.get(0).isKnown(), Need.ADDRESSES)
					&& !endpoints.get(0).isLoopback() && !((consul || file.usesEtcdProxy())
							&& (ownAgents || endpoints.get(0).host().equals(file.address().host())))) {
				// A name can stand for several servers.
				verdict.found(
						(endpoints.get(0).isIp() || file.container().isPresent()) ? Impact.NO_FAILOVER : Impact.DOUBT,
						file.dcsEndpoints().line(), consul ? "host: 127.0.0.1:8500"
								: "hosts: [<first server>:<port>, <second server>:<port>, <third server>:<port>]");
			}
		}
	}

}
