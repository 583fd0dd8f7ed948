package dev.glomers.runner.run;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.glomers.bench.spelling.ShellWords;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.FileToRead;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An event of a run. The components of each record are the keys in {@code --log-format json}: docs/archive.md. */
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

    /** The explanation says why the build failed, and {@code read} is the file with its output. */
    record BuildEnded(String node, boolean built, double durationS, String explanation, String read)
            implements RunEvent {}

    record CellBegan(@JsonIgnore String shown, String cell, String folder, List<String> argv) implements RunEvent {}

    /**
     * A cell ended, or a try that will be repeated because of {@code retryReason}. If no request had an answer, the node may not know
     * this workload yet. {@code read} is the file that says why there is no verdict.
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record CellEnded(
            @JsonIgnore String retryReason,
            @JsonIgnore String shown,
            @JsonIgnore boolean isUnanswered,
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

    record RunEnded(boolean stopped, long met, long missed, long disturbed, long notRun, String report)
            implements RunEvent {
        public RunEnded(Run run, boolean stopped) {
            this(
                    stopped,
                    count(run, cell -> cell.grade() == Grade.MET),
                    count(run, cell -> cell.grade() == Grade.MISSED),
                    count(run, cell -> cell.grade() == Grade.DISTURBED),
                    count(run, cell -> cell.status() == CellStatus.NOT_RUN),
                    run.directory().resolve("report.html").toString());
        }

        private static long count(Run run, Predicate<CellRecord> which) {
            return run.cells().stream().filter(which).count();
        }
    }

    /** Writes {@code run.log}, with a line for each event of a run. */
    public record RunLog(RunWriter writer, Clock clock) implements Consumer<RunEvent> {
        @Override
        public void accept(RunEvent event) {
            writer.log(clock.instant(), text(event));
        }

        private String text(RunEvent event) {
            if (event instanceof RunEvent.RunBegan run) {
                RunManifest manifest = run.run();
                List<RunManifest.Resumption> resumptions = manifest.resumptions();
                boolean isResumed = !resumptions.isEmpty();
                List<String> argv =
                        isResumed ? resumptions.get(resumptions.size() - 1).argv() : manifest.argv();
                return "run %s: %s of %s cells, on %s (%s; %s); seed %s; %s"
                        .formatted(
                                isResumed ? "resumes" : "begins",
                                isResumed ? run.planned() - run.there() + " left" : "all",
                                run.planned(),
                                manifest.engine(),
                                manifest.harness(),
                                manifest.engineReason(),
                                manifest.seed(),
                                argv.isEmpty() ? "no command line" : "glomers " + ShellWords.join(argv));
            }
            if (event instanceof RunEvent.BuildBegan build) {
                return "build begins: " + build.node() + ": " + build.build();
            }
            if (event instanceof RunEvent.BuildEnded build) {
                return "build ends: %s: %s; took %s%s"
                        .formatted(
                                build.node(),
                                build.built() ? "built" : "not built: " + build.explanation(),
                                Timing.show(build.durationS()),
                                read(build.read()));
            }
            if (event instanceof RunEvent.CellBegan cell) {
                return "cell begins: " + cell.cell() + ": " + ShellWords.join(cell.argv());
            }
            if (event instanceof RunEvent.CellEnded cell) {
                String grade = cell.grade() == Grade.NONE
                        ? ""
                        : ", expectations " + cell.grade().label();
                String outcome = cell.cell() + ": " + cell.status().label() + grade
                        + (cell.explanation().isEmpty() ? "" : ": " + inRun(Advice.onOneLine(cell.explanation())));
                if (cell.retryReason().isEmpty()) {
                    return "cell ends: " + outcome + "; took " + Timing.show(cell.durationS()) + read(cell.read());
                }
                return cell.grade() == Grade.DISTURBED
                        ? "try " + cell.tries() + " was disturbed: " + outcome + "; " + cell.retryReason()
                        : "try " + cell.tries() + " failed: " + outcome + read(cell.read());
            }
            RunEvent.RunEnded run = (RunEvent.RunEnded) event;
            return "run %s: %s met, %s missed%s, %s not run"
                    .formatted(
                            run.stopped() ? "was stopped" : "ends",
                            run.met(),
                            run.missed(),
                            run.disturbed() == 0 ? "" : ", " + run.disturbed() + " disturbed",
                            run.notRun());
        }

        private String read(@Nullable String file) {
            return file == null ? "" : "; read " + inRun(file);
        }

        /** With paths that start in the run's folder, where the log is. */
        private String inRun(String text) {
            return text.replace(writer.directory() + "/", "");
        }
    }
}
