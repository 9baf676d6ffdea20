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
		return switch (ex) {
			case NoSuchFileException _ -> "No such file or folder";
			case AccessDeniedException _ -> "Permission denied";
			case FileAlreadyExistsException existing -> existing.getFile() + " isn't a folder";
			case FileSystemException failed -> String.valueOf(failed.getReason());
			default -> String.valueOf(ex.getMessage());
		};
	}

	int exitCode() {
		return this.exitCode;
	}

}
