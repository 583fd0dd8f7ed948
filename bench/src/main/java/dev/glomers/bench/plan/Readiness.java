package dev.glomers.bench.plan;

import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Servers;
import java.time.Duration;

/** How a test finds out that a node is ready. The next role, and finally the workload, start only after that. */
public sealed interface Readiness {
    /** The node speaks Maelstrom's protocol, and is ready once it has answered {@code init}. */
    record MaelstromInit() implements Readiness {}

    /** The node is a server, and is ready once it accepts TCP connections at this port. */
    record OpenPort(int port, Duration timeout) implements Readiness {
        public OpenPort {
            checkPort(port);
        }
    }

    /**
     * The node is a server, and is ready once it answers a request with a status 2xx.
     *
     * @param request the method and the path, such as {@code GET /healthz}
     */
    record HttpRequest(int port, String request, Duration timeout) implements Readiness {
        public HttpRequest {
            checkPort(port);
            if (!request.matches("[A-Z]+ /\\S*")) {
                throw new IllegalArgumentException(
                        "A readiness request is a method and a path, such as GET /healthz, but \"" + request
                                + "\" is not.");
            }
        }
    }

    /** The node is ready once it has written a line that contains this text to its stdout or stderr. */
    record LogText(String text, Duration timeout) implements Readiness {
        /** A service logs this once its readiness command has succeeded. */
        public static final String COMMAND_SUCCEEDED = "The readiness command has succeeded.";

        /** A one-shot service logs this once its command has exited with 0. */
        public static final String COMMAND_EXITED = "The command has exited with 0.";
    }

    /** The node is ready as soon as it has been started. This suits mocks, and workers that listen at no port. */
    record Immediate() implements Readiness {}

    private static void checkPort(int port) {
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException(
                    "A port is a number from 1 to 65535, but the readiness check has " + port + ".");
        }
    }

    /** The readiness that a workload expects of the nodes that serve its clients. */
    static Readiness of(NamedWorkload workload) {
        if (workload.servers().isEmpty()) {
            return new MaelstromInit();
        }
        Servers servers = workload.servers().get();
        if (servers.readyRequest().isEmpty()) {
            return new OpenPort(servers.port(), servers.startTimeout());
        }
        return new HttpRequest(servers.port(), servers.readyRequest().get(), servers.startTimeout());
    }
}
