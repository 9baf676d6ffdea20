package dev.pghaadvisor.advice.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import dev.pghaadvisor.advice.intent.AskedLayout;
import dev.pghaadvisor.advice.intent.TypedHost;
import dev.pghaadvisor.plan.shape.HostFailures;
import dev.pghaadvisor.plan.shape.Nodes;
import dev.pghaadvisor.rules.Advice;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.rules.Effect;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.rules.Harm;
import dev.pghaadvisor.rules.Words;
import dev.pghaadvisor.text.Message;

/** The notices about a layout that stated roles or an existing etcd led to. */
public final class StatedLayout {

	private StatedLayout() {
	}

	public static Message because(AskedLayout asked) {
		return Message
			.of((asked.existingEtcd() && !asked.statesRoles()) ? "layout.etcd.because" : "layout.roles.because");
	}

	/**
	 * @param today the rules' advice, which can be blocked if a cluster is running
	 */
	public static List<Finding> notices(Advice today, Nodes advised, Nodes nodes, AskedLayout asked) {
		List<Finding> notices = new ArrayList<>();
		if (asked.running() != null) {
			notices.add(LayoutNotices.of(LayoutNotices.RESHAPED, files(nodes, asked.hosts()),
					Message.of("layout.reshape.change"), Message.of("layout.reshape.because")));
		}
		else if (!asked.hosts().isEmpty()) {
			notices.add(LayoutNotices.of("roles-decide-the-layout", files(nodes, asked.hosts()),
					asked.existingEtcd() ? Message.NONE : instead(advised, nodes), because(asked)));
		}
		notices.addAll(shortfalls(today, nodes));
		return notices;
	}

	private static Message instead(Nodes advised, Nodes nodes) {
		return (advised.design() == nodes.design() && advised.hosts() == nodes.hosts()) ? Message.NONE
				: Message.of("layout.advised", LayoutNotices.size(advised));
	}

	private static Message files(Nodes nodes, List<TypedHost> hosts) {
		Message files = Message.of("layout.files", LayoutNotices.size(nodes));
		if (hosts.size() != nodes.hosts() || hosts.stream().anyMatch((host) -> host.label().isEmpty())) {
			return files;
		}
		return LayoutNotices.withHosts(files,
				Nodes.ASSIGNED.stream()
					.filter(nodes::has)
					.map((role) -> LayoutNotices.runsOn(role,
							IntStream.range(0, hosts.size())
								.filter((index) -> nodes.roles().get(index).contains(role))
								.mapToObj(hosts::get)
								.toList()))
					.reduce(Message.NONE, Message::then));
	}

	/** Warns about answers that the user's layout doesn't meet. */
	private static List<Finding> shortfalls(Advice today, Nodes nodes) {
		List<Finding> notices = new ArrayList<>();
		if (today.has(Effect.RequireFull.class) && nodes.design() == Design.SIMPLE) {
			notices.add(shortfall("roles-lack-haproxy", "layout.no-haproxy"));
		}
		if (today.answers().get(HostFailures.CHOICE) == HostFailures.TWO && !nodes.survivesTwo()) {
			notices.add(shortfall("roles-survive-one-failure", "layout.one-failure"));
		}
		return notices;
	}

	private static Finding shortfall(String id, String key) {
		return Finding.notice(id, Finding.Kind.RISK, Harm.MODERATE,
				new Words(Message.of(key), Message.of(key + ".change"), Message.of("layout.roles.because")));
	}

}
