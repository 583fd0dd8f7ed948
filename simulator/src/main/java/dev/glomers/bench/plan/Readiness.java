package dev.glomers.bench.plan;

import dev.glomers.bench.support.json.Key;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Servers;
import java.time.Duration;
import java.util.List;

/** How a test finds out that a node is ready. The roles that depend on it, and the workload, start only after that. */
public sealed interface Readiness {
    /** The node speaks Maelstrom's protocol, and is ready once it has answered {@code init}. */
    @Key(name = "init")
    record MaelstromInit() implements Readiness {
        @Override
        public Duration timeout() {
            return TestPlan.MAELSTROM_INIT_TIMEOUT;
        }
    }

    /** The node is a server, and is ready once it accepts TCP connections at this port. */
    @Key(name = "port")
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
    @Key(name = "http")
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
    @Key(name = "log")
    record LogText(String text, Duration timeout) implements Readiness {
        /** A service logs this once its readiness command has succeeded. */
        public static final String COMMAND_SUCCEEDED = "The readiness command has succeeded.";

        /** A one-shot service logs this once its command has exited with 0. */
        public static final String COMMAND_EXITED = "The command has exited with 0.";
    }

    /**
     * The node is a process, and is ready once a command has succeeded in it. The command is repeated until then.
     *
     * @param command a program and its arguments
     */
    record Command(List<String> command, Duration timeout) implements Readiness {
        public Command {
            command = List.copyOf(command);
            if (command.isEmpty()) {
                throw new IllegalArgumentException("A readiness command needs a program.");
            }
        }
    }

    /** The node is a process that runs once, as a migration does. It is ready, and stays idle, once it has exited with 0. */
    record Exit(Duration timeout) implements Readiness {}

    /** The node is ready as soon as it has been started. This suits mocks, and workers that listen at no port. */
    record Immediate() implements Readiness {
        @Override
        public Duration timeout() {
            return TestPlan.MAELSTROM_INIT_TIMEOUT;
        }
    }

    /** How long the node may take, unless the option {@code startup-timeout} is set. */
    Duration timeout();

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
