package dev.pghaadvisor.review.syntax;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import dev.pghaadvisor.review.config.Block;
import dev.pghaadvisor.review.config.Directive;
import dev.pghaadvisor.review.config.VrrpInstance;

/** Judges an instance, the scripts that it tracks, and its file's global settings. */
public final class KeepalivedSyntax {

	private static final Grammar GRAMMAR = new Grammar("keepalived");

	private static final int MOST = 16;

	private KeepalivedSyntax() {
	}

	public static List<Flaw> flaws(VrrpInstance instance) {
		Block own = instance.block();
		Block root = instance.globals().root();
		Set<String> tracked = new HashSet<>(own.items("track_script"));
		tracked.addAll(own.items("track_process"));
		List<Flaw> flaws = new ArrayList<>();
		if (root.children().size() > Grammar.LONGEST) {
			return List.of(Flaw.unknown(root.children().get(Grammar.LONGEST).directive().line().keyOnly()));
		}
		if (root.has(Block.UNPAIRED)) {
			return List.of(GRAMMAR.quoted(new Flaw(root.get(Block.UNPAIRED).line(), "brace", true)));
		}
		for (Block block : root.children()) {
			judge("top", block,
					block == own || tracked.contains(block.name()) || block.directive().word(0).equals("global_defs"),
					flaws);
		}
		if (!instance.fragment()) {
			instance.undefined()
				.forEach((line) -> flaws.add(new Flaw(line, root.has("include") ? "" : "no-section", false)));
			if (!own.has("virtual_router_id") || own.items("virtual_ipaddress").isEmpty()
					|| !(own.has("interface") || own.has("unicast_peer"))) {
				flaws.add(new Flaw(own.directive().line(), "vrrp-incomplete", false));
			}
			if (own.get("interface").word(1).equals("$interface")
					&& own.children().stream().noneMatch((one) -> one.directive().word(0).startsWith("$interface="))) {
				flaws.add(Flaw.unknown(own.get("interface").line()));
			}
			// VRRP 2 only has whole seconds.
			if (instance.version() == 2 && instance.advertInterval() % 1 != 0) {
				flaws.add(Flaw.unknown(own.get("advert_int").line()));
			}
		}
		return flaws.stream().limit(MOST).map(GRAMMAR::quoted).toList();
	}

	private static void judge(String section, Block block, boolean onPath, List<Flaw> flaws) {
		Directive statement = block.directive();
		Optional<Flaw> flaw = GRAMMAR.judge(section, String.join(" ", statement.words()), statement.line());
		flaw.ifPresent(flaws::add);
		if (flaw.isPresent() || !onPath) {
			return;
		}
		if (statement.hasOpenQuote("#|\\s!")) {
			flaws.add(new Flaw(statement.line(), "quote", false));
		}
		if (!section.startsWith("track_") && !GRAMMAR.rules(statement.word(0)).isEmpty()) {
			block.children().forEach((child) -> judge(statement.word(0), child, true, flaws));
		}
		if (statement.word(0).equals("vrrp_script") && !block.has("script")) {
			flaws.add(new Flaw(statement.line(), "no-script", false));
		}
	}

}
