package dev.pghaadvisor.review.config;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.pghaadvisor.review.paste.Passage;

/** What a file configures. If it can't be read, the checks of its topic can't tell. */
public enum ConfigTopic {

	HAPROXY("haproxy[\\w-]{0,20}[.](?:cfg|conf|tmpl)"), KEEPALIVED("keepalived[\\w-]{0,20}[.]conf"),
	VIP_MANAGER("vip-manager(?![.]service)"), PGBOUNCER("pgbouncer[\\w-]{0,20}[.]ini"),
	BACKUPS("(?:pgbackrest|barman)[\\w-]{0,20}[.]conf"), HBA("(?<!pgbouncer/)pg_hba[\\w-]{0,20}[.]conf"),
	ETCD("etcd[\\w-]{0,9}[.](?:conf|env)|default/etcd"), PATRONI("patroni(?:[-_]?\\d{0,3}|/config)[.]ya?ml"),

	/** Variables that might override Patroni's file. */
	VARIABLES("compose[\\w.-]{0,20}[.]ya?ml");

	private final Pattern name;

	ConfigTopic(String name) {
		this.name = Pattern.compile(name);
	}

	static Optional<ConfigTopic> of(Passage passage) {
		if (passage.code()
			.stream()
			.anyMatch((line) -> line.text().matches(".*(?<![${])PATRONI_(RESTAPI|POSTGRESQL|ETCD|NAME|SCOPE).*"))
				&& passage.kind() != Passage.Kind.YAML) {
			return Optional.of(VARIABLES);
		}
		return switch (passage.kind()) {
			case HAPROXY -> Optional.of(HAPROXY);
			case KEEPALIVED -> Optional.of(KEEPALIVED);
			case PGBOUNCER -> Optional.of(PGBOUNCER);
			case PGBACKREST -> Optional.of(BACKUPS);
			default -> Stream.of(values()).filter((topic) -> topic.name.matcher(passage.hint()).find()).findFirst();
		};
	}

}
