package dev.glomers.bench.client.traffic;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads a connection to MySQL or MariaDB.
 *
 * @see <a href="https://dev.mysql.com/doc/dev/mysql-server/latest/PAGE_PROTOCOL.html">Client/Server Protocol</a>
 */
final class MysqlReader implements ConnectionReader {
    /** Three bytes of length, and a sequence number that each command begins at 0. */
    private static final int HEADER = 4;

    private static final char PROTOCOL_VERSION = 10;
    private static final int CLIENT_COMPRESS = 0x20;
    private static final int CLIENT_SSL = 0x800;
    private static final char COM_QUERY = 0x03;
    private static final char COM_STMT_PREPARE = 0x16;
    private static final char COM_STMT_EXECUTE = 0x17;
    private static final char COM_STMT_SEND_LONG_DATA = 0x18;
    private static final char COM_STMT_CLOSE = 0x19;
    private static final char COM_RESET_CONNECTION = 0x1f;
    private static final char OK = 0;
    private static final char EOF = 0xfe;
    private static final char ERR = 0xff;
    private static final int STATUS_IN_TRANS = 1;
    private static final int STATUS_AUTOCOMMIT = 2;
    private static final int ER_LOCK_DEADLOCK = 1213;

    /** With this id, MariaDB's drivers execute a statement before its own id has arrived. */
    private static final long LAST_PREPARED = 0xffffffffL;

    private final Frames requests = frames();
    private final Frames replies = frames();
    private final Map<Long, SqlText> prepared = new TreeMap<>();
    private final Transaction transaction = new Transaction();
    private final Deque<Request> unanswered = new ArrayDeque<>();
    private Request current = new Request(COM_QUERY, List.of());
    private boolean hasCapabilities;
    private int lastSequence;
    private long status = STATUS_AUTOCOMMIT;

    /** A command, and how much of its response has arrived. */
    private static final class Request {
        private final char code;
        private final Deque<SqlText> statements;
        private boolean hasResultSet;

        /** Negative while the definitions of the columns arrive. */
        private long rows;

        Request(char code, List<SqlText> statements) {
            this.code = code;
            this.statements = new ArrayDeque<>(statements);
        }
    }

    private static Frames frames() {
        return new Frames(HEADER, header -> HEADER + Frames.littleEndian(header, 0, 3));
    }

    static boolean isGreeting(String payload) {
        return payload.startsWith("\0\0" + PROTOCOL_VERSION, 2);
    }

    @Override
    public List<Command> sent(String payload) {
        if (!hasCapabilities) {
            hasCapabilities = true;
            long capabilities = Frames.littleEndian(payload, HEADER, 2);
            if ((capabilities & (CLIENT_SSL | CLIENT_COMPRESS)) != 0) {
                throw new Unreadable((capabilities & CLIENT_SSL) != 0 ? Traffic.TLS : Traffic.COMPRESSION);
            }
        }
        List<Command> commands = new ArrayList<>();
        for (String packet : requests.add(payload)) {
            boolean isCommand = packet.charAt(HEADER - 1) == 0;
            commands.addAll(
                    isCommand
                            ? command(packet.charAt(HEADER), packet.substring(HEADER + 1))
                            : List.of(Command.HANDSHAKE));
        }
        return commands;
    }

    private List<Command> command(char code, String body) {
        if (code == COM_STMT_CLOSE || code == COM_STMT_SEND_LONG_DATA) {
            return List.of(); // These get no response.
        }
        List<SqlText> statements = switch (code) {
            // Newer clients say first that the query has no attributes.
            case COM_QUERY, COM_STMT_PREPARE -> SqlText.allIn(body.startsWith("\0\1") ? body.substring(2) : body, true);
            case COM_STMT_EXECUTE -> List.of(prepared.getOrDefault(Frames.littleEndian(body, 0, 4), SqlText.EMPTY));
            case COM_RESET_CONNECTION -> SqlText.allIn("ROLLBACK", true);
            default -> List.of(SqlText.EMPTY);
        };
        unanswered.add(new Request(code, statements));
        if (code == COM_STMT_PREPARE) {
            prepared.put(LAST_PREPARED, statements.get(0));
            return List.of();
        }
        return statements.stream()
                .map(each -> new Command(each.text(), transaction.sent(each.access())))
                .toList();
    }

    @Override
    public List<Effect> received(String payload) {
        List<Effect> committed = new ArrayList<>();
        for (String packet : replies.add(payload)) {
            int sequence = packet.charAt(HEADER - 1);
            // In a long response, the numbers wrap around.
            if (sequence == 1 && lastSequence != 0 && !unanswered.isEmpty()) {
                current = unanswered.remove();
            }
            lastSequence = sequence;
            if (!current.statements.isEmpty()) {
                committed.addAll(response(packet.substring(HEADER)));
            }
        }
        return committed;
    }

    private List<Effect> response(String body) {
        char type = body.charAt(0);
        if (type == ERR) {
            // Other errors undo only their own statement.
            if (Frames.littleEndian(body, 1, 2) == ER_LOCK_DEADLOCK
                    || current.statements.element().access() == Access.COMMIT) {
                transaction.rollBack();
            }
            current.statements.clear();
        } else if (current.code == COM_STMT_PREPARE) {
            prepared.put(Frames.littleEndian(body, 1, 4), current.statements.element());
            current.statements.clear();
        } else if (current.hasResultSet) {
            return resultSet(type);
        } else if (type == OK) {
            // The number of rows and the last id precede the status.
            status = Frames.littleEndian(body, endOfNumber(body, endOfNumber(body, 1)), 2);
            return complete(number(body, 1));
        } else {
            current.hasResultSet = true;
            current.rows = -number(body, 0);
            // An EOF without rows may end the columns or the result, so further statements are not followed.
            SqlText first = current.statements.element();
            current.statements.clear();
            current.statements.add(first);
        }
        return List.of();
    }

    /** With RETURNING, the rows of the result are those that a statement has changed. */
    private List<Effect> resultSet(char type) {
        if (type != EOF) {
            current.rows++;
        }
        return type == EOF && current.rows > 0 ? complete(current.rows) : List.of();
    }

    private List<Effect> complete(long rows) {
        List<Effect> committed = transaction.completed(current.statements.remove(), rows);
        boolean isOpen = (status & STATUS_IN_TRANS) != 0 || (status & STATUS_AUTOCOMMIT) == 0;
        transaction.setOpen(isOpen);
        return isOpen || !committed.isEmpty() ? committed : transaction.commit();
    }

    /** Reads a length-encoded integer. */
    private static long number(String body, int start) {
        int length = endOfNumber(body, start) - start;
        return length == 1 ? body.charAt(start) : Frames.littleEndian(body, start + 1, length - 1);
    }

    private static int endOfNumber(String body, int start) {
        return switch (body.charAt(start)) {
            case 0xfc -> start + 3;
            case 0xfd -> start + 4;
            case 0xfe -> start + 9;
            default -> start + 1;
        };
    }
}
