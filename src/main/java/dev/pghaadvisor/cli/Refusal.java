package dev.pghaadvisor.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

import picocli.CommandLine.ExitCode;

import dev.pghaadvisor.request.Printable;

/** Ends a command with a message instead of a stack trace. */
final class Refusal extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final int exitCode;

	private Refusal(String message, int exitCode) {
		// Control characters from a file could change the terminal's settings.
		super(Printable.seen(message));
		this.exitCode = exitCode;
	}

	static Refusal badInput(String message) {
		return new Refusal(message, ExitCode.USAGE);
	}

	static Refusal notWritten(String message) {
		return new Refusal(message, ExitCode.SOFTWARE);
	}

	/** Java's messages for the common errors only contain the path. */
	static String cause(IOException ex) {
		if (ex instanceof NoSuchFileException) {
			return "No such file or folder";
		}
		if (ex instanceof AccessDeniedException) {
			return "Permission denied";
		}
		if (ex instanceof FileAlreadyExistsException existing) {
			return existing.getFile() + " isn't a folder";
		}
		return String.valueOf((ex instanceof FileSystemException failed) ? failed.getReason() : ex.getMessage());
	}

	int exitCode() {
		return this.exitCode;
	}

}
