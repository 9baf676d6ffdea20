package dev.pghaadvisor.bundle;

import java.io.ByteArrayInputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class BundleTests {

	private static final BundleFile SCRIPT = BundleFile.runnable("hosts/pg1/install.sh", "#!/bin/sh\n");

	private static final BundleFile PAGE = BundleFile.plain("README.md", "Read me.\n");

	@Test
	void zipEntriesAreSortedShareATimestampAndKeepTheirModes() throws Exception {
		Bundle bundle = new Bundle("main-simple", List.of(SCRIPT, PAGE));
		try (ZipFile zip = ZipFile.builder()
			.setSeekableByteChannel(new SeekableInMemoryByteChannel(bundle.zip()))
			.get()) {
			List<ZipArchiveEntry> entries = java.util.Collections.list(zip.getEntries());
			assertThat(entries).extracting(ZipArchiveEntry::getName)
				.containsExactly("main-simple/README.md", "main-simple/hosts/pg1/install.sh");
			assertThat(entries).extracting((entry) -> entry.getUnixMode() & 0777).containsExactly(0644, 0755);
			assertThat(entries).extracting((entry) -> entry.getTimeLocal().getYear()).containsOnly(1980);
		}
	}

	@Test
	void filesWithIdenticalContentSurviveARoundTrip() throws Exception {
		byte[] noise = new byte[100_000];
		new Random(1).nextBytes(noise);
		List<BundleFile> files = List.of(PAGE, SCRIPT, BundleFile.runnable("hosts/pg2/install.sh", SCRIPT.text()),
				BundleFile.plain("empty", ""), new BundleFile("noise", 0644, noise));
		Map<String, byte[]> read = new HashMap<>();
		try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(new Bundle("a", files).zip()))) {
			for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
				read.put(entry.getName(), zip.readAllBytes());
			}
		}
		assertThat(read).hasSameSizeAs(files);
		assertThat(files).allSatisfy((file) -> assertThat(read.get("a/" + file.path())).isEqualTo(file.bytes()));
	}

	@Test
	void fileOrderDoesNotChangeTheZip() {
		assertThat(new Bundle("a-full", List.of(PAGE, SCRIPT)).zip())
			.isEqualTo(new Bundle("a-full", List.of(SCRIPT, PAGE)).zip());
	}

	@Test
	void rejectsPathsOutsideTheFolder() {
		for (String path : List.of("../x", "/etc/passwd", "a/../b", "a//b", "a\nb", "", "a/", ".ssh/x")) {
			assertThatIllegalArgumentException().isThrownBy(() -> BundleFile.plain(path, ""));
		}
	}

	@Test
	void rejectsDuplicatePaths() {
		assertThatIllegalArgumentException().isThrownBy(() -> new Bundle("a-full", List.of(PAGE, PAGE)))
			.withMessageContaining("README.md");
	}

}
