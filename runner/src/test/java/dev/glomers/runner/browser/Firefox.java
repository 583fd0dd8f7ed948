package dev.glomers.runner.browser;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.openqa.selenium.WebDriverException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Firefox without a window. Debian has no geckodriver, so this class speaks WebDriver BiDi to the browser itself. */
final class Firefox implements Tab {
    static final Optional<Path> PROGRAM = Browser.onPath("firefox-esr").or(() -> Browser.onPath("firefox"));

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String LISTENING = "WebDriver BiDi listening on ";

    /** No telemetry, no updates, no other requests of its own, and no names that could lead off this machine. */
    private static final String PREFERENCES = """
            user_pref("network.dns.disabled", true);
            user_pref("network.proxy.type", 0);
            user_pref("network.trr.mode", 5);
            user_pref("network.captive-portal-service.enabled", false);
            user_pref("network.connectivity-service.enabled", false);
            user_pref("toolkit.telemetry.enabled", false);
            user_pref("toolkit.telemetry.unified", false);
            user_pref("datareporting.policy.dataSubmissionEnabled", false);
            user_pref("datareporting.healthreport.uploadEnabled", false);
            user_pref("datareporting.usage.uploadEnabled", false);
            user_pref("app.normandy.enabled", false);
            user_pref("app.update.enabled", false);
            user_pref("extensions.update.enabled", false);
            user_pref("browser.safebrowsing.malware.enabled", false);
            user_pref("browser.safebrowsing.phishing.enabled", false);
            user_pref("browser.newtabpage.enabled", false);
            user_pref("browser.chrome.site_icons", false);
            user_pref("dom.push.connection.enabled", false);
            user_pref("dom.ipc.processPrelaunch.enabled", false);
            """;

    private final Process process;
    private final WebSocket socket;
    private final BlockingQueue<JsonNode> received = new LinkedBlockingQueue<>();
    private final List<String> console = new ArrayList<>();
    private final String context;
    private int lastCommand;

    /** @param home an empty directory, which gets the profile */
    Firefox(Path home) throws IOException {
        Files.writeString(home.resolve("user.js"), PREFERENCES);
        ProcessBuilder builder = new ProcessBuilder(
                        PROGRAM.orElseThrow().toString(),
                        "--headless",
                        "--no-remote",
                        "--profile",
                        home.toString(),
                        "--remote-debugging-port=0",
                        "about:blank")
                .redirectErrorStream(true);
        builder.environment().putAll(Map.of("HOME", home.toString(), "MOZ_CRASHREPORTER_DISABLE", "1"));
        process = builder.start();
        socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(endpoint(process), new Listener(received))
                .join();
        command("session.new", Map.of("capabilities", Map.of()));
        command("session.subscribe", Map.of("events", List.of("log.entryAdded")));
        context = command("browsingContext.create", Map.of("type", "tab"))
                .get("context")
                .asString();
    }

    private static URI endpoint(Process process) throws IOException {
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        StringBuilder said = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(LISTENING)) {
                // Firefox would block if nobody read on.
                Thread reader = new Thread(() -> Uncheck.getAsLong(() -> output.transferTo(Writer.nullWriter())));
                reader.setDaemon(true);
                reader.start();
                return URI.create(line.substring(LISTENING.length()) + "/session");
            }
            said.append(line).append('\n');
        }
        throw new IOException("Firefox has ended before it listened:\n" + said);
    }

    /** Joins the frames of each message. */
    private static final class Listener implements WebSocket.Listener {
        private final BlockingQueue<JsonNode> messages;
        private final StringBuilder message = new StringBuilder();

        Listener(BlockingQueue<JsonNode> messages) {
            this.messages = messages;
        }

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence frame, boolean isLast) {
            message.append(frame);
            if (isLast) {
                messages.add(JSON.readTree(message.toString()));
                message.setLength(0);
            }
            socket.request(1);
            return CompletableFuture.completedFuture(frame);
        }
    }

    private JsonNode command(String method, Map<String, ?> parameters) {
        lastCommand++;
        String request = JSON.writeValueAsString(Map.of("id", lastCommand, "method", method, "params", parameters));
        socket.sendText(request, true).join();
        JsonNode message = nextMessage();
        while (!message.has("id")) {
            console.add(message.at("/params/text").asString());
            message = nextMessage();
        }
        if (message.has("error")) {
            throw new WebDriverException(method + ": " + message.get("message"));
        }
        return message.get("result");
    }

    private JsonNode nextMessage() {
        try {
            return Optional.ofNullable(received.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .orElseThrow(() -> new AssertionError("Firefox does not answer."));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    @Override
    public Firefox open(URI address, int width) {
        Map<String, Integer> viewport = Map.of("width", width, "height", 900);
        command("browsingContext.setViewport", Map.of("context", context, "viewport", viewport));
        command("browsingContext.navigate", Map.of("context", context, "url", address.toString(), "wait", "complete"));
        return this;
    }

    @Override
    public String evaluate(String expression) {
        String text = "Promise.resolve(" + expression + ").then(String)";
        JsonNode outcome = command(
                "script.evaluate",
                Map.of("expression", text, "target", Map.of("context", context), "awaitPromise", true));
        if (outcome.has("exceptionDetails")) {
            throw new WebDriverException(outcome.at("/exceptionDetails/text").asString());
        }
        return outcome.at("/result/value").asString();
    }

    @Override
    public void press(CharSequence keys) {
        List<Map<String, String>> strokes = keys.chars()
                .mapToObj(Character::toString)
                .flatMap(key -> Stream.of("keyDown", "keyUp").map(type -> Map.of("type", type, "value", key)))
                .toList();
        Map<String, ?> keyboard = Map.of("type", "key", "id", "keyboard", "actions", strokes);
        command("input.performActions", Map.of("context", context, "actions", List.of(keyboard)));
    }

    @Override
    public List<String> console() {
        // The events that are on their way come before this answer.
        evaluate("0");
        List<String> said = List.copyOf(console);
        console.clear();
        return said;
    }

    @Override
    public void close() {
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        socket.abort();
        all.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }
}
