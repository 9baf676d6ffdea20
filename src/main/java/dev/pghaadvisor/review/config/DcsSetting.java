package dev.pghaadvisor.review.config;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

import dev.pghaadvisor.review.paste.Line;

/**
 * A new value for a shared setting.
 *
 * @param cluster the first line of the cluster's shared settings
 * @param scope the cluster's name, if the command needs it
 * @param inFile whether an edit of bootstrap.dcs shows the new value to the review
 */
public record DcsSetting(Line cluster, String scope, String path, String value, boolean inFile) {

	/** One command for each cluster, because the timers must change together. */
	public static List<String> commands(Collection<DcsSetting> settings) {
		return settings.stream()
			.collect(Collectors.groupingBy(DcsSetting::cluster, LinkedHashMap::new, Collectors.toList()))
			.values()
			.stream()
			.map((own) -> ("patronictl edit-config " + own.get(0).scope).strip() + own.stream()
				.map((one) -> " -s " + one.path.replace('/', '.') + "=" + one.value)
				.collect(Collectors.joining()))
			.toList();
	}

}
