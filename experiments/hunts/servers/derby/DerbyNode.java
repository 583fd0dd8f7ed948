import java.net.InetAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.apache.derby.drda.NetworkServerControl;

/** Keeps each number in a row of the Derby database that n0 serves. */
final class DerbyNode implements NumberSet {
    private static final int PORT = 1527;
    private static final String URL = "jdbc:derby://n0:" + PORT + "/numbers";

    public static void main(String[] args) throws Exception {
        Cluster cluster = Cluster.of(args[0]);
        if (cluster.index() == 0) {
            System.setProperty("derby.system.home", cluster.storage().toString());
            try (Connection embedded = DriverManager.getConnection("jdbc:derby:numbers;create=true");
                    ResultSet tables = embedded.getMetaData().getTables(null, null, "NUMBERS", null);
                    Statement statement = embedded.createStatement()) {
                if (!tables.next()) {
                    statement.execute("CREATE TABLE numbers (number BIGINT)");
                }
            }
            new NetworkServerControl(InetAddress.getByName(cluster.host()), PORT).start(null);
        }
        new DerbyNode().serve();
    }

    @Override
    public void add(long number) throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                PreparedStatement insert = connection.prepareStatement("INSERT INTO numbers VALUES (?)")) {
            insert.setLong(1, number);
            insert.executeUpdate();
        }
    }

    @Override
    public List<Long> read() throws SQLException {
        List<Long> numbers = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT number FROM numbers")) {
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
        }
        return numbers;
    }
}
