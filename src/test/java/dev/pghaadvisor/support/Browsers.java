package dev.pghaadvisor.support;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.junit.jupiter.api.condition.OS;

/** Finds a Chrome, Chromium or Edge for {@link Requirement#CHROMIUM}, and Firefox. */
public final class Browsers {

	/** Printing a closed section needs {@code ::details-content}. */
	static final Tool HEADLESS_SHELL = new Tool("chromium-headless-shell", "chromium-headless-shell", "131");

	/** The tests read the history through the Navigation API. */
	static final Tool FIREFOX = new Tool("firefox-esr", "firefox-esr", "147");

	private Browsers() {
	}

	/** Returns an installed Firefox ESR, or else unpacks Debian's. */
	public static Path firefox() {
		return FIREFOX.installed()
			.orElseGet(() -> Requirement.FIREFOX.unpacked().file("/usr/lib/firefox-esr/firefox-esr"));
	}

	/** Returns an installed browser, or else unpacks Debian's. */
	public static Path program() {
		return installed()
			.orElseGet(() -> Requirement.CHROMIUM.unpacked().file("/usr/lib/chromium/chromium-headless-shell"));
	}

	/**
	 * The headless shell opens pages much faster than a full browser, so a complete run
	 * accepts no other.
	 */
	static Optional<Path> installed() {
		return HEADLESS_SHELL.installed().or(() -> TestMachine.here().complete() ? Optional.empty() : fullBrowser());
	}

	private static Optional<Path> fullBrowser() {
		if (OS.WINDOWS.isCurrentOs()) {
			// On Windows, --version opens a window instead of printing the version.
			return onWindows().filter(Files::isExecutable).findFirst();
		}
		return (OS.MAC.isCurrentOs() ? onMac() : onLinux()).filter(Files::isExecutable)
			.filter(HEADLESS_SHELL::isRecent)
			.findFirst();
	}

	/** A snap has its own /tmp, where Playwright can't see the downloads. */
	private static Stream<Path> onLinux() {
		boolean snap = Files.exists(Path.of("/snap/bin/chromium"));
		return Stream
			.of("google-chrome", "google-chrome-stable", "chromium", "chromium-browser", "microsoft-edge",
					"microsoft-edge-stable")
			.filter((name) -> !(snap && name.startsWith("chromium")))
			.flatMap((name) -> new Tool(name, name).installed().stream());
	}

	private static Stream<Path> onMac() {
		return Stream.of("Google Chrome", "Chromium", "Microsoft Edge")
			.flatMap((name) -> Stream.of("/", System.getProperty("user.home"))
				.map((folder) -> Path.of(folder, "Applications", name + ".app", "Contents/MacOS", name)));
	}

	private static Stream<Path> onWindows() {
		return Stream
			.of("Google/Chrome/Application/chrome.exe", "Chromium/Application/chrome.exe",
					"Microsoft/Edge/Application/msedge.exe")
			.flatMap((file) -> Stream.of("ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA")
				.map(System::getenv)
				.filter(Objects::nonNull)
				.map((folder) -> Path.of(folder, file)));
	}

}
