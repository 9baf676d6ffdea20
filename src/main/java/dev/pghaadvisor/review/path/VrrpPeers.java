package dev.pghaadvisor.review.path;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BiFunction;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Block;
import dev.pghaadvisor.review.config.CheckScript;
import dev.pghaadvisor.review.config.Directive;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.Majority;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.config.VrrpInstance;
import dev.pghaadvisor.review.paste.Line;

/** Compares the hosts that share a virtual IP. Applications know only one address. */
record VrrpPeers(Setup setup) {

	List<Link> links() {
		List<VrrpInstance> all = this.setup.vrrp().stream().limit(4L * Members.MOST).toList();
		List<Link> links = addresses(all.stream().filter((one) -> !one.vips().isEmpty()).toList());
		for (VrrpInstance own : all) {
			List<VrrpInstance> group = all.stream()
				.filter((one) -> !one.fragment() && (one == own || own.isPeerOf(one)))
				.toList();
			if (own.fragment() || group.size() < 2) {
				links.add(link(own, Line.NONE).assuming(own.fragment() ? Need.KEEPALIVED : Need.PEER_KEEPALIVED));
				continue;
			}
			links.add(adverts(own,
					Majority.of(group, (one) -> settings(one).stream().map(Entry::text).toList()).orElse(own)));
			group.stream().filter((peer) -> peer != own).forEach((peer) -> links.add(unicast(own, peer, group)));
		}
		return links;
	}

	private List<Link> addresses(List<VrrpInstance> all) {
		boolean direct = this.setup.isDirect();
		List<VrrpInstance> writes = all.stream().filter((one) -> !one.tests(CheckScript.Tests.REPLICA)).toList();
		VrrpInstance usual = Majority.of(writes, VrrpInstance::vips).orElse(null);
		List<Link> links = new ArrayList<>();
		for (VrrpInstance one : all) {
			Link check = Vips.link(one, Vips.ELECTION, one.checkLine());
			if (usual == null && direct && this.setup.companions().vipManagers().isEmpty()) {
				links.add(check.faulty(false, "replica", Line.NONE));
			}
			else if (usual != null && one.file() != usual.file()
					&& (direct || settings(one).get(0).text().equals(settings(usual).get(0).text()))
					&& writes.stream().noneMatch((own) -> own.file() == one.file() && own.isPeerOf(usual))) {
				links.add(one.isPeerOf(usual) ? check.faulty(direct, "replica", Line.NONE)
						: link(one, address(one).line()).faulty(direct && !one.fragment(), "other-vip",
								address(usual).line()));
			}
		}
		return links;
	}

	private static Directive address(VrrpInstance instance) {
		return instance.block().list("virtual_ipaddress").findFirst().orElse(Directive.ABSENT);
	}

	/**
	 * What must be the same. Only VRRP 2 has the interval, and a password of eight
	 * characters.
	 */
	private static List<Entry> settings(VrrpInstance one) {
		Block block = one.block();
		BiFunction<Directive, Object, Entry> setting = (directive, value) -> Entry
			.of(directive.or(block.directive()).line(), value.toString());
		Directive password = block.block("authentication").get("auth_pass");
		return List.of(setting.apply(block.get("virtual_router_id"), block.get("virtual_router_id").last()),
				setting.apply(block.get("version").or(one.globals().version()), one.version()),
				setting.apply(address(one), new TreeSet<>(one.vips())),
				setting.apply(block.get("advert_int"), (one.version() == 2) ? one.advertInterval() : ""), setting.apply(
						password, (one.version() == 2) ? password.word(1).replaceFirst("^(?!<)(.{8}).*", "$1") : ""));
	}

	private static Link adverts(VrrpInstance own, VrrpInstance usual) {
		Iterator<Entry> others = settings(usual).iterator();
		for (Entry one : settings(own)) {
			Entry other = others.next();
			if (Entry.isPlaceholder(one.text()) || Entry.isPlaceholder(other.text())) {
				return link(own, one.line()).assuming(Need.PASSWORDS);
			}
			if (!one.text().equals(other.text())) {
				return link(own, one.line()).faulty(false, "value-differs", other.line());
			}
		}
		return Link.NONE;
	}

	/** The entry to correct is the one that names no host of the group. */
	private static Link unicast(VrrpInstance own, VrrpInstance peer, List<VrrpInstance> group) {
		Directive source = peer.source();
		List<String> listed = own.block().items("unicast_peer");
		if (listed.isEmpty() || !Address.of(source.last()).isIp() || listed.contains(source.last())
				|| listed.stream().anyMatch(Address::isPlaceholder)) {
			return Link.NONE;
		}
		List<Directive> strangers = own.block()
			.list("unicast_peer")
			.filter((item) -> group.stream().noneMatch((one) -> one.source().last().equals(item.word(0))))
			.toList();
		return link(own, ((strangers.size() == 1) ? strangers.get(0) : own.block().get("unicast_peer")).line())
			.faulty(false, "no-peer", source.line());
	}

	private static Link link(VrrpInstance instance, Line caller) {
		return Vips.link(instance, "vrrp-peers-differ", caller);
	}

}
