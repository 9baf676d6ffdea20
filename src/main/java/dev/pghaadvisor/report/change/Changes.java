package dev.pghaadvisor.report.change;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.advice.Advisor;
import dev.pghaadvisor.bundle.Bundle;
import dev.pghaadvisor.component.Components;
import dev.pghaadvisor.forecast.requirement.Requirement;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.KeptServer;
import dev.pghaadvisor.plan.TemporaryFiles;
import dev.pghaadvisor.plan.inventory.Built;
import dev.pghaadvisor.plan.inventory.InventoryFields;
import dev.pghaadvisor.plan.network.Vip;
import dev.pghaadvisor.plan.settings.PostgresSettings;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.plan.shape.Topology;
import dev.pghaadvisor.questionnaire.ChangeEffect;
import dev.pghaadvisor.questionnaire.Questionnaire;
import dev.pghaadvisor.report.view.ClusterChange;
import dev.pghaadvisor.rules.Finding;
import dev.pghaadvisor.text.Message;

/**
 * Compares a running cluster with a new plan. The pages, the API and the command line all
 * use this.
 */
public final class Changes {

	private Changes() {
	}

	/** A change whose files go into a new folder. */
	public static ClusterChange between(Advisor advisor, Installed running, ClusterPlan wanted) {
		return compare(advisor, new SiteChange(running.plan(), wanted), running, List.of(), wanted, false);
	}

	/**
	 * A change whose files replace the old ones in their folder.
	 * @param attempts the files of the script zip's pending changes
	 */
	public static ClusterChange inFolder(Advisor advisor, Installed running, List<Installed> attempts,
			ClusterPlan wanted) {
		return compare(advisor, new SiteChange(running.plan(), wanted), running, attempts, wanted, true);
	}

	/**
	 * A change in a folder whose kept server hasn't joined yet.
	 * @param planned the final cluster that the interim files were generated for
	 */
	public static ClusterChange beforeJoin(Advisor advisor, ClusterPlan planned, Installed interim,
			ClusterPlan wanted) {
		SiteChange asked = new SiteChange(planned, wanted);
		List<Message> refusals = Refusals.beforeJoin(asked);
		if (!refusals.isEmpty()) {
			return withoutWork(advisor, asked, refusals);
		}
		return compare(advisor, asked, interim, List.of(), KeptServer.of(wanted).orElseThrow().interim(), true);
	}

	/**
	 * Replaces "Nothing changes" while a change is pending, because its commands might
	 * have stopped halfway.
	 * @param records the folders to delete
	 */
	public static ClusterChange unconfirmed(ClusterChange nothing, ClusterPlan plan, String records) {
		List<Message> steps = new ArrayList<>(List.of(Message.of("by-hand.unconfirmed", records)));
		if (plan.shape().platform().installed()) {
			steps.add(Message.of("by-hand.unconfirmed-playbooks"));
		}
		return new ClusterChange(headline("unconfirmed", plan.inventory().cluster().value(), ""), nothing.inputs(),
				List.of(), "none", 0, List.of(), List.of(), nothing.verdicts(), List.of(), List.of(), steps, List.of(),
				"");
	}

	/**
	 * @param asked the clusters that the old and the new answers describe
	 * @param next the cluster that the hosts will run after this change
	 */
	private static ClusterChange compare(Advisor advisor, SiteChange asked, Installed running, List<Installed> attempts,
			ClusterPlan next, boolean sameFolder) {
		Bundle bundle = Components.bundle(next, Map.of());
		Installed files = Installed.of(next, bundle);
		SiteChange change = new SiteChange(running.plan(), next);
		SettingChanges settings = SettingChanges.between(running, files);
		List<Message> refusals = Refusals.of(change, settings);
		if (!refusals.isEmpty()) {
			return withoutWork(advisor, asked, refusals);
		}
		Set<String> changed = files.changedSince(running);
		Procedure procedure = new Procedure(change, settings, sameFolder);
		ManualChange manual = next.shape().platform().installed() ? null
				: new ManualChange(procedure, running, attempts, files);
		boolean asConfirmed = changed.stream().noneMatch((path) -> path.matches("(second/)?(hosts/.*|topology.json)"))
				&& (manual == null || !manual.goesBeyondFiles());
		if (asConfirmed && (manual == null || !manual.corrects())) {
			return withoutWork(advisor, asked, List.of());
		}
		List<ClusterChange.ChangedValue> inputs = inputs(advisor, asked);
		String name = running.plan().inventory().cluster().value();
		Message headline = asConfirmed ? headline("unconfirmed", name, "") : headline(procedure, inputs, name);
		ChangeImpact impact = new ChangeImpact(procedure, bundle, changed);
		if (manual != null) {
			return new ClusterChange(headline, inputs, settings.values(), manual.postgresql(), 0, List.of(),
					manual.clients(impact.clients()), verdicts(advisor, asked), warnings(advisor, asked), List.of(),
					withLimitNote(manual.byHand(asConfirmed), running, next), manual.commands(), manual.diff());
		}
		return new ClusterChange(headline, inputs, settings.values(), impact.postgresql(), impact.switchovers(),
				impact.actions(), impact.clients(), verdicts(advisor, asked), warnings(advisor, asked), List.of(),
				withLimitNote(procedure.byHand(), running, next), procedure.commands(), "");
	}

	/** Files from before 2027.1.4 had no limit, and their cluster doesn't get one. */
	private static List<Message> withLimitNote(List<Message> byHand, Installed running, ClusterPlan next) {
		if (running.mentionsTemporaryFiles()
				|| next.postgres().from(PostgresSettings.Layer.USER, TemporaryFiles.SETTING).isPresent()) {
			return byHand;
		}
		Message note = Message.of("change.temp-file-limit", TemporaryFiles.limit(next));
		return Stream.concat(byHand.stream(), Stream.of(note)).toList();
	}

	private static ClusterChange withoutWork(Advisor advisor, SiteChange asked, List<Message> refusals) {
		String name = asked.then().inventory().cluster().value();
		return new ClusterChange(headline(refusals.isEmpty() ? "nothing" : "refused", name, ""), inputs(advisor, asked),
				List.of(), "none", 0, List.of(), List.of(), refusals.isEmpty() ? verdicts(advisor, asked) : List.of(),
				List.of(), refusals, List.of(), List.of(), "");
	}

	private static List<ClusterChange.ChangedValue> inputs(Advisor advisor, SiteChange change) {
		return Stream
			.concat(Difference.between(answers(change.then()), answers(change.now())).stream(),
					Difference.between(inventory(change.then()), inventory(change.now())).stream())
			// The router ID follows the VIP, unless it is entered.
			.filter((one) -> !(one.what().equals("virtualRouterId")
					&& change.differs((plan) -> plan.inventory().find(InventoryFields.VIP).map(Vip::address))))
			.map((one) -> new ClusterChange.ChangedValue(one.what(), one.then(), one.now(), effect(one, change),
					FieldLabels.words(one, advisor.questionnaire()), sentence(one, change).orElse(null)))
			.toList();
	}

	private static Optional<Message> sentence(Difference one, SiteChange change) {
		if (one.what().equals(Built.DESIGN)) {
			return Optional.of(Message.of("change.design." + one.now()));
		}
		List<Host> kept = Stream.of(change.now(), change.then())
			.flatMap((plan) -> plan.hosts().stream())
			.filter((host) -> one.what().equals("hosts " + host.name()))
			.toList();
		if (kept.size() == 2 && kept.getFirst().address().equals(kept.getLast().address())) {
			return Optional.of(Message.of("change.host-roles", kept.getFirst().name().value(),
					programs(kept.getFirst()), programs(kept.getLast())));
		}
		boolean added = one.then().equals("-");
		return (added ? change.now() : change.then()).hosts()
			.stream()
			.filter((host) -> one.what().equals("hosts " + host.name()) && (added || one.now().equals("-")))
			.findFirst()
			.map((host) -> Message.of(added ? "change.add-host." + mainRole(host).id() : "change.remove-host",
					host.name().value(), host.address().value()));
	}

	private static String programs(Host host) {
		return Topology.ASSIGNED.stream()
			.filter(host::has)
			.map((role) -> role.programs().getFirst())
			.collect(Collectors.joining(" + "));
	}

	private static Role mainRole(Host host) {
		return Stream.of(Role.POSTGRESQL, Role.HAPROXY).filter(host::has).findFirst().orElse(Role.ETCD);
	}

	private static Message effect(Difference one, SiteChange change) {
		String[] path = one.what().split(" ");
		String field = path[(path.length > 2) ? 2 : 0];
		Questionnaire questionnaire = change.now().advice().answers().questionnaire();
		boolean onlyPrefix = field.matches("vip|standbyVip")
				&& one.then().split("/")[0].equals(one.now().split("/")[0]);
		if (onlyPrefix) {
			return Message.of("effect." + ChangeEffect.RELOAD.id());
		}
		boolean fixed = FieldEffect.of(questionnaire, field).filter(ChangeEffect.FIXED::equals).isPresent();
		if (!fixed && !change.now().shape().platform().installed()) {
			return Message.of("effect.manual");
		}
		if (path[0].equals(InventoryFields.POSTGRESQL_SETTINGS.id())) {
			return Message.of("effect.unknown");
		}
		// The question is only a limit, and a new site's VIP is no change of a VIP.
		if (one.what().equals("hosts")) {
			return Message.of("effect." + ChangeEffect.ADVICE.id());
		}
		if (path[0].startsWith("standby") && change.differs(Procedure.PAIRED::test)
				|| path[0].matches("backup.*|s3.*") && change.differs(Procedure.BACKED_UP::test)) {
			return Message.of("effect." + ChangeEffect.INSTALL.id());
		}
		return FieldEffect.words(questionnaire, field);
	}

	private static Map<String, String> answers(ClusterPlan plan) {
		Map<String, String> answers = new LinkedHashMap<>();
		plan.advice().answers().all().forEach((answer) -> answers.put(answer.question().id(), answer.option().id()));
		return answers;
	}

	private static Map<String, String> inventory(ClusterPlan plan) {
		Map<String, String> values = new LinkedHashMap<>();
		plan.record().forEach((field, value) -> {
			if (value instanceof Map<?, ?> own) {
				own.forEach((setting, text) -> values.put(field + " " + setting, String.valueOf(text)));
			}
			else if (!field.matches("hosts|size")) {
				values.put(field, (value instanceof List<?> list)
						? list.stream().map(String::valueOf).collect(Collectors.joining(", ")) : value.toString());
			}
		});
		for (Host host : plan.hosts()) {
			values.put("hosts " + host.name(), host.address() + " "
					+ Topology.ASSIGNED.stream().filter(host::has).map(Role::id).collect(Collectors.joining("+")));
			plan.inventory().host(host.name()).toMap().forEach((field, value) -> {
				if (!field.matches("name|address")) {
					values.put("hosts " + host.name() + " " + field, value.toString());
				}
			});
		}
		return values;
	}

	private static List<Message> warnings(Advisor advisor, SiteChange change) {
		List<String> known = advisor.evaluate(change.then())
			.risks()
			.stream()
			.map((risk) -> risk.message().english())
			.toList();
		return advisor.evaluate(change.now())
			.risks()
			.stream()
			.map(Finding::message)
			.filter((text) -> !known.contains(text.english()))
			.toList();
	}

	private static List<Message> verdicts(Advisor advisor, SiteChange change) {
		Map<String, Requirement.Status> before = new HashMap<>();
		advisor.evaluate(change.then()).requirements().forEach((one) -> before.put(one.question(), one.status()));
		return advisor.evaluate(change.now())
			.requirements()
			.stream()
			// The host limit only guides the first recommendation.
			.filter((one) -> !one.question().equals("hosts"))
			// A change states every answer, which turns a consequence into a miss.
			.filter((one) -> before.get(one.question()) != one.status()
					&& (one.met() || before.get(one.question()) != Requirement.Status.CONSEQUENCE))
			.map((one) -> Message.of("change.now-" + one.status().id(), Message.of("requirement." + one.question()),
					one.reason()))
			.toList();
	}

	/** Names the largest part of the change. */
	private static Message headline(Procedure procedure, List<ClusterChange.ChangedValue> inputs, String name) {
		SiteChange change = procedure.change();
		String added = SiteChange.names(change.sites().stream().flatMap((site) -> site.added().stream()).toList());
		String removed = SiteChange.names(change.sites().stream().flatMap((site) -> site.removed().stream()).toList());
		Map<String, Boolean> kinds = new LinkedHashMap<>();
		kinds.put("upgrade", procedure.upgrades());
		kinds.put("full", change.toFull());
		kinds.put("add", !added.isEmpty() && removed.isEmpty());
		kinds.put("remove", added.isEmpty() && !removed.isEmpty());
		kinds.put("hosts", change.sites().stream().anyMatch(SiteChange::reshapes));
		kinds.put("standby", change.gains(Procedure.PAIRED));
		kinds.put("backups", change.gains(Procedure.BACKED_UP));
		kinds.put("pooler", change.gains(Procedure.POOLED));
		kinds.put("quorum", change.gains((plan) -> plan.synchronous().quorum()));
		kinds.put("monitoring", change.gains(Procedure.MONITORED));
		kinds.put("files", inputs.isEmpty());
		return kinds.entrySet()
			.stream()
			.filter(Map.Entry::getValue)
			.findFirst()
			.map((kind) -> headline(kind.getKey(), name, added + removed))
			.orElseGet(() -> headline(
					(inputs.size() == 1 && inputs.get(0).name().startsWith(InventoryFields.POSTGRESQL_SETTINGS.id()))
							? "value" : "settings",
					name, inputs.get(0).name().replaceFirst(".* ", "")));
	}

	private static Message headline(String kind, String cluster, String what) {
		return Message.of("change.headline." + kind, cluster, what);
	}

}
