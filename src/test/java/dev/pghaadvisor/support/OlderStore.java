package dev.pghaadvisor.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Leaves a store as a crash of release 2027.1.1 would. */
public final class OlderStore {

	private static final String VERSION = "2.5.252";

	private static final String JAR = "h2-" + VERSION + ".jar";

	/** The delay keeps H2's background writer from racing with the crash. */
	private static final String URL = "jdbc:h2:./data/advisor;IFEXISTS=TRUE;WRITE_DELAY=600000";

	private static final String CRASH = """
			set autocommit off;
			insert into artifact select 'unfinished' || x, repeat('z', 300) from system_range(1, 200);
			checkpoint sync;
			shutdown immediately;
			""";

	private OlderStore() {
	}

	/** Crashes on the folder's data/advisor, and leaves the older H2's jar beside it. */
	public static void crashIn(Path folder) throws IOException {
		Path downloads = Cache.ofThisUser()
			.folder("h2-" + VERSION,
					(target) -> Command
						.of("mvn", "-B", "-q", "dependency:copy", "-Dartifact=com.h2database:h2:" + VERSION,
								"-DoutputDirectory=" + target)
						.within(600)
						.run()
						.orThrow());
		Files.copy(downloads.resolve(JAR), folder.resolve(JAR));
		Command.of("java", "-cp", JAR, "org.h2.tools.Shell", "-url", URL, "-user", "sa", "-password", "", "-sql", CRASH)
			.in(folder)
			.run()
			.orThrow();
	}

	/** Returns the block of commands in docs/upgrade.md that begins with these words. */
	public static String documented(String beginning) throws IOException {
		return Pattern.compile("(?s)```sh\n(" + Pattern.quote(beginning) + ".*?)```")
			.matcher(Files.readString(Path.of("docs/upgrade.md")))
			.results()
			.findFirst()
			.orElseThrow()
			.group(1);
	}

}
