package dev.glomers.bench.jepsen;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.tracer.NodeCpu;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * How often programs slept beyond the tracer's control or seemed to wait in a loop, and the CPU time of nodes, also
 * in a busy second.
 *
 * @param startSeconds the CPU time of the slowest start of a node
 * @param firstCause a sentence that names the program and the syscall of the first sleep or loop; may be empty
 */
public record TracerReport(
        long sleeps,
        long loops,
        double firstLoopSeconds,
        double nodeSeconds,
        double busiestSecond,
        double startSeconds,
        String firstCause) {
    /** Where the tracer writes its report on a whole harness, below the directory of the test. */
    public static final String FILE = "store/virtual-time.json";

    /**
     * How often the tracer had to rely on real time before the analysis began, after these seconds. Then the test
     * may not repeat.
     */
    public long guesses(double timeLimit) {
        return sleeps + (firstLoopSeconds > timeLimit ? 0 : loops);
    }

    /** The warnings about a test with this time limit in seconds. */
    public List<Warning> warnings(double timeLimit) {
        List<Warning> warnings = new ArrayList<>();
        long guesses = guesses(timeLimit);
        if (guesses > 0) {
            warnings.add(new Warning(
                    Warning.Kind.NONDETERMINISM,
                    "",
                    Sentences.more(
                            "This test may not reproduce from its seed: " + Plural.of(guesses, "time")
                                    + ", a program waited in a way that virtual time can't control.",
                            firstCause)));
        }
        Duration start = Duration.ofMillis(Math.round(startSeconds * 1000));
        if (start.compareTo(TestPlan.MAELSTROM_INIT_TIMEOUT) > 0) {
            Sentences advice = NodeCpu.slowStart(start, TestPlan.MAELSTROM_INIT_TIMEOUT);
            warnings.add(new Warning(Warning.Kind.SLOW_START, "", advice.after("A node ")));
        }
        NodeCpu.warning(busiestSecond).ifPresent(text -> warnings.add(new Warning(Warning.Kind.BUSY_NODE, "", text)));
        return warnings;
    }

    /** Reads the tracer's report. Empty if there is none, because the test was killed. */
    public static Optional<TracerReport> read(Path directory, List<String> argv) {
        return report(directory).filter(report -> report.has("programs")).map(report -> read(report, argv));
    }

    /** What a test that was killed was doing; empty if it was not traced. */
    public static Optional<String> lastSeen(Path directory) {
        return report(directory)
                .filter(report -> report.has("lastSeen"))
                .map(report -> "%s at %s s of virtual time, and nothing else had happened for %s s"
                        .formatted(
                                report.path("lastSeen").asString(),
                                report.path("virtualSeconds").asLong(),
                                report.path("secondsWithoutProgress").asLong()));
    }

    private static Optional<JsonNode> report(Path directory) {
        try {
            return Optional.of(new JsonMapper().readTree(Files.readString(directory.resolve(FILE))));
        } catch (IOException | JacksonException e) {
            return Optional.empty();
        }
    }

    private static TracerReport read(JsonNode report, List<String> argv) {
        String node = argv.get(argv.indexOf("--bin") + 1);
        double nodeSeconds = 0;
        double busiestSecond = 0;
        double startSeconds = 0;
        for (JsonNode program : report.path("programs")) {
            if (program.path("command").asString("").contains(node)) {
                nodeSeconds += program.path("cpuSeconds").asDouble();
                busiestSecond =
                        Math.max(busiestSecond, program.path("busiestSecond").asDouble());
                startSeconds =
                        Math.max(startSeconds, program.path("startSeconds").asDouble(0));
            }
        }
        long sleeps = report.path("sleptInKernel").asLong();
        long loops = report.path("interruptedLoops").asLong();
        return new TracerReport(
                sleeps,
                loops,
                report.path("interruptedAt").asDouble(),
                nodeSeconds,
                busiestSecond,
                startSeconds,
                describe(report.path(sleeps > 0 ? "firstSleep" : "firstLoop")));
    }

    private static String describe(JsonNode cause) {
        if (cause.isMissingNode()) {
            return "";
        }
        String syscall = cause.path("syscall").asString("-");
        return "It first happened at "
                + Seconds.shown(Math.round(cause.path("atSeconds").asDouble() * 1e9)) + ", in thread "
                + cause.path("thread").asLong() + " of "
                + cause.path("program").asString("?")
                + (syscall.equals("-") ? "." : ", in the system call " + syscall + ".");
    }
}
