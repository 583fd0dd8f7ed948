package dev.glomers.runner.run;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.FileToRead;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An event of a run. The components of each record are the keys in {@code --log-format json}: output-1.schema.json. */
public sealed interface RunEvent {
    /** {@code cell-began} */
    default String event() {
        return getClass().getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    /** @param there how many cells were already finished */
    record RunBegan(
            @JsonUnwrapped @JsonIncludeProperties({"experiment", "runId", "engine", "engineReason", "harness", "seed"})
            RunManifest run,

            String folder,
            int planned,
            int there)
            implements RunEvent {
        public RunBegan(RunManifest run, Path folder, int there) {
            this(run, folder.toString(), run.plan().size(), there);
        }
    }

    /** Nodes are built before the first cell begins. */
    record BuildBegan(String node, String build) implements RunEvent {}

    /** A project's tool is missing, so the programs of an earlier build run. */
    record BuildSkipped(String node, String warning) implements RunEvent {}

    /**
     * The explanation says why the build failed, and {@code read} is the file with its output. After a failure,
     * {@code output} has the lines to show. A failure is partial if other programs of the node can still be tested.
     */
    record BuildEnded(
            String node,
            boolean built,
            double durationS,
            String explanation,
            String read,
            @JsonIgnore List<String> output,
            @JsonIgnore boolean isPartial)
            implements RunEvent {}

    /** @param changes what differs from the record that the test had when it last ran */
    record CellBegan(
            @JsonIgnore String shown,
            String cell,
            String folder,
            List<String> argv,
            @JsonIgnore List<String> changes) implements RunEvent {
        /** {@code 3b runs again: ./node.py has changed, and 2 more.} */
        public Optional<String> whyAgain() {
            String more = changes.size() > 1 ? ", and " + (changes.size() - 1) + " more" : "";
            return changes.stream().findFirst().map(first -> shown + " runs again: " + first + more + ".");
        }
    }

    /**
     * A cell is still running. This comes about once a second, but logs keep only the events that are meant for them.
     *
     * @param elapsedS the time on the test's clock, which is usually virtual
     */
    record CellRunning(
            @JsonIgnore String shown, @JsonIgnore boolean isForLogs, String cell, double elapsedS, String progress)
            implements RunEvent {}

    /** A cell's own test has passed in this time. The search for races that follows can still fail the cell. */
    record RaceSearchBegan(@JsonIgnore String shown, String cell, double durationS) implements RunEvent {}

    /**
     * The times are CPU time, unless the user's budget is wall-clock time. They leave out the reruns of a failure.
     *
     * @param budgetS null unless the user has given a time
     */
    record RaceSearchEnded(
            String cell, double spentS, @Nullable Double budgetS, long preemptions) implements RunEvent {}

    /**
     * A cell ended, or a try that will be repeated because of {@code retryReason}. If no request had an answer, the
     * node may not know this workload yet. {@code read} is the file that says why there is no verdict.
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record CellEnded(
            @JsonIgnore String retryReason,
            @JsonIgnore String shown,
            @JsonIgnore boolean isUnanswered,
            Outcome outcome,
            @JsonIgnore boolean isReused,
            String cell,
            CellStatus status,
            Grade grade,
            int tries,
            double durationS,
            String explanation,
            @Nullable String read)
            implements RunEvent {
        /** @param folder where the files of the cell or the try are */
        public CellEnded(CellRecord cell, Path folder, String retryReason) {
            this(
                    retryReason,
                    cell.readableId(),
                    Double.valueOf(0).equals(cell.metric(Metric.OK_COUNT)),
                    cell.outcome(),
                    cell.reusedFrom() != null,
                    cell.id(),
                    cell.status(),
                    cell.grade(),
                    cell.tries(),
                    cell.duration().toMillis() / 1000.0,
                    FileToRead.withPaths(folder, cell.explanation()),
                    FileToRead.in(folder, cell).map(Path::toString).orElse(null));
        }

        @Override
        public String event() {
            return retryReason.isEmpty() ? "cell-ended" : "try-failed";
        }
    }

    /**
     * The run goes on with more seeds, because its answer is still open.
     *
     * @param repeats how many the undecided configurations will have
     * @param planned the tests of the whole run
     */
    record RepeatsAdded(int configurations, int repeats, int planned) implements RunEvent {}

    record RunEnded(boolean stopped, Outcome outcome, long met, long missed, long disturbed, long notRun, String report)
            implements RunEvent {
        public RunEnded(Run run, boolean stopped) {
            this(
                    stopped,
                    run.outcome(),
                    run.met(),
                    count(run, cell -> cell.grade() == Grade.MISSED),
                    count(run, cell -> cell.grade() == Grade.DISTURBED),
                    count(run, cell -> cell.status() == CellStatus.NOT_RUN),
                    run.directory().resolve("report.html").toString());
        }

        private static long count(Run run, Predicate<CellRecord> which) {
            return run.cells().stream().filter(which).count();
        }
    }
}
