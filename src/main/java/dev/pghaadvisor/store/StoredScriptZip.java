package dev.pghaadvisor.store;

import java.util.Map;

import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.text.Message;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.context.NoSuchMessageException;

/**
 * Stores what a report says about its script zip. Each message keeps its key for other
 * languages, and its English for when a later release rewords or removes that key.
 */
final class StoredScriptZip {

	private StoredScriptZip() {
	}

	static String write(ScriptZip zip) {
		return JsonMapper.shared()
			.writeValueAsString(Map.of("offered", zip.offered(), "gaps",
					zip.gaps().stream().map(StoredScriptZip::json).toList(), "refusal", json(zip.refusal())));
	}

	private static Object json(Object value) {
		if (value instanceof Message message) {
			return Map.of("key", message.key(), "arguments",
					message.arguments().stream().map(StoredScriptZip::json).toList(), "english", message.english());
		}
		return (value instanceof Number) ? value : Message.of("text", value).english();
	}

	static ScriptZip read(String json) {
		JsonNode zip = JsonMapper.shared().readTree(json);
		return new ScriptZip(zip.path("offered").asBoolean(),
				zip.path("gaps").valueStream().map(StoredScriptZip::message).toList(), message(zip.path("refusal")));
	}

	private static Message message(JsonNode stored) {
		String key = stored.path("key").asString("");
		Message asWritten = Message.written(key, stored.path("english").asString(""));
		Message today = Message.of(key,
				stored.path("arguments").valueStream().map(StoredScriptZip::argument).toArray());
		try {
			return today.english().equals(asWritten.english()) ? today : asWritten;
		}
		catch (NoSuchMessageException | IllegalArgumentException ex) {
			return asWritten;
		}
	}

	private static Object argument(JsonNode stored) {
		if (stored.isObject()) {
			return message(stored);
		}
		return stored.isNumber() ? stored.numberValue() : stored.asString("");
	}

}
