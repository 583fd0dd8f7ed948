package dev.glomers.bench.client.traffic;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds the statement, or its outcome, in the first bytes of a payload of PostgreSQL's or MySQL's protocol. Each method
 * takes one character for each byte, and returns an empty string if the payload shows neither.
 */
final class SqlLabels {
    /** A message of PostgreSQL has a letter and four bytes of length, which count themselves. */
    private static final int POSTGRES_HEADER = 5;

    /** A packet of MySQL has three bytes of length and a sequence number, and a command follows. */
    static final int MYSQL_HEADER = 4;

    private static final char COM_QUERY = 0x03;
    static final char COM_STMT_PREPARE = 0x16;

    /** A message of PostgreSQL, split at its zeros. */
    record PostgresText(char type, List<String> strings) {}

    private SqlLabels() {}

    static String of(String payload) {
        String ofPostgres = ofPostgres(payload);
        return (ofPostgres.isEmpty() ? ofMysql(payload) : ofPostgres).strip().replaceAll("\\s+", " ");
    }

    /**
     * @see <a href="https://www.postgresql.org/docs/current/protocol-message-formats.html">Message Formats</a>
     */
    private static String ofPostgres(String payload) {
        return postgresMessages(payload).stream()
                .map(message -> textOf(message.type, message.strings.toArray(String[]::new)))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    static List<PostgresText> postgresMessages(String payload) {
        List<PostgresText> messages = new ArrayList<>();
        int at = 0;
        // No message of interest is as long as 16 MiB, so the first byte of each length is 0.
        while (at + POSTGRES_HEADER <= payload.length() && payload.charAt(at + 1) == 0) {
            int length = payload.charAt(at + 2) << 16 | payload.charAt(at + 3) << 8 | payload.charAt(at + 4);
            if (length < POSTGRES_HEADER - 1) {
                break;
            }
            String[] strings = payload.substring(at + POSTGRES_HEADER, Math.min(at + 1 + length, payload.length()))
                    .split("\0", -1);
            messages.add(new PostgresText(payload.charAt(at), List.of(strings)));
            at += 1 + length;
        }
        return messages;
    }

    /** Clients and servers use some letters for different messages, so the content has to fit as well. */
    private static String textOf(char type, String[] strings) {
        if (type == 'Q') {
            return strings[0];
        }
        if (type == 'P' && strings.length > 1) {
            // The name of the prepared statement comes first.
            return strings[1];
        }
        if (type == 'C' && strings[0].matches("[A-Z]{4}[A-Z0-9 ]*")) {
            return "done: " + strings[0];
        }
        for (int i = 1; type == 'E' && strings[0].startsWith("S") && i < strings.length; i++) {
            if (strings[i].startsWith("M")) {
                return "error: " + strings[i].substring(1);
            }
        }
        return "";
    }

    /**
     * @see <a href="https://dev.mysql.com/doc/dev/mysql-server/latest/page_protocol_com_query.html">COM_QUERY</a>
     */
    static String ofMysql(String payload) {
        if (payload.length() <= MYSQL_HEADER + 1 || payload.charAt(MYSQL_HEADER - 1) != 0) {
            return "";
        }
        int end = MYSQL_HEADER + (payload.charAt(0) | payload.charAt(1) << 8 | payload.charAt(2) << 16);
        char command = payload.charAt(MYSQL_HEADER);
        if (end < payload.length() || command != COM_QUERY && command != COM_STMT_PREPARE) {
            return "";
        }
        // Newer clients say first that the query has no attributes.
        String statement = payload.substring(MYSQL_HEADER + 1).replaceFirst("^\0\1", "");
        return statement.matches("(?s)\\s*[A-Za-z(/].*") ? statement : "";
    }
}
