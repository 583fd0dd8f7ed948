package dev.glomers.runner.report.serve;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * What a server answers. Asked over a bare socket, since a client of the JDK sends neither a wrong host nor a path with
 * dots.
 *
 * @param status 200, 404 and so on
 * @param headers the lines above the body
 * @param body the text
 */
public record Asked(int status, List<String> headers, String body) {
    /** Asks as a browser does in which somebody opens a page. The path follows that of the server's address. */
    public static Asked reader(URI server, String path) throws IOException {
        return ask(server, "GET", path, "Host: localhost:" + server.getPort(), "Accept: text/html,*/*;q=0.8");
    }

    /** In HTTP 1.0, so that the body ends with the connection. */
    static Asked ask(URI server, String method, String path, String... headers) throws IOException {
        try (Socket socket = new Socket(server.getHost(), server.getPort())) {
            String target = server.getPath() + path.substring(1);
            String request = method + " " + target + " HTTP/1.0\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int end = answer.indexOf("\r\n\r\n");
            List<String> lines = answer.substring(0, end).lines().toList();
            return new Asked(
                    Integer.parseInt(lines.get(0).split(" ", 3)[1]),
                    lines.subList(1, lines.size()),
                    answer.substring(end + 4));
        }
    }

    /** The value of a header, empty if it is not there. */
    String header(String name) {
        return headers.stream()
                .filter(line -> line.regionMatches(true, 0, name + ": ", 0, name.length() + 2))
                .map(line -> line.substring(name.length() + 2))
                .findFirst()
                .orElse("");
    }
}
