package dev.glomers.runner.cli.run;

import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.run.RunEvent;
import dev.glomers.runner.run.RunEvent.CellEnded;
import dev.glomers.runner.run.Timing;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Shows a run's progress on one line, which a log gets now and then. With {@code --verbose}, each test also gets its own. */
final class TextProgress implements ProgressOption.Progress {
    private static final int BAR_COLUMNS = 16;

    private final Terminal terminal;
    private final TimeLeft left;
    private final boolean isVerbose;
    private final BarLine line;
    private final Supplier<Duration> elapsed = SearchBudget.stopwatch();
    /** What each running test is doing, by its id. */
    private final Map<String, String> running = new LinkedHashMap<>();
    /** The seconds after which a test began its search for races, by its id. */
    private final Map<String, Double> raceSearches = new TreeMap<>();

    private int done;
    private int missed;

    TextProgress(Terminal terminal, TimeLeft left, boolean isVerbose) {
        this.terminal = terminal;
        this.left = left;
        this.isVerbose = isVerbose;
        this.line = new BarLine(terminal);
        line.follow(this::status);
    }

    @Override
    public synchronized void accept(RunEvent event) {
        if (event instanceof RunEvent.BuildBegan build) {
            print("Building " + build.node() + ": " + build.build());
        } else if (event instanceof RunEvent.BuildSkipped skipped) {
            print(skipped.warning());
        } else if (event instanceof RunEvent.BuildEnded build) {
            build.output().forEach(this::print);
            if (build.built()) {
                detail(build.node() + ": built in " + Timing.show(build.durationS()));
            } else {
                print(build.node() + ": not built: " + build.explanation() + "; read " + build.read());
            }
        } else if (event instanceof RunEvent.CellBegan test) {
            running.put(test.cell(), test.shown());
            detail(test.shown() + ": " + ShellWords.join(test.argv()));
            detail(test.shown() + ": files in " + test.folder());
        } else if (event instanceof RunEvent.CellRunning test && !raceSearches.containsKey(test.cell())) {
            running.replace(test.cell(), test.progress() + " in " + test.shown());
        } else if (event instanceof RunEvent.RaceSearchBegan search) {
            raceSearches.put(search.cell(), search.durationS());
            running.put(search.cell(), "searching for races in " + search.shown());
            detail("%s: valid so far, in %s. Searching for races, which can still fail it."
                    .formatted(search.shown(), Timing.show(search.durationS())));
        } else if (event instanceof CellEnded test) {
            ended(test);
        }
    }

    private void ended(CellEnded test) {
        String read = test.read() == null ? "" : "; read " + test.read();
        if (!test.retryReason().isEmpty()) {
            print("%s: trying again after attempt %s because %s%s"
                    .formatted(test.shown(), test.tries(), test.retryReason(), read));
            return;
        }
        running.remove(test.cell());
        left.ended(test.cell());
        done++;
        missed += test.grade() == Grade.MISSED ? 1 : 0;
        detail("[%s/%s] %s: %s%s".formatted(done, left.tests(), test.shown(), result(test), read));
    }

    private String result(CellEnded test) {
        String result = test.status().label() + " in " + Timing.show(test.durationS());
        Double searchBegan = raceSearches.get(test.cell());
        if (searchBegan != null) {
            String failed = test.status() == CellStatus.VALID ? "" : ", which failed it";
            result += " (" + Timing.show(test.durationS() - searchBegan) + " in the search for races" + failed + ")";
        }
        return switch (test.grade()) {
            case MISSED -> result + ", expectations missed";
            case DISTURBED -> result + ", not judged because the machine was busy";
            case MET, NONE -> result;
        };
    }

    private void print(String text) {
        line.printAbove(() -> terminal.text(text));
    }

    private void detail(String text) {
        if (isVerbose) {
            line.printAbove(() -> terminal.println(Terminal.printable(text)));
        }
    }

    /** What changes most often comes last, so that the rest stays in its place. */
    synchronized String status() {
        int filled = BAR_COLUMNS * done / Math.max(1, left.tests());
        String bar = "│" + "█".repeat(filled) + " ".repeat(BAR_COLUMNS - filled) + "│ ";
        return (terminal.isInteractive() ? bar : "") + done + "/" + Plural.of(left.tests(), "test")
                + (missed == 0 ? "" : ", " + missed + " failed")
                + TimeLeft.clause(left.after(elapsed.get()))
                + running.values().stream().findFirst().map("; "::concat).orElse("");
    }

    @Override
    public void close() {
        line.close();
    }
}
