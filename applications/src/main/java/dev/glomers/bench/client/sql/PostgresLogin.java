package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.database.Database;
import dev.glomers.bench.client.database.DatabaseConnection;
import dev.glomers.bench.support.Seed;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Opens a session on a new connection to PostgreSQL, without TLS. */
final class PostgresLogin {
    private static final int PROTOCOL_3 = 3 << 16;
    private static final int OK = 0;
    private static final int CLEARTEXT = 3;
    private static final int MD5 = 5;
    private static final int SASL = 10;
    private static final int SASL_CONTINUE = 11;
    private static final int SASL_FINAL = 12;
    /** A wrong user, password or database. */
    private static final List<String> MISTAKES = List.of("28", "3D", "42");

    private static final String PROTOCOL_VIOLATION = "08P01";
    /** With a value below 1, the server rounds floating-point numbers, so that different ones look the same. */
    private static final String FLOAT_DIGITS = "extra_float_digits";

    private final DatabaseConnection connection;
    private final Database database;
    private final String user;
    private final Consumer<List<String>> next;
    /** The settings that the session still needs, as {@code name = value}. */
    private final List<String> missingSettings = new ArrayList<>();

    private Scram scram;
    private boolean isRetry;
    private boolean isAuthenticated;

    /** @param next gets the settings that the session still needs */
    PostgresLogin(DatabaseConnection connection, Database database, Seed seed, Consumer<List<String>> next) {
        this.connection = connection;
        this.database = database;
        this.user = database.user().isEmpty() ? "postgres" : database.user();
        this.scram = new Scram(database.password(), HexFormat.of().toHexDigits(seed.below(Long.MAX_VALUE)));
        this.next = next;
    }

    void start() {
        PostgresMessage.Builder startup = new PostgresMessage.Builder().int32(PROTOCOL_3);
        String name = database.name().isEmpty() ? user : database.name();
        List.of("user", user, "database", name, "client_encoding", "UTF8").forEach(startup::string);
        if (isRetry) {
            missingSettings.add(FLOAT_DIGITS + " = 3");
        } else {
            startup.string(FLOAT_DIGITS).string("3");
        }
        connection.send(startup.string("").as(""));
        connection.read(PostgresMessage::decode, this::handle);
    }

    private void handle(PostgresMessage message) {
        Runnable proceed = () -> connection.read(PostgresMessage::decode, this::handle);
        switch (message.type()) {
            case 'R' -> authenticate(message).ifPresentOrElse(connection::abandonForMistake, proceed);
            case 'E' -> endAfter(message.error());
            case 'S' -> {
                // Other styles abbreviate time zones, so that a time that is sent back can mean another instant.
                if (message.string().equals("DateStyle") && !message.string().startsWith("ISO")) {
                    missingSettings.add("DateStyle = ISO");
                }
                proceed.run();
            }
            case 'K', 'N', 'v' -> proceed.run();
            default -> {
                if (message.type() != 'Z' || !isAuthenticated) {
                    throw PostgresMessage.malformed();
                }
                next.accept(missingSettings);
            }
        }
    }

    private void endAfter(PostgresMessage.ServerError error) {
        if (error.isIn(MISTAKES)) {
            connection.abandonForMistake(error.text());
        } else if (error.sqlState().equals(PROTOCOL_VIOLATION) && !isRetry) {
            // PgBouncer accepts only a few settings in the StartupMessage.
            isRetry = true;
            isAuthenticated = false;
            scram = scram.again();
            connection.reconnect(this::start);
        } else {
            connection.lost(error.text());
        }
    }

    /** Answers a request for authentication, or says why the client cannot. */
    private Optional<String> authenticate(PostgresMessage request) {
        int method = request.int32();
        if (method == OK) {
            isAuthenticated = true;
            return Optional.empty();
        }
        if (database.password().isEmpty()) {
            return Optional.of(database.service() + " asks for a password");
        }
        PostgresMessage.Builder answer = new PostgresMessage.Builder();
        switch (method) {
            case CLEARTEXT -> answer.string(database.password());
            case MD5 -> answer.string("md5" + md5(md5(database.password() + user, new byte[0]), request.bytes(4)));
            case SASL ->
                answer.string(Scram.MECHANISM).value(scram.clientFirst().getBytes(StandardCharsets.UTF_8));
            case SASL_CONTINUE -> answer.bytes(scram.clientFinal(request.rest()).getBytes(StandardCharsets.UTF_8));
            case SASL_FINAL -> {
                return scram.accepts(request.rest())
                        ? Optional.empty()
                        : Optional.of("the server's SCRAM signature is wrong");
            }
            default -> {
                return Optional.of(
                        "the server asks for another authentication method than password, md5 and scram-sha-256");
            }
        }
        connection.send(answer.as("p"));
        return Optional.empty();
    }

    private static String md5(String text, byte[] salt) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            digest.update(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest.digest(salt));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JVM lacks MD5", e);
        }
    }
}
