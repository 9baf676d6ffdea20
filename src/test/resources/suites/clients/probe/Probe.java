import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Scanner;

final class Probe {

	private Probe() {
	}

	public static void main(String[] url) throws SQLException {
		Connection connection = (url.length > 0) ? DriverManager.getConnection(url[0], "app", System.getenv("PGPASSWORD")) : pooled();
		System.out.println("ready");
		connection.createStatement().execute(new Scanner(System.in).nextLine());
	}

	private static Connection pooled() throws SQLException {
		var pool = Database.pool();
		pool.setMaximumPoolSize(1);
		return pool.getConnection();
	}

}
