package dev.pghaadvisor.review.config;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Line;
import dev.pghaadvisor.review.paste.Passage;

/** A statement in keepalived.conf, with the statements in its braces. */
public record Block(Directive directive, List<Block> children) {

	public static final String UNPAIRED = "{";

	private static final Set<String> SECTIONS = Set.of("global_defs", "vrrp_instance", "vrrp_script");

	/** These blocks hold no other block. */
	private static final String LISTS = "virtual_ipaddress\\w*|unicast_peer|track_\\w+|authentication|notification_email";

	private static final Block ABSENT = new Block(Directive.ABSENT, List.of());

	/**
	 * Reads a file. Braces can be on any line. If one lacks its partner, the likeliest
	 * line becomes the first statement, with the word {@link #UNPAIRED}.
	 */
	static Block parse(Passage passage) {
		Block root = new Block(new Directive(passage.first(), List.of("")), new ArrayList<>());
		Deque<Block> open = new ArrayDeque<>(List.of(root));
		Line suspect = Line.NONE;
		Line unpaired = Line.NONE;
		for (Line line : passage.statements()) {
			List<String> statement = new ArrayList<>();
			for (String word : Directive.of(line, "#!").words()) {
				boolean opens = word.endsWith("{");
				if (statement.isEmpty() && SECTIONS.contains(word) && open.size() > 1) {
					unpaired = unpaired.or(suspect).or(open.element().directive.line());
					open = new ArrayDeque<>(List.of(root));
				}
				if (!word.equals("}") && !word.equals("{")) {
					statement.add(opens ? word.substring(0, word.length() - 1) : word);
				}
				if (opens || word.equals("}")) {
					open.element().add(statement, line);
					suspect = (unpaired.or(suspect) == Line.NONE) ? open.element().misplaced(opens, line) : suspect;
					List<Block> siblings = open.element().children;
					if (opens && !siblings.isEmpty()) {
						open.push(siblings.getLast());
					}
					else if (!opens && open.size() > 1) {
						open.pop();
					}
					else {
						unpaired = unpaired.or(suspect).or(line);
					}
				}
			}
			open.element().add(statement, line);
		}
		unpaired = (open.size() > 1) ? unpaired.or(suspect).or(open.element().directive.line()) : unpaired;
		if (unpaired != Line.NONE && !passage.fragment()) {
			root.children.add(0, new Block(new Directive(unpaired, List.of(UNPAIRED)), List.of()));
		}
		return root;
	}

	/** The line that is probably wrong if this block can't have such a brace. */
	private Line misplaced(boolean opens, Line brace) {
		Line own = this.directive.line();
		if (opens) {
			return this.directive.word(0).matches(LISTS) ? own : Line.NONE;
		}
		int depth = brace.text().strip().startsWith("}")
				? brace.text().indexOf('}') - own.text().indexOf(this.directive.word(0)) : 0;
		return this.children.stream()
			.filter((child) -> child.children.isEmpty() && !child.directive.line().text().contains("{"))
			.map(Block::directive)
			.filter((unopened) -> unopened.word(0).matches(LISTS) || SECTIONS.contains(unopened.word(0)))
			.map(Directive::line)
			.findFirst()
			.orElse((depth < 0) ? own : Line.NONE)
			.or((depth > 0) ? brace : Line.NONE);
	}

	private void add(List<String> words, Line line) {
		if (!words.isEmpty()) {
			this.children.add(new Block(new Directive(line, List.copyOf(words)), new ArrayList<>()));
			words.clear();
		}
	}

	public List<Block> all(String keyword) {
		return this.children.stream().filter((child) -> child.directive.word(0).equals(keyword)).toList();
	}

	public Block block(String keyword) {
		List<Block> all = all(keyword);
		return all.isEmpty() ? ABSENT : all.getLast();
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

	/** The statements in a list, such as {@code unicast_peer}. */
	public Stream<Directive> list(String keyword) {
		return block(keyword).children.stream().map(Block::directive);
	}

	/** The first word of each statement in a list. */
	public List<String> items(String keyword) {
		return list(keyword).map((item) -> item.word(0)).toList();
	}

}
