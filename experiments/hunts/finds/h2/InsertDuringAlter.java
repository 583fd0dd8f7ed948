import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.FutureTask;

/** Inserts rows while another connection adds a column. Exits with 0 only if a committed row is missing afterwards. */
public final class InsertDuringAlter {
    public static void main(String[] args) throws Exception {
        Path directory = Files.createTempDirectory("h2");
        String url = "jdbc:h2:" + directory.resolve("db");
        Statement writer = DriverManager.getConnection(url).createStatement();
        Statement administrator = DriverManager.getConnection(url).createStatement();
        writer.execute("CREATE TABLE numbers (n INT PRIMARY KEY)");
        int acknowledged = writer.executeUpdate("INSERT INTO numbers SELECT X FROM SYSTEM_RANGE(1, 2000)");

        int stored = acknowledged;
        for (int round = 1; round <= 10 && stored == acknowledged; round++) {
            String sql = "ALTER TABLE numbers ADD COLUMN extra" + round + " INT";
            FutureTask<Boolean> alter = new FutureTask<>(() -> administrator.execute(sql));
            new Thread(alter).start();
            while (!alter.isDone()) {
                try {
                    acknowledged += writer.executeUpdate("INSERT INTO numbers (n) VALUES (" + (acknowledged + 1) + ")");
                } catch (SQLException e) {
                    System.out.println("An INSERT was refused with the error " + e.getErrorCode() + ".");
                }
                Thread.sleep(1);
            }
            alter.get();
            stored = count(writer);
            System.out.printf("After %s: %d rows committed, %d in the table%n", sql, acknowledged, stored);
        }

        writer.execute("DROP ALL OBJECTS DELETE FILES; SHUTDOWN");
        directory.toFile().delete();
        System.exit(stored < acknowledged ? 0 : 1);
    }

    private static int count(Statement statement) throws SQLException {
        try (ResultSet rows = statement.executeQuery("SELECT COUNT(DISTINCT n) FROM numbers")) {
            rows.next();
            return rows.getInt(1);
        }
    }
}
