package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Body;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A short notation for recordings, with semicolons between the exchanges. Each has a method, a URL, a body, a status, a response
 * and headers, in which a plus sign stands for a space. A header of the request begins with {@code >}, and one of the response
 * with {@code <}.
 */
public final class RecordingSketch {
    private RecordingSketch() {}

    public static Path write(String recording, Path file) throws IOException {
        return Files.write(
                file,
                Stream.of(recording.split("; ", -1)).map(RecordingSketch::entry).toList());
    }

    private static String entry(String exchange) {
        Deque<String> words = new ArrayDeque<>(List.of(exchange.split(" ", -1)));
        ObjectNode entry = Json.object();
        ObjectNode request = entry.putObject("request").put("method", words.remove());
        String url = words.remove();
        request.put("url", (url.startsWith("//") ? "http:" : "http://a.test") + url);
        String sent = next(words, "");
        request.putObject("postData")
                .put("mimeType", sent.startsWith("{") ? Body.JSON : Body.FORM)
                .put("text", sent);
        ObjectNode response = entry.putObject("response").put("status", Integer.parseInt(next(words, "200")));
        String text = next(words, "");
        String type = text.startsWith("<") ? "text/html" : Body.JSON;
        response.putObject("content").put("text", text).put("mimeType", text.isEmpty() ? "" : type);
        for (String header : words) {
            String[] parts = header.substring(1).replace('+', ' ').split(":", 2);
            (header.startsWith(">") ? request : response)
                    .withArrayProperty("headers")
                    .addObject()
                    .put("name", parts[0])
                    .put("value", parts[1]);
        }
        return entry.toString();
    }

    private static String next(Deque<String> words, String otherwise) {
        String word = words.poll();
        return word == null || word.equals("-")
                ? otherwise
                : word.replace('+', ' ').replace('\'', '"');
    }
}
