package dev.glomers.bench.client.traffic;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the connections between the nodes of a test. The first bytes of a connection show its protocol. */
public final class Traffic {
    static final String TLS = "TLS";
    static final String UNKNOWN = "an unknown protocol";
    static final String COMPRESSION = "compression";

    private final Map<String, ConnectionReader> readers = new TreeMap<>();

    /** A transaction of MongoDB belongs to a session, which can use any connection of a pool. */
    private final Map<String, Transaction> mongoTransactions = new TreeMap<>();

    /** @param what is on the connection in place of a protocol that can be read */
    private record Opaque(String what) implements ConnectionReader {
        @Override
        public List<Command> sent(String payload) {
            return List.of(isTlsHandshake(payload) ? Command.HANDSHAKE : Command.UNREADABLE);
        }
    }

    /** A new connection can have the addresses of an earlier one, above all after a restart. */
    public void opened(String connection) {
        readers.remove(connection);
    }

    /** Takes bytes of the client. Empty if they complete no command, or only prepare a statement. */
    public Optional<Command> sent(String connection, String payload) {
        readers.computeIfAbsent(connection, first -> readerOfClient(payload));
        return read(connection, reader -> reader.sent(payload)).stream().reduce(Command::and);
    }

    /** Takes bytes of the server, and returns the effects that they report as committed. */
    public List<Effect> received(String connection, String payload) {
        readers.computeIfAbsent(
                connection, first -> MysqlReader.isGreeting(payload) ? new MysqlReader() : new Opaque(UNKNOWN));
        return read(connection, reader -> reader.received(payload)).stream()
                .filter(effect -> effect.rows() > 0)
                .toList();
    }

    /** What keeps a connection from being read, such as {@code TLS}. */
    public Optional<String> obstacle(String connection) {
        return readers.get(connection) instanceof Opaque opaque ? Optional.of(opaque.what) : Optional.empty();
    }

    private <T> List<T> read(String connection, Function<ConnectionReader, List<T>> step) {
        try {
            return step.apply(Objects.requireNonNull(readers.get(connection)));
        } catch (ConnectionReader.Unreadable e) {
            readers.put(connection, new Opaque(String.valueOf(e.getMessage())));
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            // The protocol only began like a known one.
            readers.put(connection, new Opaque(UNKNOWN));
        }
        return List.of();
    }

    private ConnectionReader readerOfClient(String first) {
        if (PostgresReader.isStartup(first)) {
            return new PostgresReader();
        }
        if (MongoReader.isMessage(first)) {
            return new MongoReader(mongoTransactions);
        }
        if (RedisReader.isCommand(first)) {
            return new RedisReader();
        }
        return Labels.ofHttp(first).isPresent()
                ? Traffic::httpRequest
                : new Opaque(isTlsHandshake(first) ? TLS : UNKNOWN);
    }

    /** Bytes without a request line continue a body. */
    private static List<Command> httpRequest(String payload) {
        return Labels.ofHttp(payload)
                .map(line -> new Command(line, line.startsWith("GET ") ? Access.READ : Access.WRITE))
                .stream()
                .toList();
    }

    /** Whether the first record has the type change_cipher_spec, alert or handshake of RFC 8446. */
    private static boolean isTlsHandshake(String payload) {
        return payload.length() > 2 && payload.charAt(0) >= 20 && payload.charAt(0) <= 22 && payload.charAt(1) == 3;
    }
}
