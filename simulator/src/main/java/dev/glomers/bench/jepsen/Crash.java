package dev.glomers.bench.jepsen;

import dev.glomers.bench.process.NodeEnd;
import dev.glomers.bench.process.os.MachineLimits;
import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.warning.MalformedReplies;
import dev.glomers.wire.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Why a test of Maelstrom ended without a verdict, from its log. Most often, a node is the cause.
 *
 * @param found the parts of the log's words that differ between tests
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/v0.2.4/src/maelstrom/db.clj">maelstrom.db, which starts
 *     nodes and waits for init_ok</a>
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/v0.2.4/src/maelstrom/process.clj">maelstrom.process, whose
 *     stop-node! detects crashed nodes</a>
 */
record Crash(Kind kind, List<String> found, List<String> rest) {
    /** Each kind with Maelstrom's words for it. */
    enum Kind {
        /** The status is 128 plus the signal's number if a signal killed the node. */
        NODE_DIED("Node (\\S+) crashed with exit status (-?\\d{1,9})\\."),
        /** With the operating system's error: {@code error=2, No such file or directory}. */
        NOT_STARTED("Cannot run program \"(.*?)\"(?: \\(in directory \"[^\"]*\"\\))?: (.*)"),
        /** A node that is running did not answer init within 10 s. */
        NO_INIT("Expected node (\\S+) to respond to an init message, but node did not"),
        OTHER_THAN_INIT_OK("Expected an init_ok message, but node responded with (.*)"),
        /** The first request was answered with an error: a map with {@code :code}, {@code :name}, {@code :body}. */
        REFUSED("throw\\+: (\\{:type :rpc-error.*)"),
        /** The answer to the first request after init is malformed. The request follows as EDN, and then the reason. */
        MALFORMED_SET_UP("Malformed RPC response\\. Maelstrom sent node (\\S+) the following request:"),
        /** The first request after init was not answered in time. */
        SET_UP_TIMED_OUT(": Client read timeout$"),
        /** Another reason, in the harness's words, which no pattern knows. */
        OTHER("(?!)");

        private final Pattern words;

        Kind(String words) {
            this.words = Pattern.compile(words);
        }
    }

    private static final String STDERR = "And to STDERR:";
    /** The statuses of a shell that could not run a program. */
    private static final List<Integer> OF_SHELL = List.of(126, 127);
    /** An exception's class before its message. For files, the message is only a path, so the class stays. */
    private static final Pattern CLASS = Pattern.compile(
            "(?:Caused by: )?(?:java\\.nio\\.file\\.(?=\\w+: )|(?:[A-Za-z0-9_$]+\\.)+[A-Za-z0-9_$]+: )(.*)");

    /** Reads the lines of an exception, with its causes. */
    static Crash of(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            if (i > 0 && !lines.get(i).startsWith("Caused by: ")) {
                continue;
            }
            for (Kind kind : Kind.values()) {
                Matcher words = kind.words.matcher(lines.get(i));
                if (words.find()) {
                    List<String> found = IntStream.rangeClosed(1, words.groupCount())
                            .mapToObj(words::group)
                            .toList();
                    return new Crash(kind, found, lines.subList(i + 1, lines.size()));
                }
            }
        }
        Matcher named = CLASS.matcher(lines.get(0));
        return new Crash(Kind.OTHER, List.of(named.matches() ? named.group(1) : lines.get(0)), List.of());
    }

    /** The node whose log may say more; may be empty. */
    String node() {
        return switch (kind) {
            case NODE_DIED, NO_INIT, MALFORMED_SET_UP -> found.get(0);
            default -> "";
        };
    }

    /** Whether its sentence also has the last error in the node's log. */
    boolean isAboutTheLog(TestLogs logs) {
        return kind == Kind.NODE_DIED || kind == Kind.NO_INIT && !logs.isMuted(node());
    }

    /** Whether a busy machine can be the cause. */
    boolean isLateStart(TestLogs logs) {
        return switch (kind) {
            case NO_INIT -> !logs.isMuted(node()) && logs.silence(node()).kind() == Warning.Kind.LATE_START;
            case SET_UP_TIMED_OUT ->
                logs.harness().mutings().isEmpty() && logs.nodes().panics().isEmpty();
            default -> false;
        };
    }

    /** The sentence that explains it. Empty if no node is the cause, or if another sentence says more. */
    String explain(TestLogs logs) {
        return switch (kind) {
            case NODE_DIED -> death(Integer.parseInt(found.get(1)), logs);
            case NOT_STARTED ->
                notStarted(found.get(0), found.get(1), logs.context().executable());
            case NO_INIT -> logs.isMuted(node()) ? "" : logs.silence(node()).text();
            case OTHER_THAN_INIT_OK, REFUSED -> {
                String request = logs.harness().has(HarnessLog.Fact.BEGUN) ? "the first request" : "init";
                Sentences refusal = new Sentences(
                        "A node did not answer " + request + " as it must",
                        "answer init with init_ok, and topology with topology_ok",
                        "It sent: " + json(found.get(0)));
                yield logs.setupFailure(true).orElse(refusal.text());
            }
            case MALFORMED_SET_UP ->
                "Node " + node() + " answered the first request after init with a malformed message: "
                        + MalformedReplies.reason(String.join("\n", rest)) + ". The request was "
                        + json(nextParagraph()) + ".";
            case SET_UP_TIMED_OUT -> logs.harness().mutings().isEmpty() ? timeout(logs) : "";
            case OTHER -> "";
        };
    }

    private String death(int status, TestLogs logs) {
        // If there was nothing on stdout, the next paragraph is the heading of stderr.
        boolean hasPrinted = !nextParagraph().equals(STDERR);
        String lastLine = logs.nodes().lastLine(node());
        NodeEnd end = new NodeEnd(
                status,
                logs.nodes().panic(node()),
                lastLine.isEmpty() ? lastLineOfStderr() : lastLine,
                status == 0 ? logs.longestMessage(node()) : 0);
        Sentences why = end.crash(hasPrinted ? "" : suspicion(status, logs), hasPrinted);
        return why.after("Node " + node() + " ").text();
    }

    /** A sentence on why a program that never answered can't run; may be empty. */
    private static String suspicion(int status, TestLogs logs) {
        Optional<Path> executable = logs.context().executable();
        return executable
                .filter(file -> OF_SHELL.contains(status))
                .flatMap(file -> new ProgramFile(file).problem().map(what -> file + ": " + what))
                .or(() -> logs.harness()
                        .program()
                        .or(() -> executable.map(Path::toString))
                        .flatMap(path ->
                                NodeProgram.of(path, executable).suspicion().map(what -> path + ": " + what)))
                // The harness only knows the shell that starts a node in the node's own directory.
                .or(() -> executable.flatMap(
                        file -> new ProgramFile(file).suspicion().map(what -> file + ": " + what)))
                .map(Sentences::sentence)
                .orElse("");
    }

    private static String notStarted(String program, String why, Optional<Path> executable) {
        // Maelstrom uses the whole path of a node, but only the names of its own tools.
        return program.contains("/")
                ? MachineLimits.ofHarness(why)
                        .orElseGet(() -> "The nodes could not be started: "
                                + NodeProgram.launchFailure(program, why, executable) + ".")
                : HarnessLog.missing(program);
    }

    private static String timeout(TestLogs logs) {
        String meanwhile = logs.meanwhile();
        Sentences late = new Sentences(
                "A node did not answer the first request after init within 5 s, Maelstrom's limit." + meanwhile,
                meanwhile.isEmpty()
                        ? "answer it; in broadcast, this is topology, with topology_ok"
                        : "run it again when the machine is less busy");
        return meanwhile.isEmpty() ? logs.setupFailure(false).orElse(late.text()) : late.text();
    }

    /** Some EDN as JSON, which authors of nodes know; as it is if it was cut. */
    private static String json(String edn) {
        Object read = Edn.readOrNull(edn);
        Object value = EdnMap.of(read).has("body") ? EdnMap.of(read).get("body") : read;
        return QuotedOutput.of(value == null ? edn : Json.text(EdnJson.of(value)));
    }

    private String nextParagraph() {
        return rest.stream()
                .map(String::strip)
                .dropWhile(String::isEmpty)
                .takeWhile(line -> !line.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private String lastLineOfStderr() {
        return rest.stream()
                .dropWhile(line -> !line.equals(STDERR))
                .skip(1)
                .takeWhile(line -> !line.startsWith("Full STDERR logs are available in"))
                .filter(line -> !line.isBlank())
                .reduce("", (first, second) -> second);
    }
}
