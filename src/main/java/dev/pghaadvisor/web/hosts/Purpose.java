package dev.pghaadvisor.web.hosts;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.pghaadvisor.plan.shape.Role;

/** What a text's {@link Word words} say about one host. */
record Purpose(Set<Word> words) {

	private static final Map<Word, Role> DECIDING = Map.of(Word.POSTGRESQL, Role.POSTGRESQL, Word.DATABASE,
			Role.POSTGRESQL, Word.ETCD, Role.ETCD, Word.WITNESS, Role.ETCD, Word.HAPROXY, Role.HAPROXY, Word.PROXY,
			Role.HAPROXY, Word.PGBACKREST, Role.PGBACKREST);

	static final Purpose UNCLEAR = of(Word.UNKNOWN);

	Purpose {
		words = Set.copyOf(words);
	}

	static Purpose of(Word... words) {
		return new Purpose(Set.of(words));
	}

	/**
	 * Reads the name of a host or a group. It names one thing, so "pg_lb" is a proxy, and
	 * its unknown words are the owner's own.
	 */
	static Purpose ofName(String name) {
		Purpose said = new Purpose(Word.in(name));
		if (said.has(Word.VIP) || said.has(Word.OTHER_SYSTEM) && !said.has(Word.POSTGRESQL)) {
			return of(said.has(Word.OTHER_SYSTEM) ? Word.OTHER_SYSTEM : Word.VIP);
		}
		Purpose job = said.only(Word.ETCD, Word.WITNESS, Word.HAPROXY, Word.PROXY, Word.PGBACKREST, Word.BACKUP);
		if (!job.words.isEmpty()) {
			// A host's groups don't describe each other, so each job becomes its program.
			Set<Word> programs = job.roles()
				.stream()
				.map((role) -> (job.has(Word.WITNESS) && role == Role.ETCD) ? Word.WITNESS : Word.valueOf(role.name()))
				.collect(Collectors.toSet());
			return (said.has(Word.POSTGRESQL, Word.NEGATION) || job.isUnclear()) ? UNCLEAR : new Purpose(programs);
		}
		if (said.has(Word.POSTGRESQL, Word.DATABASE)) {
			return said.only(Word.POSTGRESQL, Word.DATABASE);
		}
		Purpose other = said.only(Word.OTHER_JOB, Word.KEEPALIVED, Word.COMPANION);
		return (other.words.isEmpty() && said.has(Word.RANK, Word.REPLICA)) ? of(Word.DATABASE) : other;
	}

	boolean has(Word... any) {
		return Stream.of(any).anyMatch(this.words::contains);
	}

	Purpose only(Word... kept) {
		return new Purpose(Stream.of(kept).filter(this.words::contains).collect(Collectors.toSet()));
	}

	Purpose and(Purpose other) {
		return new Purpose(Stream.concat(this.words.stream(), other.words.stream()).collect(Collectors.toSet()));
	}

	/** Returns whether a word names a program or a job. */
	boolean decides() {
		return this.words.stream().anyMatch(DECIDING::containsKey);
	}

	boolean isDatabase() {
		return roles().contains(Role.POSTGRESQL);
	}

	Set<Role> roles() {
		Set<Role> roles = EnumSet.noneOf(Role.class);
		this.words.stream().filter(DECIDING::containsKey).map(DECIDING::get).forEach(roles::add);
		if (roles.contains(Role.POSTGRESQL)) {
			// A database host only has pgBackRest's client.
			roles.remove(Role.PGBACKREST);
		}
		if (!roles.isEmpty() || has(Word.KEEPALIVED, Word.COMPANION) || isUnrelated()) {
			return roles;
		}
		if (has(Word.BACKUP)) {
			return Set.of(Role.PGBACKREST);
		}
		return has(Word.RANK, Word.REPLICA) ? Set.of(Role.POSTGRESQL) : roles;
	}

	/** Other systems have masters, databases and proxies too. */
	boolean isUnrelated() {
		return has(Word.OTHER_SYSTEM) ? !has(Word.POSTGRESQL, Word.ETCD, Word.HAPROXY, Word.PGBACKREST)
				: has(Word.OTHER_JOB, Word.VIP) && !decides();
	}

	boolean isUnclear() {
		boolean database = has(Word.POSTGRESQL, Word.DATABASE);
		boolean conflict = has(Word.UNKNOWN, Word.NEGATION, Word.OTHER_SYSTEM, Word.OTHER_JOB, Word.VIP)
				// "PostgreSQL backup" can be a replica or a repository.
				|| database && has(Word.PROXY, Word.WITNESS, Word.BACKUP)
				// "Primary, etcd" can be a database host too.
				|| !database && (has(Word.ETCD, Word.WITNESS) && has(Word.RANK) || decides() && has(Word.REPLICA))
				|| has(Word.BACKUP) && (has(Word.ETCD, Word.WITNESS) || !decides() && has(Word.RANK, Word.REPLICA))
				|| roles().containsAll(Set.of(Role.HAPROXY, Role.PGBACKREST));
		return conflict && !isUnrelated();
	}

}
