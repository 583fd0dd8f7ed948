import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.h2.tools.Server;

/** Keeps each number in a row of the H2 database that n0 serves. */
final class H2Node implements NumberSet {
    private static final String URL = "jdbc:h2:tcp://n0/numbers;DB_CLOSE_DELAY=-1;WRITE_DELAY=0";

    public static void main(String[] args) throws Exception {
        Cluster cluster = Cluster.of(args[0]);
        if (cluster.index() == 0) {
            String directory = cluster.storage().toString();
            Server.createTcpServer("-tcpAllowOthers", "-ifNotExists", "-baseDir", directory)
                    .start();
            try (Connection connection = DriverManager.getConnection(URL);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE IF NOT EXISTS numbers (number BIGINT)");
            }
        }
        new H2Node().serve();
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
