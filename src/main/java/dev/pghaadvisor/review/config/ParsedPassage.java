package dev.pghaadvisor.review.config;

import java.util.List;
import java.util.Optional;

import dev.pghaadvisor.review.paste.Passage;

/** What was read from a passage, before it's clear which cluster it belongs to. */
record ParsedPassage(Passage passage, Object value) {

	static List<ParsedPassage> holding(List<ParsedPassage> parts, Class<?> type) {
		return parts.stream().filter((part) -> type.isInstance(part.value)).toList();
	}

	static <T> List<T> values(List<ParsedPassage> parts, Class<T> type) {
		return parts.stream().map(ParsedPassage::value).filter(type::isInstance).map(type::cast).toList();
	}

	/** Finds the file that a path means. A browser sends names without their folders. */
	static Optional<ParsedPassage> named(List<ParsedPassage> parts, String path) {
		String relative = "/" + path.replaceFirst("^(?:[.]{0,2}/){1,9}", "");
		List<ParsedPassage> exact = parts.stream().filter((part) -> part.path().endsWith(relative)).toList();
		return (exact.isEmpty() ? parts.stream().filter((part) -> relative.endsWith(part.path())) : exact.stream())
			.findFirst();
	}

	private String path() {
		String hint = this.passage.hint().replace(" <==", "");
		return "/" + hint.substring(hint.lastIndexOf(' ') + 1);
	}

	@Override
	public String toString() {
		return this.passage.toString();
	}

}
