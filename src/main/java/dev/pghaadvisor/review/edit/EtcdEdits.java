package dev.pghaadvisor.review.edit;

import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Stream;

import dev.pghaadvisor.review.config.EtcdFile;
import dev.pghaadvisor.review.paste.Line;

/**
 * Sets one of etcd's options in the style of its neighbours: YAML, variables or flags.
 */
public final class EtcdEdits {

	private EtcdEdits() {
	}

	public static Change set(EtcdFile file, String flag, String value) {
		if (file.at(flag).isPresent()) {
			return Change.of(Edit.value(file.at(flag).line(), flag, value));
		}
		// The last flag of a command has no backslash, so it's no model.
		return Stream.of("listen-client-urls", "advertise-client-urls")
			.filter((name) -> file.at(name).isSet())
			.min(Comparator.comparing((name) -> file.at(name).line().number()))
			.map((name) -> {
				Line model = file.at(name).line();
				String key = model.text().contains("ETCD_" + variable(name)) ? variable(flag) : flag;
				return Change.of(new Edit(model.file(), model.number(), Edit.Position.BEFORE, model.number(),
						"(?i)^([\\s>\"'-]*+(?:export |Environment=\"?)?(?:ETCD_)?)" + name.replace("-", "[-_]")
								+ "(\\s*+[:=]?\\s*+[\"']?)[^\\s\"'\\\\]++([\"']?,?(?:\\s*+\\\\)?)\\s*+(?:#.*)?$",
						"$1" + key + "$2" + value + "$3"));
			})
			.orElse(Change.NONE);
	}

	private static String variable(String flag) {
		return flag.toUpperCase(Locale.ROOT).replace('-', '_');
	}

}
