import glomers.Glomers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.h2.tools.Restore;

/** Embeds an H2 database with a table of numbers and one of accounts. Each client has its own connection. */
public final class Tables implements AutoCloseable {
    private static final String STORAGE = System.getenv("GLOMERS_STORAGE");
    private static final String URL = "jdbc:h2:" + STORAGE + "/db;DB_CLOSE_DELAY=-1;WRITE_DELAY=0";

    private final Connection connection;

    private Tables(String url) throws SQLException {
        connection = DriverManager.getConnection(url);
    }

    public static void main(String[] args) throws Exception {
        new Tables(URL).close(); // Recovers the database.
        Glomers.serve(Tables.class, () -> new Tables(URL));
    }

    public void create() throws SQLException {
        execute("CREATE TABLE numbers (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, n INT UNIQUE, note CLOB)");
        execute("CREATE TABLE accounts (name VARCHAR PRIMARY KEY, balance INT)");
        execute("INSERT INTO accounts VALUES ('a', 25), ('b', 25), ('c', 25), ('d', 25)");
        execute("CHECKPOINT SYNC");
    }

    public void add(int number) throws SQLException {
        execute("INSERT INTO numbers (n, note) VALUES (%d, REPEAT('x', %d))".formatted(number, number % 5 * 100));
        execute("CHECKPOINT SYNC");
    }

    /** Returns the numbers whose large objects are intact. */
    public List<Integer> numbers() throws SQLException {
        List<Integer> numbers = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT n, note FROM numbers ORDER BY n")) {
            while (rows.next()) {
                if (rows.getString(2).length() == rows.getInt(1) % 5 * 100) {
                    numbers.add(rows.getInt(1));
                }
            }
        }
        return numbers;
    }

    public void transfer(String from, String to, int amount) throws SQLException {
        connection.setAutoCommit(false);
        execute("UPDATE accounts SET balance = balance - %d WHERE name = '%s'".formatted(amount, from));
        execute("UPDATE accounts SET balance = balance + %d WHERE name = '%s'".formatted(amount, to));
        connection.commit();
        connection.setAutoCommit(true);
        execute("CHECKPOINT SYNC");
    }

    public Map<String, Integer> balances() throws SQLException {
        Map<String, Integer> balances = new TreeMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT name, balance FROM accounts")) {
            while (rows.next()) {
                balances.put(rows.getString(1), rows.getInt(2));
            }
        }
        return balances;
    }

    /** Takes an online backup, restores it, and returns the balances of the copy. */
    public Map<String, Integer> backup(int id) throws SQLException {
        String copy = STORAGE + "/backup-" + id;
        execute("BACKUP TO '" + copy + ".zip'");
        Restore.execute(copy + ".zip", copy, null);
        try (Tables restored = new Tables("jdbc:h2:" + copy + "/db")) {
            Map<String, Integer> balances = restored.balances();
            restored.execute("DROP ALL OBJECTS DELETE FILES");
            return balances;
        }
    }

    public void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
