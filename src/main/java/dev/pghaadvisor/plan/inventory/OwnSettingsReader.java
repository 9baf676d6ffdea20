package dev.pghaadvisor.plan.inventory;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.pghaadvisor.plan.settings.KnownSetting;
import dev.pghaadvisor.questionnaire.Shown;
import dev.pghaadvisor.text.InvalidInputException;
import dev.pghaadvisor.text.Message;
import dev.pghaadvisor.yaml.Nearest;
import dev.pghaadvisor.yaml.PlainText;

/**
 * Reads PostgreSQL settings from a map or from lines of postgresql.conf, and refuses
 * those that can't work.
 */
final class OwnSettingsReader {

	static final FieldType<List<OwnSetting>> TYPE = FieldType
		.dependent(Map.of("type", "object", "additionalProperties", Map.of("type", "string")), (settings) -> {
			Map<String, String> map = new LinkedHashMap<>();
			settings.forEach((setting) -> map.put(setting.name(), setting.value()));
			return map;
		});

	private static final int MOST = 100;

	private static final int LONGEST = 500;

	private static final Message VALID = Message.of("valid.setting");

	private static final Message WITHOUT = Message.of("valid.without-setting");

	/** Also matches YAML's colon and SQL's ALTER SYSTEM. */
	private static final Pattern LINE = Pattern
		.compile("(?i)(?:(?:alter system )?set +)?([^ =:]+) *(?:[=:]| to | ) *(.*)");

	private static final Pattern QUOTED = Pattern
		.compile("(?:'((?:[^'\\\\]++|''|\\\\.)*+)'|\"([^\"]*)\") *;? *(?:#.*)?");

	/** A setting of an extension, which only that extension can check. */
	private static final Pattern CUSTOM = Pattern.compile("[a-z_][a-z0-9_]{0,62}([.][a-z_][a-z0-9_]{0,62}){1,2}");

	private static final Set<String> OURS = Set.of("unix_socket_directories", "unix_socket_permissions", "ssl",
			"ssl_cert_file", "ssl_key_file", "password_encryption", "wal_log_hints", "full_page_writes",
			"wal_sender_timeout", "wal_receiver_timeout");

	private final InventoryReader reader;

	private final Set<String> seen = new HashSet<>();

	private OwnSettingsReader(InventoryReader reader) {
		this.reader = reader;
	}

	static List<OwnSetting> read(InventoryReader reader, InventoryField<List<OwnSetting>> field) {
		OwnSettingsReader settings = new OwnSettingsReader(reader);
		return (reader.given(field) instanceof Map<?, ?> map) ? settings.entries(field.id(), map)
				: FieldLines.read(reader, field, MOST, VALID, settings::line);
	}

	private List<OwnSetting> entries(String field, Map<?, ?> map) {
		if (map.size() > MOST) {
			this.reader.errors().add(field, Message.of("invalid.too-long"), Message.of("valid.settings", MOST));
			return List.of();
		}
		List<OwnSetting> settings = new ArrayList<>();
		map.forEach((key, value) -> {
			String name = String.valueOf(key);
			try {
				if (value == null || value instanceof Map || value instanceof List) {
					throw new FieldLines.Refusal(Message.of("input.not-text", Shown.kind(value)),
							Message.of("valid.single-value"));
				}
				settings.add(setting(name, (value instanceof Double number && Double.isFinite(number))
						? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString() : value.toString()));
			}
			catch (IllegalArgumentException ex) {
				this.reader.errors()
					.add(name.matches("[\\w.]{1,80}") ? field + "." + name : field, InvalidInputException.reasonOf(ex),
							(ex instanceof FieldLines.Refusal refusal) ? refusal.valid()
									: Message.of("valid.one-line"));
			}
		});
		return settings;
	}

	private OwnSetting line(String line) {
		Matcher parts = LINE.matcher(line.replaceAll("[\\u2018\\u2019]", "'"));
		if (!parts.matches() || parts.group(2).isEmpty()) {
			throw new InvalidInputException(Message.of("field.settings.no-value"));
		}
		Matcher quoted = QUOTED.matcher(parts.group(2));
		if (!quoted.matches() && parts.group(2).matches("['\"].*")) {
			throw new FieldLines.Refusal(Message.of("field.settings.quotes"), Message.of("valid.quoted"));
		}
		return setting(parts.group(1),
				!quoted.matches() ? parts.group(2).replaceFirst("#.*", "").strip().replaceFirst(";$", "")
						: (quoted.group(1) != null) ? quoted.group(1).replaceAll("\\\\(['\\\\])|'(')", "$1$2")
								: quoted.group(2));
	}

	private OwnSetting setting(String typed, String value) {
		String name = PlainText.of(typed).toLowerCase(Locale.ROOT);
		Optional<KnownSetting> known = CUSTOM.matcher(name).matches() ? Optional.empty() : Optional.of(known(name));
		refuseOwned(name);
		if (value.length() > LONGEST) {
			throw new FieldLines.Refusal(Message.of("field.settings.too-long", name),
					Message.of("valid.characters", LONGEST));
		}
		if (name.matches(".*[.].*(password|secret|token).*") && value.length() > 5
				|| value.matches("(?i).*(password|passwd|secret[a-z_]*)=.*")) {
			throw new FieldLines.Refusal(Message.of("field.settings.password", name), WITHOUT);
		}
		if (!this.seen.add(name)) {
			throw new FieldLines.Refusal(Message.of("field.settings.twice", name),
					Message.of("valid.each-setting-once"));
		}
		String read = known.isEmpty() ? value
				: known.get()
					.read(known.get().type().equals("string") ? value : PlainText.of(value))
					.orElseThrow(() -> new FieldLines.Refusal(Message.of("field.settings.value", name, Shown.of(value)),
							known.get().valid()));
		if (name.equals("wal_level") && !read.equals("logical")
				&& (read.equals("minimal") || !this.reader.get(InventoryFields.LOGICAL_SLOTS).isEmpty())) {
			throw new FieldLines.Refusal(Message.of("field.settings.wal-level"), WITHOUT);
		}
		if (name.equals("huge_pages") && read.equals("on")) {
			throw new FieldLines.Refusal(Message.of("field.settings.huge-pages"), Message.of("valid.huge-pages"));
		}
		return new OwnSetting(name, read);
	}

	private KnownSetting known(String name) {
		int version = this.reader.shape().platform().postgresql();
		List<KnownSetting> all = KnownSetting.of(version);
		return all.stream()
			.filter((one) -> one.name().equals(name))
			.findFirst()
			.orElseThrow(() -> new FieldLines.Refusal(
					Message.of("field.settings.unknown", version, Shown.of(name),
							Nearest.of(name, all.stream().map(KnownSetting::name).toList())),
					Message.of("valid.setting-name")));
	}

	private void refuseOwned(String name) {
		if (OwnSetting.isPatronis(name)) {
			throw new FieldLines.Refusal(Message.of("field.settings.patroni", name),
					name.equals("recovery_min_apply_delay") ? Message.of("field.delay.enter") : WITHOUT);
		}
		if (name.equals("shared_preload_libraries")) {
			throw new FieldLines.Refusal(Message.of("field.settings.libraries"), Message.of("valid.preload"));
		}
		if (OURS.contains(name) || name.startsWith("archive_") && this.reader.shape().addOns().backedUp()) {
			throw new FieldLines.Refusal(Message.of("field.settings.ours", name), WITHOUT);
		}
	}

}
