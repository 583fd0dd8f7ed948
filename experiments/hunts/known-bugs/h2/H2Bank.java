import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import java.util.concurrent.Executors;

/** Keeps accounts in an embedded H2 database, and handles each HTTP request in a serializable transaction. */
final class H2Bank {
    private static final String URL = "jdbc:h2:mem:bank;DB_CLOSE_DELAY=-1";
    private static final int ACCOUNTS = 4;

    /** The application's work after each statement. Without it, transactions would not overlap. */
    private static final long WORK_MS = 10;

    public static void main(String[] args) throws Exception {
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE accounts (id INT PRIMARY KEY, balance INT)");
            for (int id = 0; id < ACCOUNTS; id++) {
                statement.execute("INSERT INTO accounts VALUES (" + id + ", 100)");
            }
        }
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", H2Bank::respond);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    private static void respond(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/");
        int status = 200;
        String body;
        // Closing a connection rolls its transaction back.
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement()) {
            connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            connection.setAutoCommit(false);
            body = path[1].equals("transfer") ? transfer(statement, path) : readBalances(statement);
            connection.commit();
        } catch (SQLException | InterruptedException e) {
            status = 409;
            body = e.toString();
        }
        byte[] bytes = body.getBytes(UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    /** The path is {@code /transfer/FROM/TO/AMOUNT}. */
    private static String transfer(Statement statement, String[] path) throws SQLException, InterruptedException {
        int amount = Integer.parseInt(path[4]);
        add(statement, Integer.parseInt(path[2]), -amount);
        add(statement, Integer.parseInt(path[3]), amount);
        return "{}";
    }

    private static void add(Statement statement, int id, int amount) throws SQLException, InterruptedException {
        statement.execute("UPDATE accounts SET balance = balance + " + amount + " WHERE id = " + id);
        Thread.sleep(WORK_MS);
    }

    private static String readBalances(Statement statement) throws SQLException, InterruptedException {
        StringJoiner balances = new StringJoiner(", ", "{", "}");
        for (int id = 0; id < ACCOUNTS; id++) {
            try (ResultSet row = statement.executeQuery("SELECT balance FROM accounts WHERE id = " + id)) {
                row.next();
                balances.add("\"" + id + "\": " + row.getInt(1));
            }
            Thread.sleep(WORK_MS);
        }
        return balances.toString();
    }
}
