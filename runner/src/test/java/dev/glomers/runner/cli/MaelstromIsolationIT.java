package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the nodes of a Maelstrom without Docker can reach. */
@Tag("long")
final class MaelstromIsolationIT {
    private static final String NODE = """
            import json, socket, sys
            address = ("127.0.0.1", int(sys.argv[2]))
            own = socket.create_server(address) if sys.argv[1] == "own" else None
            socket.create_connection(address).close()
            for line in sys.stdin:
                m = json.loads(line)
                body = dict(m["body"], type=m["body"]["type"] + "_ok", in_reply_to=m["body"]["msg_id"])
                print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
            """;

    @TempDir
    private Path folder = Path.of("");

    @BeforeAll
    static void needsMaelstrom() {
        needs(Need.MAELSTROM, Need.PYTHON, Need.NAMESPACES);
    }

    private static ServerSocketChannel outsideServer() throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        server.configureBlocking(false);
        return server;
    }

    private Printed run(String database, ServerSocketChannel outside, String network, String clock) throws IOException {
        Files.writeString(folder.resolve("node.py"), NODE);
        Path experiment = Files.writeString(folder.resolve("isolation.yaml"), """
                question: What can a node reach?
                workload: echo
                node: {command: [python3, node.py, %s, "%d"]}
                options: {node-count: 1, time-limit: 1%s}
                """.formatted(
                        database, outside.socket().getLocalPort(), network));
        return Printed.by(
                "run",
                experiment.toString(),
                "--engine=local",
                "--clock=" + clock,
                "--results=" + folder.resolve("results"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"virtual", "real"})
    void aNodeWithoutItsDatabaseReachesNothingAndTheErrorNamesTheOption(String clock) throws IOException {
        try (ServerSocketChannel outside = outsideServer()) {
            Printed run = run("none", outside, "", clock);
            assertNull(outside.accept());
            assertTrue(run.out().replaceAll("\\s+", " ").contains("set network: host"), run::toString);
        }
    }

    @Test
    void aNodeUsesItsOwnDatabaseOnAPortThatIsTakenOutside() throws IOException {
        try (ServerSocketChannel outside = outsideServer()) {
            Printed run = run("own", outside, "", "virtual");
            assertEquals(0, run.exitCode(), run::toString);
            assertNull(outside.accept());
        }
    }

    @Test
    void theOptionLiftsTheIsolation() throws IOException {
        try (ServerSocketChannel outside = outsideServer()) {
            Printed run = run("none", outside, ", network: host", "virtual");
            assertEquals(0, run.exitCode(), run::toString);
            try (SocketChannel connection = outside.accept()) {
                assertNotNull(connection);
            }
        }
    }
}
