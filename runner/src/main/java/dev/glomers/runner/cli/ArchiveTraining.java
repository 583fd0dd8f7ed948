package dev.glomers.runner.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code node/bin/make-archive} lets a JVM with {@code -XX:ArchiveClassesAtExit} archive the classes that these
 * commands load.
 */
final class ArchiveTraining {
    private static final String EXPERIMENT = """
            question: Does it start fast?
            workload: broadcast
            node: broadcast
            options: {time-limit: 2, rate: 50, nemesis: partition}
            matrix:
              node-count: [2, 3]
            expectations:
              - verdict: valid
            """;

    /** Only a dry run reads this system, so that the training starts no server. */
    private static final String SYSTEM = """
            question: Does a test of servers start fast?
            services:
              web: {command: [sleep, "1"], ready: 8000}
            workload:
              port: 8000
              requests:
                order: {value: $unique, http: POST /orders, send: {number: $value}}
                orders: {read-only: true, at-end: only, http: GET /orders, reply: [int]}
              check: {once: {request: order, effects: orders}}
            """;

    private ArchiveTraining() {}

    /** Leaves its results in the current directory. */
    public static void main(String[] args) throws IOException {
        Files.writeString(Path.of("training.yaml"), EXPERIMENT);
        Files.writeString(Path.of("system.yaml"), SYSTEM);
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        for (String command : List.of(
                "run training.yaml --dry-run",
                "run training.yaml --dry-run --node /bin/cat",
                "run training.yaml",
                "run system.yaml --dry-run",
                "list",
                "show training",
                "--help")) {
            int unused = Main.run(List.of(command.split(" ", -1)), nowhere, nowhere);
        }
    }
}
