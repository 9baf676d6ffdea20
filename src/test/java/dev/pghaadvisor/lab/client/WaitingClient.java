package dev.pghaadvisor.lab.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Objects;

/**
 * A standalone program that uses pgjdbc with its default settings: no socket timeout and
 * no TCP keepalive. It runs one slow query after another, so a fault finds it waiting for
 * a reply, and it reconnects after an error. Each {@link Attempt} begins when its reply
 * is due.
 */
final class WaitingClient {

	static final int QUERY_SECONDS = 1;

	private WaitingClient() {
	}

	/** Reads the user, the password and the write address from standard input. */
	public static void main(String[] arguments) throws IOException, InterruptedException {
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
		String user = input.readLine();
		String password = input.readLine();
		String url = "jdbc:postgresql://" + input.readLine();
		while (true) {
			double due = now();
			try (Connection connection = DriverManager.getConnection(url, user, password);
					Statement statement = connection.createStatement()) {
				// A slow connection is a wait too.
				say(due, "ok -");
				while (true) {
					due = now() + QUERY_SECONDS;
					statement.execute("SELECT pg_sleep(" + QUERY_SECONDS + ")");
					say(due, "ok -");
				}
			}
			catch (SQLException ex) {
				say(due, "failed " + Objects.toString(ex.getSQLState(), "none"));
				Thread.sleep(Traffic.PACE_MILLIS);
			}
		}
	}

	private static void say(double due, String outcome) {
		double now = now();
		System.out.printf(Locale.ROOT, "waiting 0 %.3f %.3f %s%n", Math.min(due, now), now, outcome);
		System.out.flush();
	}

	private static double now() {
		return System.currentTimeMillis() / 1000.0;
	}

}
