package dev.pghaadvisor.bundle;

import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link BundleDiff}. */
class BundleDiffTests {

	private static final Map<String, String> STORED = Map.of("a/README.md", "title\n", "a/hosts/pg1/check.sh",
			"begin\nfirst\nend\nbegin\nsecond\nend\n", "a/hosts/pg1/motd", "welcome\n", "a/hosts/pg1/same", "same\n");

	@Test
	void readsBackWhatItWrote() {
		Map<String, String> bundle = Map.of("b/README.md", "title", "b/hosts/pg1/check.sh",
				"begin\nfirst\nend\nbegin\nnew\r\n\nsecond\nend\n\n", "b/hosts/pg1/new", "copy a b\n@@\ndelete c\n",
				"b/hosts/pg1/same", "same\n");
		String diff = BundleDiff.write(bundle, STORED);
		assertThat(diff).contains("delete b/hosts/pg1/motd", "diff /dev/null b/hosts/pg1/new");
		Map<String, String> all = new TreeMap<>(STORED);
		all.putAll(bundle);
		assertThat(BundleDiff.read(diff, STORED)).isEqualTo(all);
	}

	@Test
	void diffIsStableWhenOtherLinesChange() {
		Map<String, String> bundle = Map.of("b/hosts/pg1/check.sh", "begin\nfirst\nend\nbegin\nnew\nsecond\nend\n",
				"b/hosts/pg1/motd", "welcome\n", "b/hosts/pg1/same", "same\n");
		assertThat(BundleDiff.write(addLines(bundle), addLines(STORED))).isEqualTo(BundleDiff.write(bundle, STORED))
			.contains("@@\n+new\n second\n");
	}

	private static Map<String, String> addLines(Map<String, String> files) {
		Map<String, String> changed = new TreeMap<>(files);
		changed.replaceAll((path, text) -> text.replace("first", "one\nmore\nfirst"));
		return changed;
	}

}
