package dev.pghaadvisor.store;

import java.util.List;

import dev.pghaadvisor.advice.ScriptZip;
import dev.pghaadvisor.text.Message;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StoredScriptZipTests {

	@Test
	void keepsKeysAndArgumentsForOtherLanguages() {
		ScriptZip zip = new ScriptZip(true, List.of(Message.of("input.line", 1200, Message.of("input.quoted", "db1"))),
				Message.NONE);
		assertThat(StoredScriptZip.read(StoredScriptZip.write(zip))).isEqualTo(zip);
	}

	@Test
	void showsTheStoredEnglishIfItsKeyWasRewordedOrRemoved() {
		ScriptZip zip = StoredScriptZip.read("""
				{"offered": true, "refusal": {"key": "", "arguments": [], "english": ""},
				 "gaps": [{"key": "small-zip.kept-host", "arguments": [], "english": "Reworded."},
				          {"key": "removed", "arguments": [3], "english": "Removed."}]}""");
		assertThat(zip.gaps()).map(Message::english).containsExactly("Reworded.", "Removed.");
	}

}
