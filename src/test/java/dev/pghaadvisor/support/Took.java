package dev.pghaadvisor.support;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints each finished test class, and why tests are skipped. If {@code -Dadvisor.took}
 * specifies a file, the run ends with a table of timings for test classes and lab steps.
 * The table is also saved to that file.
 */
public final class Took implements TestExecutionListener {

	private static final String FILE = System.getProperty("advisor.took", "");

	private static final Queue<Row> PARTS = new ConcurrentLinkedQueue<>();

	/** Maven redirects {@code System.out} and {@code System.err} to files. */
	private static final PrintStream CONSOLE = new PrintStream(new FileOutputStream(FileDescriptor.err), true);

	private final Set<String> announced = ConcurrentHashMap.newKeySet();

	private final Queue<Row> classes = new ConcurrentLinkedQueue<>();

	private final Queue<Row> leftOut = new ConcurrentLinkedQueue<>();

	private final Map<String, Long> begun = new ConcurrentHashMap<>();

	private final long began = System.nanoTime();

	/**
	 * A row in the table.
	 *
	 * @param kind {@code class}, {@code part}, {@code skipped} or {@code all}
	 * @param seconds the duration, or zero for a skipped test
	 * @param name the name of the class or part
	 * @param why the reason the test was skipped
	 */
	private record Row(String kind, double seconds, String name, String why) {

		String tabbed() {
			return "%s\t%.1f\t%s\t%s\n".formatted(this.kind, this.seconds, this.name, this.why);
		}

		String aligned() {
			String time = this.kind.equals("skipped") ? this.kind : String.format(Locale.ROOT, "%.1f s", this.seconds);
			return "%10s  %s%s\n".formatted(time, this.name, this.why.isEmpty() ? "" : ": " + this.why);
		}

	}

	/** Records the duration of part of a test. */
	public static void part(String name, double seconds) {
		PARTS.add(new Row("part", seconds, name, ""));
	}

	@Override
	public void executionStarted(TestIdentifier test) {
		this.begun.put(test.getUniqueId(), System.nanoTime());
	}

	@Override
	public void executionFinished(TestIdentifier test, TestExecutionResult result) {
		if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
			executionSkipped(test, result.getThrowable().map(Throwable::getMessage).orElse("no reason given"));
		}
		Long start = this.begun.remove(test.getUniqueId());
		if (start != null && test.getSource().filter(ClassSource.class::isInstance).isPresent()) {
			Row row = new Row("class", since(start), name(test), "");
			this.classes.add(row);
			if (FILE.isEmpty()) {
				CONSOLE.print(row.aligned());
			}
		}
	}

	@Override
	public void executionSkipped(TestIdentifier test, String reason) {
		Row row = new Row("skipped", 0, name(test), reason.replaceAll("\\s+", " "));
		this.leftOut.add(row);
		String type = test.getUniqueId().replaceAll(".*\\[class:dev.pghaadvisor.([^\\]]+).*", "$1");
		if (FILE.isEmpty() && this.announced.add(type + reason)) {
			CONSOLE.println("Skipped in " + type + ": " + row.why().replace("Assumption failed: ", ""));
		}
	}

	@Override
	public void testPlanExecutionFinished(TestPlan plan) {
		if (FILE.isEmpty()) {
			return;
		}
		Row all = new Row("all", since(this.began), "everything", "");
		StringBuilder tabbed = new StringBuilder("kind\tseconds\tname\twhy\n");
		this.classes.forEach((row) -> tabbed.append(row.tabbed()));
		PARTS.forEach((row) -> tabbed.append(row.tabbed()));
		this.leftOut.forEach((row) -> tabbed.append(row.tabbed()));
		tabbed.append(all.tabbed());
		Path file = Path.of(FILE);
		try {
			Files.createDirectories(file.getParent());
			Files.writeString(file, tabbed);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot write " + file, ex);
		}
		System.out.print(table(all));
	}

	/** Leaves out anything under 1 s, for readability. */
	private String table(Row all) {
		String classes = this.classes.stream()
			.filter((row) -> row.seconds() >= 1)
			.sorted((one, other) -> Double.compare(other.seconds(), one.seconds()))
			.map(Row::aligned)
			.collect(Collectors.joining());
		String parts = PARTS.stream().map(Row::aligned).collect(Collectors.joining());
		String leftOut = this.leftOut.stream().map(Row::aligned).collect(Collectors.joining());
		return "\nWhat it took, in full in " + FILE + ":\n\n" + classes + (parts.isEmpty() ? "" : "\n" + parts)
				+ (leftOut.isEmpty() ? "" : "\n" + leftOut) + "\n" + all.aligned() + "\n";
	}

	private static double since(long start) {
		return (System.nanoTime() - start) / 1e9;
	}

	private static String name(TestIdentifier test) {
		return test.getSource()
			.filter(ClassSource.class::isInstance)
			.map((source) -> ((ClassSource) source).getClassName().replace("dev.pghaadvisor.", ""))
			.orElseGet(() -> test.getParentId().orElse("").replaceAll(".*\\.(\\w+)\\].*", "$1") + " "
					+ test.getDisplayName());
	}

}
