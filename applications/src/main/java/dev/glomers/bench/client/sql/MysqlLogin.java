package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.database.Database;
import dev.glomers.bench.client.database.DatabaseConnection;
import dev.glomers.bench.support.Seed;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Opens a session on a new connection to MySQL or MariaDB, without TLS. The server speaks first. */
final class MysqlLogin {
    private static final int PROTOCOL_10 = 10;
    private static final int NONCE_BYTES = 20;
    private static final byte UTF8MB4 = 45;

    /** With it, an UPDATE counts the rows that it has found, as in PostgreSQL, and not those that it has changed. */
    private static final int FOUND_ROWS = 1 << 1;

    private static final int LONG_PASSWORD = 1;
    private static final int CONNECT_WITH_DB = 1 << 3;
    private static final int PROTOCOL_41 = 1 << 9;
    private static final int TRANSACTIONS = 1 << 13;
    private static final int SECURE_CONNECTION = 1 << 15;
    private static final int MULTI_RESULTS = 1 << 17;
    private static final int PLUGIN_AUTH = 1 << 19;

    // The packets of caching_sha2_password.
    private static final int MORE_DATA = 1;
    private static final byte SEND_PUBLIC_KEY = 2;
    private static final byte IS_CACHED = 3;

    /** A wrong user, password or database. */
    private static final List<String> MISTAKES = List.of("28", "42");

    /** A change of the method, a request for the server's key and the encrypted password make four. */
    private static final int MAX_ANSWERS = 4;

    private static final int HOST_NOT_PRIVILEGED = 1130;

    private final DatabaseConnection connection;
    private final Database database;
    private final MysqlPassword password;
    private final Seed seed;
    private final Runnable next;
    private byte[] nonce = new byte[NONCE_BYTES];
    private int answers;

    MysqlLogin(DatabaseConnection connection, Database database, Seed seed, Runnable next) {
        this.connection = connection;
        this.database = database;
        this.password = new MysqlPassword(database.password());
        this.seed = seed;
        this.next = next;
    }

    void start() {
        connection.read(MysqlPacket::decode, this::greet);
    }

    private void greet(MysqlPacket greeting) {
        if (greeting.type() == MysqlPacket.ERROR) {
            endAfter(greeting.error());
            return;
        }
        if (greeting.integer(1) != PROTOCOL_10) {
            throw MysqlPacket.malformed();
        }
        greeting.name(); // The server's version.
        greeting.bytes(4); // The connection's id.
        ByteBuffer challenge = ByteBuffer.allocate(NONCE_BYTES).put(greeting.bytes(8));
        greeting.bytes(19); // The capabilities, the character set, the status, and reserved bytes.
        nonce = challenge.put(greeting.bytes(challenge.remaining())).array();
        greeting.bytes(1);
        String method = greeting.name().equals(MysqlPassword.SHA2) ? MysqlPassword.SHA2 : MysqlPassword.NATIVE;

        ByteArrayOutputStream response = new ByteArrayOutputStream();
        response.writeBytes(ByteBuffer.allocate(32)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(LONG_PASSWORD
                        | FOUND_ROWS
                        | CONNECT_WITH_DB
                        | PROTOCOL_41
                        | TRANSACTIONS
                        | SECURE_CONNECTION
                        | MULTI_RESULTS
                        | PLUGIN_AUTH)
                .putInt(1 << 30) // The largest packet.
                .put(UTF8MB4)
                .array());
        response.writeBytes(name(database.user().isEmpty() ? "root" : database.user()));
        byte[] scramble = password.scramble(method, nonce);
        response.write(scramble.length);
        response.writeBytes(scramble);
        response.writeBytes(name(database.name().isEmpty() ? "test" : database.name()));
        response.writeBytes(name(method));
        answer(greeting, response.toByteArray());
    }

    private static byte[] name(String text) {
        return (text + "\0").getBytes(StandardCharsets.UTF_8);
    }

    private void answer(MysqlPacket packet, byte[] body) {
        if (++answers > MAX_ANSWERS) {
            throw MysqlPacket.malformed();
        }
        connection.send(MysqlPacket.encode(packet.sequence() + 1, body));
        connection.read(MysqlPacket::decode, this::handle);
    }

    private void handle(MysqlPacket packet) {
        switch (packet.type()) {
            case MysqlPacket.OK -> next.run();
            case MysqlPacket.ERROR -> endAfter(packet.error());
            case MysqlPacket.EOF -> switchMethod(packet);
            case MORE_DATA -> continueSha2(packet);
            default -> throw MysqlPacket.malformed();
        }
    }

    private void switchMethod(MysqlPacket request) {
        request.bytes(1);
        String method = request.name();
        if (List.of(MysqlPassword.NATIVE, MysqlPassword.SHA2).contains(method)) {
            nonce = request.bytes(NONCE_BYTES);
            answer(request, password.scramble(method, nonce));
        } else {
            connection.abandonForMistake("the server asks for another authentication method than "
                    + MysqlPassword.NATIVE + " and " + MysqlPassword.SHA2);
        }
    }

    private void continueSha2(MysqlPacket packet) {
        packet.bytes(1);
        byte[] data = packet.rest();
        if (data.length != 1) {
            answer(packet, password.encrypted(new String(data, StandardCharsets.US_ASCII), nonce, seed));
        } else if (data[0] == IS_CACHED) {
            connection.read(MysqlPacket::decode, this::handle);
        } else {
            answer(packet, new byte[] {SEND_PUBLIC_KEY});
        }
    }

    private void endAfter(MysqlPacket.ServerError error) {
        if (error.isIn(MISTAKES) || error.code() == HOST_NOT_PRIVILEGED) {
            connection.abandonForMistake(error.text());
        } else {
            connection.lost(error.text());
        }
    }
}
