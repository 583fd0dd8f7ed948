package dev.glomers.bench.client.traffic;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Follows one connection to PostgreSQL or MySQL, to tell which statement a message executes that has only its name or id. */
public final class PreparedStatements {
    private static final char COM_STMT_EXECUTE = 0x17;
    private static final char COM_STMT_CLOSE = 0x19;

    /** MySQL's id of a statement has four bytes, which follow the header and one byte. */
    private static final int ID_START = SqlLabels.MYSQL_HEADER + 1;

    private static final int ID_END = ID_START + 4;

    private final Map<String, String> statements = new TreeMap<>();

    /** The statement whose id MySQL sends next. */
    private String preparing = "";

    /**
     * Takes a payload of the client, with one character for each byte.
     *
     * @return the statements that it executes, which may be none; empty if it is not about prepared statements
     */
    public Optional<List<String>> sent(String payload) {
        return ofMysql(payload).or(() -> ofPostgres(payload));
    }

    /** Takes a payload of the server. */
    public void received(String payload) {
        if (!preparing.isEmpty() && payload.length() >= ID_END) {
            statements.put(payload.substring(ID_START, ID_END), preparing);
        }
        preparing = "";
    }

    private Optional<List<String>> ofPostgres(String payload) {
        List<SqlLabels.PostgresText> messages = SqlLabels.postgresMessages(payload);
        List<String> executed = new ArrayList<>();
        boolean isExtended = false;
        for (SqlLabels.PostgresText message : messages) {
            List<String> strings = message.strings();
            if (message.type() == 'P' && strings.size() > 1) {
                statements.put(strings.get(0), strings.get(1));
                isExtended = true;
            } else if (message.type() == 'B' && strings.size() > 1 && statements.containsKey(strings.get(1))) {
                // Bind names a portal, and then the statement.
                executed.add(statements.get(strings.get(1)));
                isExtended = true;
            }
        }
        return isExtended ? Optional.of(executed) : Optional.empty();
    }

    private Optional<List<String>> ofMysql(String payload) {
        if (payload.length() < ID_END || payload.charAt(SqlLabels.MYSQL_HEADER - 1) != 0) {
            return Optional.empty();
        }
        String id = payload.substring(ID_START, ID_END);
        return switch (payload.charAt(SqlLabels.MYSQL_HEADER)) {
            case SqlLabels.COM_STMT_PREPARE -> {
                // A short query for PostgreSQL can begin alike, but ends with a zero.
                preparing = payload.endsWith("\0") ? "" : SqlLabels.ofMysql(payload);
                yield preparing.isEmpty() ? Optional.empty() : Optional.of(List.of());
            }
            case COM_STMT_EXECUTE -> Optional.ofNullable(statements.get(id)).map(List::of);
            // It has no response, so the next command may follow in the same payload.
            case COM_STMT_CLOSE ->
                Optional.ofNullable(statements.remove(id))
                        .map(closed -> ofMysql(payload.substring(ID_END)).orElse(List.of()));
            default -> Optional.empty();
        };
    }
}
