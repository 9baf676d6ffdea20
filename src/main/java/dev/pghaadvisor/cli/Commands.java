package dev.pghaadvisor.cli;

import java.io.PrintWriter;
import java.util.List;

import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.report.GeneratorVersion;
import dev.pghaadvisor.review.paste.UnreadableInputException;
import dev.pghaadvisor.text.Release;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;
import tools.jackson.databind.json.JsonMapper;

/** The command line. */
@Command(name = "java -jar pg-ha-advisor.jar", mixinStandardHelpOptions = true, scope = ScopeType.INHERIT,
		versionProvider = Commands.Version.class,
		subcommands = { InitCommand.class, AdviseCommand.class, BundleCommand.class, DiffCommand.class,
				ReviewCommand.class },
		description = { "Recommends a high-availability design for PostgreSQL, and generates its files.",
				"Without a command, starts the web application. It takes options such as --server.port=9000." },
		exitCodeListHeading = "%nExit codes:%n",
		exitCodeList = { "0:Success",
				"1:The files weren't written, the change is impossible, or the review has findings",
				"2:The input or the command is invalid" })
public final class Commands {

	private static final List<String> OWN_OPTIONS = List.of("-h", "--help", "-V", "--version");

	private Commands() {
	}

	/**
	 * Returns whether the arguments are for a command. The web application only takes
	 * options.
	 */
	public static boolean requested(String... args) {
		return args.length > 0 && (!args[0].startsWith("-") || OWN_OPTIONS.contains(args[0]));
	}

	/** Runs a command and returns its exit code. */
	public static int run(PrintWriter out, PrintWriter err, String... args) {
		try {
			return new CommandLine(new Commands()).setOut(out)
				.setErr(err)
				.setExpandAtFiles(false)
				.setCaseInsensitiveEnumValuesAllowed(true)
				.setExecutionExceptionHandler((ex, command, parsed) -> {
					Refusal refusal = switch (ex) {
						case Refusal own -> own;
						case ScriptZip.RefusedException _ -> Refusal.notWritten(String.valueOf(ex.getMessage()));
						case UnreadableInputException _ -> Refusal.badInput(String.valueOf(ex.getMessage()));
						default -> throw ex;
					};
					err.println(refusal.getMessage());
					return refusal.exitCode();
				})
				.execute(args);
		}
		finally {
			out.flush();
			err.flush();
		}
	}

	/** What a command prints for {@code --format json}. */
	static String json(Object document) {
		return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(document);
	}

	static final class Version implements CommandLine.IVersionProvider {

		@Override
		public String[] getVersion() {
			return new String[] { "PG HA Advisor " + GeneratorVersion.current(), "Release " + Release.NAME };
		}

	}

}
