import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.TreeSet;
import java.util.concurrent.Executors;

/** Keeps a set of numbers in the system under test, and offers it to the HTTP clients of numbers.yaml. */
interface NumberSet {
    /** Returns when the system has acknowledged the number. After an exception, the outcome is indeterminate. */
    void add(long number) throws Exception;

    Collection<Long> read() throws Exception;

    /** Opens port 8080, which tells Glomers that the node is ready. */
    default void serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/numbers", this::respond);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    private void respond(HttpExchange exchange) throws IOException {
        int status = 200;
        String body = "{}";
        try {
            if (exchange.getRequestMethod().equals("POST")) {
                add(Long.parseLong(new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            } else {
                body = new TreeSet<>(read()).toString();
            }
        } catch (Exception e) {
            status = 500;
            body = e.toString();
        }
        byte[] bytes = body.getBytes(UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }
}
