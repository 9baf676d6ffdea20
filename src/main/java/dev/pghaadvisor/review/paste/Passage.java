package dev.pghaadvisor.review.paste;

import java.util.List;

/**
 * The lines of one config file, as found in an upload.
 *
 * @param hint the file's name, or the command or sentence before it
 * @param fragment whether lines were left out, so that an absent setting proves nothing
 */
public record Passage(Kind kind, String hint, List<Line> lines, boolean fragment) {

	public Passage {
		lines = List.copyOf(lines);
	}

	public enum Kind {

		YAML, HAPROXY, KEEPALIVED, PGBOUNCER, VARIABLES, UNIT, MEMBERS, ETCD_MEMBERS, SCRIPT, DIFF, COMPOSE, HBA,
		POSTGRESQL, PGBACKREST, STATE, UNSUPPORTED, UNKNOWN

	}

	public Line first() {
		return this.lines.stream().filter((line) -> Markup.isCode(line.text())).findFirst().orElse(this.lines.get(0));
	}

	public boolean has(Line line) {
		Line start = this.lines.get(0);
		return start.file().equals(line.file()) && start.number() <= line.number()
				&& line.number() <= this.lines.getLast().number();
	}

	public boolean isEnvironment() {
		return this.kind == Kind.VARIABLES || this.kind == Kind.UNIT;
	}

	public boolean isPatronisEnvironment() {
		return isEnvironment() && (this.hint.contains("patroni") || code().stream()
			.anyMatch((line) -> line.text().contains("PATRONI_")
					|| line.text().matches("ExecStart=\\S*(python\\S* \\S*)?patroni .*")));
	}

	public boolean isPatronisYaml() {
		return this.lines.stream()
			.anyMatch((line) -> line.text().matches("(scope|restapi|bootstrap|postgresql|ttl|loop_wait|etcd3?):.*"));
	}

	/** The lines that are neither blank nor comments. */
	public List<Line> code() {
		return this.lines.stream().filter((line) -> Markup.isCode(line.text())).toList();
	}

	/** The code without the sentences and borders that follow a file in a paste. */
	public List<Line> statements() {
		return first().isFromFile() ? code()
				: code().stream().filter((line) -> !Recogniser.isBetweenFiles(line.text())).toList();
	}

	/** The files in the YAML block that starts after a line. */
	public List<Passage> nestedUnder(Line key) {
		int depth = Markup.indentation(key.text());
		return Recogniser.passages(Markup.dedented(this.lines.stream()
			.dropWhile((line) -> line.number() <= key.number())
			.takeWhile((line) -> line.text().isEmpty() || Markup.indentation(line.text()) > depth)
			.toList()), "patroni.yml");
	}

	@Override
	public String toString() {
		return this.kind + " at " + first();
	}

}
