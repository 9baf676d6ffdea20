package dev.pghaadvisor.advice;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.forecast.Assessment;
import dev.pghaadvisor.plan.ClusterPlan;
import dev.pghaadvisor.plan.Host;
import dev.pghaadvisor.plan.OtherSite;
import dev.pghaadvisor.plan.shape.Role;
import dev.pghaadvisor.rules.Design;
import dev.pghaadvisor.text.Messages;

/**
 * A recommendation's key figures, shown next to the questions.
 *
 * @param title the design and its size in two or three words
 * @param hosts the number of hosts, or 0 if the advice is blocked
 * @param groups hosts grouped by roles, in the plan's order
 * @param programs programs with their counts, in the order of {@link Role}
 * @param entry the entry point, or empty if the advice is blocked
 * @param outage the longest write outage after the leader's host fails, or empty if the
 * advice is blocked
 */
public record Summary(String title, int hosts, List<Group> groups, List<Program> programs, String entry,
		String outage) {

	public Summary {
		groups = List.copyOf(groups);
		programs = List.copyOf(programs);
	}

	/** Hosts with the same roles. */
	public record Group(int hosts, List<String> programs) {

	}

	/** A program and its number of instances. */
	public record Program(String name, int count) {

	}

	static Summary of(Evaluation evaluation) {
		Assessment cluster = evaluation.assessment();
		Design design = evaluation.advice().design();
		if (cluster == null || design == null) {
			return new Summary("No design fits", 0, List.of(), List.of(), "", "");
		}
		ClusterPlan plan = cluster.plan();
		int second = OtherSite.of(plan).map((other) -> other.shape().nodes().hosts()).orElse(0);
		return new Summary(
				(second > 0 && !plan.shape().single()) ? Messages.text("title." + design.id(), machines(plan).count())
						: title(plan, design) + (plan.shape().extraBackupHost() ? " + 1 for backups" : ""),
				plan.hosts().size() + second, groups(plan), programs(plan), plan.shape().entry().title(),
				cluster.outage().unbounded() ? "until someone fixes it" : cluster.outage().seconds() + "\u00a0s");
	}

	/** Total number of program instances on all hosts. */
	public int parts() {
		return this.programs.stream().mapToInt(Program::count).sum();
	}

	private static String title(ClusterPlan plan, Design design) {
		if (plan.shape().single()) {
			return plan.hasStandbyServer() ? "Two servers" : "One server";
		}
		int hosts = plan.hosts().size();
		return ((design == Design.FULL) ? "Full, " : "Simple, ")
				+ (plan.shape().nodes().hasWitness() ? hosts - 1 + " hosts and a witness" : hosts + " hosts");
	}

	private static Stream<Host> machines(ClusterPlan plan) {
		return Stream.concat(plan.allHosts().stream(),
				OtherSite.of(plan).stream().flatMap((other) -> other.machines().stream()));
	}

	private static List<Group> groups(ClusterPlan plan) {
		Map<Set<Role>, Long> counted = machines(plan)
			.collect(Collectors.groupingBy(Host::roles, LinkedHashMap::new, Collectors.counting()));
		return counted.entrySet()
			.stream()
			.map((entry) -> new Group(entry.getValue().intValue(),
					entry.getKey().stream().flatMap((role) -> role.programs().stream()).toList()))
			.toList();
	}

	private static List<Program> programs(ClusterPlan plan) {
		List<Program> programs = new ArrayList<>();
		for (Role role : Role.values()) {
			int count = (int) machines(plan).filter((host) -> host.has(role)).count();
			if (count > 0) {
				role.programs().forEach((name) -> programs.add(new Program(name, count)));
			}
		}
		return programs;
	}

}
