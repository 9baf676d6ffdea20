package dev.pghaadvisor.review;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.Forecast;
import dev.pghaadvisor.forecast.Scenario;
import dev.pghaadvisor.review.Answer.Question;
import dev.pghaadvisor.review.Answer.Reply;
import dev.pghaadvisor.review.check.Need;
import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.HbaLine;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.Topic;
import dev.pghaadvisor.text.Message;

/** Decides whether writes resume by themselves after the leader's host fails. */
record FailoverAnswer(Assessment cluster) {

	private static final Pattern URL = Pattern.compile("https?://[^\\s,|]+");

	/** A finding with which writes don't follow a new leader, even in a switchover. */
	Optional<Message> stranded() {
		return this.cluster
			.found("patroni-not-started", "no-failover-candidate", "haproxy-http-mode", "haproxy-role-blind",
					"haproxy-check-cannot-pass", "vip-not-tied-to-leader", "vip-unreachable", "vip-manager-mismatch",
					"pgbouncer-fixed-host", "cluster-identity-differs", "etcd-api-mismatch", "etcd-login-unsupported")
			.or(() -> this.cluster.found("hba-replication-missing").filter((title) -> admitsNoReplica()));
	}

	private boolean admitsNoReplica() {
		Setup setup = this.cluster.setup();
		return HbaLine.of(HbaLine.source(setup, setup.filesOrNone().get(0)))
			.stream()
			.noneMatch((rule) -> rule.isForReplication("") && !rule.isLoopback() && !rule.rejects());
	}

	/** What prevents a failover, or might. */
	Optional<Answer> obstacle() {
		return stranded().or(() -> this.cluster.found("cluster-paused", "members-share-host", "sync-strict-no-spare"))
			.map((title) -> answer(Reply.NO, "finding", title))
			.or(() -> Optional.of(answer(Reply.NO, "one-machine")).filter((no) -> this.cluster.setup().isDemo()))
			.or(() -> Optional.of(answer(Reply.NO, "etcd-with-leader").provided("that-host-leads"))
				.filter((no) -> losesEtcd()))
			.or(() -> this.cluster
				.found("yaml-invalid", "config-rejected", "member-name-duplicate", "connect-address-unreachable",
						"hba-replication-missing", "replica-stops-replay", "haproxy-member-missing",
						"etcd-force-new-cluster", "vip-check-reads-json")
				.or(() -> this.cluster.found("vip-check-ineffective", "vrrp-peers-differ")
					.filter((title) -> !this.cluster.layout().proxied()))
				.map((title) -> answer(Reply.UNKNOWN, "doubt", title)));
	}

	/** Returns whether etcd has no majority without one of the database hosts. */
	private boolean losesEtcd() {
		Setup setup = this.cluster.setup();
		int members = setup.otherDcs().isEmpty() ? setup.etcdMembers() : 0;
		List<Address> peers = !setup.etcdVoters().isEmpty()
				? setup.etcdVoters()
					.stream()
					.flatMap((line) -> URL.matcher(line.text()).results().limit(1))
					.map((url) -> Address.of(url.group()))
					.toList()
				: setup.etcd().stream().flatMap((file) -> file.peers().stream()).map(Address::of).distinct().toList();
		Set<String> databases = setup.databaseHosts();
		// Patroni can know the same members by other names.
		return members > 0 && Stream.of(peers.stream().filter((peer) -> !peer.isLoopback()), endpoints().stream())
			.anyMatch((all) -> all.filter((one) -> one.isLoopback() || databases.contains(one.host()))
				.collect(Collectors.groupingBy(Address::host, Collectors.counting()))
				.values()
				.stream()
				.anyMatch((lost) -> members - lost <= members / 2));
	}

	private List<Address> endpoints() {
		return this.cluster.setup()
			.patroni()
			.stream()
			.filter((file) -> !file.usesEtcdProxy())
			.flatMap((file) -> file.etcdEndpoints().addresses().stream())
			.distinct()
			.toList();
	}

	Answer answer() {
		return obstacle().or(() -> gap().map((need) -> answer(Reply.UNKNOWN, "missing", need)))
			.orElseGet(this::promise);
	}

	private Optional<Message> gap() {
		Setup setup = this.cluster.setup();
		Layout layout = this.cluster.layout();
		Map<Need, Boolean> gaps = new LinkedHashMap<>();
		gaps.put(Need.UNREAD, !Collections.disjoint(setup.companions().unread(),
				Set.of(Topic.PATRONI, Topic.HAPROXY, Topic.KEEPALIVED, Topic.VIP_MANAGER, Topic.ETCD)));
		gaps.put(Need.SHOW_CONFIG, !setup.shared().whole());
		gaps.put(Need.LIST, Math.max(setup.size(), setup.members().size()) < 2);
		gaps.put(Need.PATRONI, setup.patroni().isEmpty());
		gaps.put(Need.ETCD_LIST, setup.otherDcs().isEmpty() && setup.etcdMembers() == 0 && endpoints().size() < 3);
		return gaps.keySet()
			.stream()
			.filter(gaps::get)
			.findFirst()
			.map(Need::what)
			.or(() -> this.cluster.missing("sync-strict-no-spare"))
			.or(() -> this.cluster.found("hba-absent").map((title) -> Need.HBA.what()))
			.or(() -> (layout.proxied() || !setup.haproxy().isEmpty()) ? this.cluster.missing("haproxy-role-blind")
					: layout.vip().flatMap((vip) -> this.cluster.missing("vip-not-tied-to-leader")))
			.or(() -> setup.companions().vipManagers().isEmpty() ? Optional.empty()
					: this.cluster.missing("vip-manager-mismatch"))
			.or(() -> Optional.of(Need.WRITE_PROXY.what()).filter((need) -> this.cluster.prediction().facts() == null));
	}

	private Answer promise() {
		Setup setup = this.cluster.setup();
		Layout layout = this.cluster.layout();
		Forecast lost = this.cluster.prediction().of(Scenario.LEADER_POWEROFF).orElseThrow();
		if (lost.unbounded()) {
			return answer(Reply.NO, "finding", this.cluster.verdict("sync-strict-no-spare").check().title());
		}
		return answer(Reply.YES,
				setup.shared().isStandbyCluster() ? "standby" : setup.inContainers() ? "container" : "resumes",
				Math.round(lost.expected()))
			.provided(this.cluster.found("etcd-too-few-members", "dcs-single-endpoint").isPresent() ? "fragile-dcs"
					: "majority", this.cluster.dcs())
			.providedIf(setup.list().isEmpty(), "replica")
			.providedIf(layout.design().isEmpty(), "drivers")
			.providedIf(layout.proxied() && layout.vip().isEmpty(), "proxy")
			.providedIf(layout.proxied()
					&& this.cluster.found("vip-check-ineffective", "vip-weight-ineffective", "vrrp-peers-differ")
						.isPresent(),
					"proxy-vip")
			.providedIf(setup.inContainers(), "containers");
	}

	private static Answer answer(Reply reply, String reason, Object... arguments) {
		return Question.FAILOVER.answer(reply, reason, arguments);
	}

}
