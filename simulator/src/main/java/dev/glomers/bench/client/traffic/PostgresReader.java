package dev.glomers.bench.client.traffic;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Reads a connection to PostgreSQL.
 *
 * @see <a href="https://www.postgresql.org/docs/current/protocol-flow.html">Message Flow</a>
 */
final class PostgresReader implements ConnectionReader {
    /** A letter, and four bytes of length that count themselves. */
    private static final int HEADER = 5;

    private static final int PROTOCOL_VERSION = 3;

    /** Stands in place of the version in a request for encryption. */
    private static final int NEGOTIATION = 1234;

    private final Frames requests = frames();
    private final Frames replies = frames();
    private final Map<String, SqlText> prepared = new TreeMap<>();
    private final Transaction transaction = new Transaction();

    /** The unanswered statements, in batches that each end with ReadyForQuery. The last batch is still open. */
    private final Deque<Deque<SqlText>> batches = new ArrayDeque<>(List.of(new ArrayDeque<>()));

    private boolean hasStarted;
    private boolean hasFailed;

    private static Frames frames() {
        return new Frames(HEADER, header -> 1L + Frames.bigEndian(header, 1));
    }

    /** The first message has no letter, but a length and a version. */
    static boolean isStartup(String payload) {
        return payload.length() >= 8
                && payload.startsWith("\0\0")
                && Frames.bigEndian(payload, 0) == payload.length()
                && List.of(PROTOCOL_VERSION, NEGOTIATION).contains(version(payload));
    }

    private static int version(String startup) {
        return Frames.bigEndian(startup, 4) >> 16;
    }

    @Override
    public List<Command> sent(String payload) {
        if (!hasStarted) {
            hasStarted = version(payload) == PROTOCOL_VERSION;
            return List.of(Command.HANDSHAKE);
        }
        List<Command> commands = new ArrayList<>();
        for (String message : requests.add(payload)) {
            String[] strings = message.substring(HEADER).split("\0", 3);
            switch (message.charAt(0)) {
                case 'Q' -> { // Query
                    SqlText.allIn(strings[0], false).forEach(statement -> commands.add(execute(statement)));
                    batches.add(new ArrayDeque<>());
                }
                case 'P' ->
                    prepared.put(strings[0], SqlText.allIn(strings[1], false).get(0)); // Parse
                case 'B' -> commands.add(execute(prepared.getOrDefault(strings[1], SqlText.EMPTY))); // Bind
                case 'S' -> batches.add(new ArrayDeque<>()); // Sync
                default -> {} // A password, or a step that runs no further statement.
            }
        }
        return commands;
    }

    private Command execute(SqlText statement) {
        batches.getLast().add(statement);
        return new Command(statement.text(), transaction.sent(statement.access()));
    }

    @Override
    public List<Effect> received(String payload) {
        if (!hasStarted) {
            // One letter says whether the server agrees to encrypt.
            if (!payload.equals("N")) {
                throw new Unreadable(payload.equals("S") ? Traffic.TLS : Traffic.UNKNOWN);
            }
            return List.of();
        }
        List<Effect> committed = new ArrayList<>();
        for (String message : replies.add(payload)) {
            switch (message.charAt(0)) {
                case 'C' ->
                    committed.addAll(complete(message.substring(HEADER, message.length() - 1))); // CommandComplete
                case 'I' -> complete(""); // EmptyQueryResponse
                case 's' -> complete("1"); // PortalSuspended, since the client has asked for the first row only.
                case 'E' -> hasFailed = true; // ErrorResponse
                case 'Z' -> committed.addAll(endBatch(message.charAt(HEADER) == 'I')); // ReadyForQuery
                default -> {}
            }
        }
        return committed;
    }

    /** @param tag such as {@code INSERT 0 1}, which ends with the number of rows */
    private List<Effect> complete(String tag) {
        SqlText statement = Objects.requireNonNullElse(batches.getFirst().poll(), SqlText.EMPTY);
        // That is also the answer to the COMMIT of a transaction that has failed.
        if (tag.equals("ROLLBACK") && !statement.isRollbackToSavepoint()) {
            transaction.rollBack();
        }
        String last = tag.substring(tag.lastIndexOf(' ') + 1);
        return transaction.completed(
                statement, !last.isEmpty() && Character.isDigit(last.charAt(0)) ? Long.parseLong(last) : 0);
    }

    /** Outside of an explicit transaction, a batch is one, which an error rolls back as a whole. */
    private List<Effect> endBatch(boolean isIdle) {
        if (batches.size() > 1) {
            batches.remove();
        }
        if (isIdle && hasFailed) {
            transaction.rollBack();
        }
        hasFailed = false;
        return isIdle ? transaction.commit() : List.of();
    }
}
