package dev.pghaadvisor.review.check;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.Address;
import dev.pghaadvisor.review.config.Entry;
import dev.pghaadvisor.review.config.IniFile;
import dev.pghaadvisor.review.config.Need;
import dev.pghaadvisor.review.config.PatroniFile;
import dev.pghaadvisor.review.config.Setup;
import dev.pghaadvisor.review.paste.Passage;
import dev.pghaadvisor.review.paste.Upload;

/** Checks that WAL and backups reach a place from which you can restore. */
final class BackupChecks {

	private static final String COMMAND = Level.PARAMETERS
		.write("archive_command: pgbackrest --stanza=<cluster> archive-push %p");

	private static final Pattern DOES_NOTHING = Pattern
		.compile("(?:(?:/usr)?/bin/)?(?:true|:|cd \\S+|exit 0);?|.*(?:[|][|]|;) ?(?:(?:/bin/)?true|exit 0)");

	private static final Pattern COPIES = Pattern.compile("(?:^|&& |; )(?:(?:/usr)?/bin/)?cp ");

	private static final Pattern KEEPS = Pattern
		.compile("! -[fe] |-[fe] \\S{1,300} (?:\\] )?[|][|]|cp -[a-z]{0,5}[ni]|no-clobber");

	private static final Pattern MOUNTED = Pattern.compile("/mnt/|/net/|nfs|nas\\b|share");

	static final Map<String, BiConsumer<Setup, Verdict>> ALL = Map.of("archive-unsafe", BackupChecks::archive,
			"archiver-failing", BackupChecks::archiver, "backup-missing", BackupChecks::missing,
			"backup-config-mismatch", BackupChecks::mismatch, "backup-on-member", BackupChecks::onMember);

	private BackupChecks() {
	}

	private static Entry mode(Setup setup, PatroniFile file) {
		return setup.postgresql(file, "parameters/archive_mode");
	}

	private static Entry command(Setup setup, PatroniFile file) {
		return setup.postgresql(file, "parameters/archive_command");
	}

	private static boolean archives(Setup setup, PatroniFile file) {
		return mode(setup, file).isOn() || mode(setup, file).word().equals("always");
	}

	private static List<PatroniFile> archiving(Setup setup, Verdict verdict) {
		List<PatroniFile> files = setup.filesOrNone()
			.stream()
			.filter((file) -> verdict.given(mode(setup, file).isSet() || setup.shared().whole(), Need.SHOW_CONFIG)
					&& archives(setup, file))
			.toList();
		return verdict.about(files);
	}

	private static void archive(Setup setup, Verdict verdict) {
		for (PatroniFile file : archiving(setup, verdict)) {
			Entry command = command(setup, file);
			if (setup.postgresql(file, "parameters/archive_library").isSet() || !verdict.given(
					command.isPresent() || (setup.shared().whole() && !setup.postgresql(file, "custom_conf").isSet()),
					Need.POSTGRESQL_CONF)) {
				continue;
			}
			if (command.word().isEmpty()) {
				verdict.because("cause.no-archive-command")
					.found(Severity.OUTAGE, command.or(mode(setup, file)).line(), COMMAND);
			}
			else if (DOES_NOTHING.matcher(command.word()).matches()
					|| (COPIES.matcher(command.word()).find() && !KEEPS.matcher(command.word()).find())) {
				verdict.because(DOES_NOTHING.matcher(command.word()).matches() ? "cause.archive-discards"
						: "cause.archive-overwrites")
					.found(command.line(), COMMAND);
			}
		}
	}

	private static void archiver(Setup setup, Verdict verdict) {
		if (!archiving(setup, verdict).isEmpty()) {
			List<Entry> states = setup.companions().state("archiver");
			verdict.given(states.stream().anyMatch((state) -> state.text().equals("working")), Need.STATE);
			states.stream()
				.filter((state) -> state.text().equals("failing"))
				.forEach((state) -> verdict.found(state.line(), "SELECT * FROM pg_stat_archiver;"));
		}
	}

	/** An archive alone restores nothing, so only a listed backup passes. */
	private static void missing(Setup setup, Verdict verdict) {
		if (setup.shared().isStandbyCluster()) {
			verdict.skip();
			return;
		}
		for (PatroniFile file : setup.filesOrNone()) {
			if (archives(setup, file)) {
				verdict.given(setup.companions().state("backups"), Need.BACKUP)
					.stream()
					.filter((count) -> count.number(1) == 0)
					.forEach((count) -> verdict.found(count.line(), "pgbackrest --stanza=<cluster> backup"));
			}
			// Barman can stream WAL through a slot.
			else if (verdict.given(
					setup.shared().at("slots").map().keySet().stream().noneMatch((slot) -> slot.contains("barman")),
					Need.BACKUP)
					&& (mode(setup, file).isOff() || (verdict.given(!mode(setup, file).isSet(), Need.POSTGRESQL_CONF)
							&& PostgresChecks.showsAll(setup, file, verdict)))) {
				verdict.found(
						mode(setup, file).or(setup.shared().at("postgresql/parameters"))
							.or(setup.shared().root())
							.line(),
						"patronictl edit-config -p archive_mode=on -p 'archive_command=pgbackrest --stanza=<cluster> archive-push %p'");
			}
		}
	}

	private static List<IniFile> repositories(Setup setup, Verdict verdict) {
		List<IniFile> files = setup.companions()
			.of(Passage.Kind.PGBACKREST)
			.stream()
			.filter((file) -> verdict.given(!file.fragment(), Need.PGBACKREST))
			.toList();
		if (verdict.about(files).isEmpty()) {
			verdict.given(setup.filesOrNone()
				.stream()
				.noneMatch((file) -> command(setup, file).word().contains("pgbackrest")), Need.PGBACKREST);
		}
		return files;
	}

	private static void mismatch(Setup setup, Verdict verdict) {
		List<IniFile> files = repositories(setup, verdict);
		List<Entry> paths = files.stream()
			.flatMap((file) -> file.all("(pg|db)\\d*-path").stream())
			.limit(Upload.MAX_PARTS)
			.toList();
		if (files.isEmpty() || !verdict.given(!paths.isEmpty(), Need.PGBACKREST)) {
			return;
		}
		verdict.follow(
				"# For each member, with its own number:\npg1-host=<the member's own address>\npg1-port=<PostgreSQL's port>\npg1-path=<Patroni's data_dir>");
		Set<String> folders = new HashSet<>();
		for (PatroniFile member : verdict.given(setup.patroni(), Need.PATRONI)) {
			folders.add(folder(member.at("postgresql/data_dir")));
			String stanza = setup.stanza(member);
			if (!stanza.isEmpty() && files.stream().noneMatch((file) -> file.root().map().containsKey(stanza))) {
				verdict.found(command(setup, member).line(), "--stanza=<a section of pgbackrest.conf>");
			}
		}
		if (!folders.isEmpty()
				&& verdict.given(
						Stream.concat(folders.stream(), paths.stream().map(Entry::text))
							.allMatch((path) -> path.startsWith("/") && !Address.isPlaceholder(path)),
						Need.WHOLE_PATRONI)
				&& paths.stream().noneMatch((path) -> folders.contains(folder(path)))) {
			verdict.found(paths.get(0).line(), "pg1-path=<Patroni's data_dir>");
		}
	}

	private static String folder(Entry path) {
		return path.text().replaceFirst("/$", "");
	}

	private static void onMember(Setup setup, Verdict verdict) {
		Set<String> members = setup.databaseHosts();
		// Containers usually share the repository as a volume.
		boolean containers = !setup.containers().isEmpty();
		for (IniFile file : repositories(setup, verdict)) {
			List<Entry> hosts = file.all("repo\\d*-host");
			Entry place = Stream.concat(hosts.stream(), file.all("repo\\d*-path").stream())
				.findFirst()
				.orElse(file.root());
			// A repository host's own file names the database hosts.
			boolean elsewhere = hosts.stream().anyMatch((host) -> !members.contains(host.word()))
					|| !file.all("(pg|db)1?-host").isEmpty()
					|| file.all("repo\\d*-type").stream().anyMatch((type) -> !type.word().equals("posix"));
			if (!elsewhere && verdict.given(!containers && !MOUNTED.matcher(place.word()).find(), Need.MOUNT)) {
				verdict.found(place.line(), "repo1-host=<a host outside the cluster>");
			}
		}
		for (PatroniFile file : setup.filesOrNone()) {
			Entry command = command(setup, file);
			if (archives(setup, file) && COPIES.matcher(command.word()).find()
					&& verdict.given(!containers && !MOUNTED.matcher(command.word()).find(), Need.MOUNT)) {
				verdict.found(command.line(), COMMAND);
			}
		}
	}

}
