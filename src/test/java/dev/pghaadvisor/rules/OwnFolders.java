package dev.pghaadvisor.rules;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;

import dev.pghaadvisor.questionnaire.Choice;

/** Loads a folder exactly as it is, so that a test's few rules get no shipped ones. */
final class OwnFolders {

	private OwnFolders() {
	}

	static RuleBook load(Path folder, Collection<Choice<?>> known, List<String> optionFiles) throws RuleFileException {
		RuleFiles files = new RuleFiles(RuleFiles.read(folder, optionFiles), optionFiles, Set.of());
		return new RuleBookReader(files, known).read();
	}

}
