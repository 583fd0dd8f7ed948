package dev.glomers.bench.client.database;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.JsonEdn;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.database.Requests.Request;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.wire.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A real server with its usual driver, which {@code drivers.py} runs, and the comparisons with our client. */
final class RealDatabase {
    private static final String PYTHON = "/usr/bin/python3";

    private final Process process;
    private final BufferedReader answers;
    private final Writer questions;
    private final Path log;
    private final Path socket;
    private final String user;
    private final String name;

    /** Skips the test if the server or the driver is not installed. */
    RealDatabase(String protocol, String program, String driver, Path directory) throws Exception {
        needs(Need.program(program), Need.pythonModule(driver));
        Path script = Path.of(Objects.requireNonNull(RealDatabase.class.getResource("/databases/drivers.py"))
                .toURI());
        log = directory.resolve("server.log");
        process = new ProcessBuilder(PYTHON, script.toString(), protocol)
                .redirectError(log.toFile())
                .start();
        answers = process.inputReader(UTF_8);
        questions = process.outputWriter(UTF_8);
        socket = Path.of(readLine());
        user = protocol.equals("redis") ? "" : "app";
        name = protocol.equals("postgres") ? "postgres" : "";
    }

    TestClient client() {
        return new TestClient(new UnixNetwork(socket), user, "", name);
    }

    /** Sends a request with the driver, in the administrator's session. */
    JsonNode administer(Request request) {
        JsonNode answer = ask(json(request));
        assertFalse(answer.has("error"), () -> request.statements() + ": " + answer);
        return answer.path("value");
    }

    /** Sends requests with the driver, in a new session. Each answer has a {@code value} or an {@code error}. */
    JsonNode drive(List<Request> requests) {
        return driveTogether(List.of(requests)).path(0);
    }

    private JsonNode driveTogether(List<List<Request>> sessions) {
        ObjectNode message = Json.object();
        ArrayNode all = message.putArray("sessions");
        sessions.forEach(requests ->
                all.addArray().addAll(requests.stream().map(RealDatabase::json).toList()));
        return ask(message);
    }

    /**
     * Sends the requests in one session of the driver, and then in one of ours. Both must get the same values and
     * errors, and leave the same state behind. A request that we call failed must not have changed the state.
     *
     * @param outcomes ours, separated by spaces. Drivers do not say whether a request with an error has had an effect.
     */
    void assertSameOutcomes(Runnable reset, Request observe, List<Request> requests, String outcomes) {
        reset.run();
        JsonNode expected = drive(requests);
        JsonNode expectedState = administer(observe);
        reset.run();
        List<Reply<JsonNode>> replies = new ArrayList<>();
        try (TestClient client = client()) {
            for (Request request : requests) {
                JsonNode before = administer(observe);
                JsonNode answer = expected.path(replies.size());
                Reply<JsonNode> reply = client.call(request);
                replies.add(reply);
                assertEquals(answer.has("value"), reply instanceof Reply.Succeeded, () -> answer + ", but " + replies);
                if (reply instanceof Reply.Succeeded<JsonNode> succeeded) {
                    assertSameValue(answer.path("value"), succeeded.response());
                } else if (reply instanceof Reply.Failed) {
                    assertEquals(before, administer(observe), () -> "a failed request had an effect: " + replies);
                }
            }
        }
        assertEquals(expectedState, administer(observe), replies::toString);
        assertEquals(
                outcomes,
                String.join(" ", replies.stream().map(TestClient::outcome).toList()),
                replies::toString);
    }

    /** Sends two requests at the same time. With the driver and with our client, exactly one must fail. */
    void assertOneFails(Runnable reset, Request first, Request second) {
        reset.run();
        JsonNode answers = driveTogether(List.of(List.of(first), List.of(second)));
        assertEquals(1, answers.findValues("error").size(), answers::toString);
        reset.run();
        try (TestClient one = client();
                TestClient other = client()) {
            var reply = CompletableFuture.supplyAsync(() -> one.call(first), task -> new Thread(task).start());
            List<Reply<JsonNode>> replies = List.of(other.call(second), reply.join());
            assertEquals(
                    List.of("failed", "succeeded"),
                    replies.stream().map(TestClient::outcome).sorted().toList(),
                    replies::toString);
        }
    }

    /** The value as it is after it has been the result of an op, and has been read from a stored history. */
    static JsonNode throughHistory(JsonNode value) {
        return EdnJson.of(Edn.read(Edn.write(JsonEdn.exactValue(value))));
    }

    static void assertSameValue(JsonNode expected, JsonNode actual) {
        assertTrue(
                expected.equals(RealDatabase::compare, throughHistory(actual)),
                () -> "the driver has " + shown(expected) + ", and we have " + shown(actual));
    }

    private static int compare(JsonNode one, JsonNode other) {
        if (one.isNumber() && other.isNumber()) {
            return one.decimalValue().compareTo(other.decimalValue());
        }
        return one.equals(other) ? 0 : 1;
    }

    private static String shown(JsonNode value) {
        String text = Json.text(value);
        return text.substring(0, Math.min(text.length(), 1000));
    }

    private static JsonNode json(Request request) {
        ObjectNode json = Json.object().set("values", request.values());
        request.statements().forEach(json.putArray("statements")::add);
        return json;
    }

    private JsonNode ask(JsonNode message) {
        try {
            questions.append(Json.text(message)).append('\n').flush();
            return Json.parse(readLine());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String readLine() throws IOException {
        String line = answers.readLine();
        if (line == null) {
            throw new AssertionError("drivers.py has ended: " + new String(Files.readAllBytes(log), UTF_8));
        }
        return line;
    }

    void stop() throws IOException, InterruptedException {
        questions.close();
        process.waitFor();
    }
}
