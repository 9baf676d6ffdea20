package dev.pghaadvisor.review.config;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;

/** A statement in keepalived.conf, with the statements in its braces. */
public record Block(Directive directive, List<Block> children) {

	private static final Block ABSENT = new Block(Directive.ABSENT, List.of());

	/**
	 * Reads a file. Braces can be on any line. One without a partner becomes a statement
	 * at the top.
	 */
	static Block parse(Passage passage) {
		Block root = new Block(new Directive(passage.first(), List.of("")), new ArrayList<>());
		Deque<Block> open = new ArrayDeque<>(List.of(root));
		for (Line line : passage.statements()) {
			List<String> statement = new ArrayList<>();
			for (String word : Directive.of(line, "#!").words()) {
				boolean opens = word.endsWith("{");
				if (!word.equals("}") && !word.equals("{")) {
					statement.add(opens ? word.substring(0, word.length() - 1) : word);
				}
				if (opens || word.equals("}")) {
					add(statement, line, open, root);
					List<Block> siblings = open.element().children;
					if (opens && !siblings.isEmpty()) {
						open.push(siblings.get(siblings.size() - 1));
					}
					else if (!opens && open.size() > 1) {
						open.pop();
					}
					else if (!passage.fragment()) {
						root.unpaired(line);
					}
				}
			}
			add(statement, line, open, root);
		}
		if (open.size() > 1 && !passage.fragment()) {
			root.unpaired(open.element().directive.line());
		}
		return root;
	}

	private void unpaired(Line line) {
		this.children.add(new Block(new Directive(line, List.of("{")), new ArrayList<>()));
	}

	private static void add(List<String> words, Line line, Deque<Block> open, Block root) {
		if (words.isEmpty()) {
			return;
		}
		if (Set.of("vrrp_instance", "vrrp_script").contains(words.get(0))) {
			if (open.size() > 1) {
				root.unpaired(open.element().directive.line());
			}
			open.clear();
			open.push(root);
		}
		open.element().children.add(new Block(new Directive(line, List.copyOf(words)), new ArrayList<>()));
		words.clear();
	}

	public List<Block> all(String keyword) {
		return this.children.stream().filter((child) -> child.directive.word(0).equals(keyword)).toList();
	}

	public Block block(String keyword) {
		List<Block> all = all(keyword);
		return all.isEmpty() ? ABSENT : all.get(all.size() - 1);
	}

	public Directive get(String keyword) {
		return block(keyword).directive;
	}

	public boolean has(String keyword) {
		return get(keyword).isPresent();
	}

	public String name() {
		return this.directive.word(1);
	}

	/** The first word of each statement in a list, such as {@code unicast_peer}. */
	public List<String> items(String keyword) {
		return block(keyword).children.stream().map((item) -> item.directive.word(0)).toList();
	}

	@Override
	public String toString() {
		return this.directive.toString();
	}

}
