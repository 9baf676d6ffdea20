package dev.pghaadvisor.review.paste;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cuts an upload at its fences, prompts and captions. */
public final class Paste {

	private static final int LONGEST_CAPTION = 400;

	private static final String COMMANDS = "(?:sudo |cat |less |more |tail |vim? |nano |curl |patronictl|etcdctl|docker |kubectl )";

	private static final Pattern FENCE = Pattern
		.compile("\\s{0,8}(?:`{3,9}|~{3,9})[\\w -]{0,20}|</?(?:pre|code|details)>");

	private static final Pattern PROMPT = Pattern.compile(
			"(?:\\(\\S+\\) )?(?:\\[[\\w.-]+@[^\\]]+\\]|[\\w.-]+@[\\w.-]+(?::[^$#]*| \\S+ )|-?bash-[\\d.]+|PS \\S+) ?[$#%>](?: .*)?"
					+ "|[$%] .*|(?:# ?)?" + COMMANDS + ".*|==> .* <==");

	/** A file's name on a line of its own, perhaps as a comment or a heading. */
	private static final Pattern FILE_NAME = Pattern
		.compile("[#=\\- `]{0,12}[\\w./~-]{1,200}[.](?:ya?ml|cfg|conf|ini|sh|env|service|txt|json)[`:=\\- ]{0,12}");

	private static final Pattern HEREDOC = Pattern.compile("<<-? ?['\"]?([A-Za-z_]{2,20})");

	private static final Pattern ECHO = Pattern.compile("(?:\\$ )?(?:sudo )?echo \"(?=[^\"]*$)");

	private final List<Passage> passages = new ArrayList<>();

	private final Upload upload;

	private List<Line> block = new ArrayList<>();

	private String hint;

	/** The end of the current here-document. */
	private String terminator = "";

	private boolean inScript;

	private Paste(Upload upload) {
		this.upload = upload;
		this.hint = upload.name();
	}

	public static List<Passage> split(Upload upload) {
		Paste paste = new Paste(upload);
		paste.inScript = upload.name().endsWith(".sh");
		Markup.lines(upload).forEach(paste::read);
		paste.cut("");
		return paste.passages;
	}

	private void read(Line line) {
		String text = line.text();
		if (text.isEmpty() || text.length() > LONGEST_CAPTION) {
			this.block.add(line);
		}
		else if (!this.terminator.isEmpty()
				&& (text.strip().equals(this.terminator) || (this.terminator.equals("\"") && text.startsWith("\"")))) {
			this.terminator = "";
			cut("");
		}
		else if (FENCE.matcher(text).matches()) {
			cut(caption());
		}
		else if (isPrompt(text)) {
			Matcher heredoc = HEREDOC.matcher(text);
			this.terminator = heredoc.find() ? heredoc.group(1) : "";
			cut(text);
		}
		else if (!this.inScript && ECHO.matcher(text).lookingAt()) {
			cut("");
			this.terminator = "\"";
			this.block.add(line.with(text.substring(text.indexOf('"') + 1)));
		}
		else if (FILE_NAME.matcher(text).matches() && isCaption(text)) {
			cut(text);
		}
		else {
			this.inScript |= text.startsWith("#!");
			this.block.add(line);
		}
	}

	/** In a script, only a prompt with a user or a host ends the file. */
	private boolean isPrompt(String text) {
		if (text.startsWith("curl ")
				|| (text.startsWith("#") && !text.matches("# ?(?:sudo )?(?:cat |patronictl|etcdctl).*"))) {
			return text.matches("curl .*:\\d+/config\\b.*");
		}
		return PROMPT.matcher(text).matches() && (!this.inScript || text.matches("(?:\\[?[\\w.-]+@|\\$ |==> ).*"));
	}

	/** Sample files mention other files in comments, such as "# pg_hba.conf". */
	private boolean isCaption(String text) {
		return text.startsWith("#")
				? text.matches("(?i).*(patroni|haproxy|keepalived|etcd|pgbouncer[.]ini|[.]sh).*")
						&& !text.matches(".*\\.service.*") && !this.inScript
				: !text.startsWith(" ") && !text.startsWith("- ") && !this.inScript;
	}

	/** The sentence before a fence names what follows. */
	private String caption() {
		for (int place = this.block.size() - 1; place >= 0; place--) {
			if (!this.block.get(place).text().isBlank()) {
				return this.block.get(place).text();
			}
		}
		return this.hint;
	}

	private void cut(String next) {
		this.passages.addAll(Recogniser.passages(Markup.dedented(this.block), this.hint));
		this.block = new ArrayList<>();
		this.hint = next.isEmpty() ? this.upload.name() : next;
		this.inScript = false;
	}

}
