package dev.glomers.runner.cli.run;

import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.ChallengeCase;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.RunEvent;
import dev.glomers.runner.run.RunEvent.CellEnded;
import dev.glomers.runner.run.Timing;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Shows a run's progress on one line, which a log gets now and then. Each challenge of a user's solution also gets a line as
 * soon as its verdict is known. With {@code --verbose}, each test gets several.
 */
final class TextProgress implements ProgressOption.Progress {
    private static final int BAR_COLUMNS = 16;

    /** A new seed, for example, is another change in each test. The run's log has them all. */
    private static final int MAX_CHANGES = 5;

    private final Terminal terminal;
    private final TimeLeft left;
    private final boolean isVerbose;
    private final boolean listsVerdicts;
    private final BarLine line;
    private final Supplier<Duration> elapsed = SearchBudget.stopwatch();
    /** What each running test is doing, by its id. */
    private final Map<String, String> running = new LinkedHashMap<>();
    /** The seconds that a test took without its search for races, by its id. */
    private final Map<String, Double> raceSearches = new TreeMap<>();

    /** Those that have been named as the reason why a test runs again. */
    private final Set<String> changes = new HashSet<>();

    /** Says why the run goes on after its first tests. */
    private String round = "";

    private int done;
    private int missed;

    TextProgress(Terminal terminal, TimeLeft left, boolean isVerbose, List<Cell> cells) {
        this.terminal = terminal;
        this.left = left;
        this.isVerbose = isVerbose;
        this.listsVerdicts = !isVerbose
                && cells.stream().filter(TextProgress::isUsersChallenge).count() > 1;
        this.line = new BarLine(terminal);
        line.follow(this::status);
    }

    /** The example nodes end too soon for such lines, and a class or a matrix has too many tests. */
    private static boolean isUsersChallenge(Cell cell) {
        return cell.node() instanceof NodeSpec.Command
                && cell.id().equals(cell.name())
                && ChallengeCase.isChallenge(cell);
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
            sayWhyAgain(test);
            detail(test.shown() + ": " + ShellWords.join(test.argv()));
            detail(test.shown() + ": files in " + test.folder());
        } else if (event instanceof RunEvent.CellRunning test) {
            String doing = raceSearches.containsKey(test.cell()) ? "searching for races" : test.progress();
            running.put(test.cell(), doing + " in " + test.shown());
        } else if (event instanceof RunEvent.RaceSearchBegan search) {
            raceSearches.put(search.cell(), search.durationS());
            running.remove(search.cell());
            left.halve(search.cell());
            list(search.shown(), "valid so far; a search for races follows");
            detail("%s: valid so far, in %s. Searching for races can still fail it."
                    .formatted(search.shown(), Timing.show(search.durationS())));
        } else if (event instanceof RunEvent.RepeatsAdded added) {
            round = added.repeats() + " seeds for " + Plural.of(added.configurations(), "undecided configuration")
                    + ": ";
        } else if (event instanceof CellEnded test) {
            ended(test);
        }
    }

    /** One change usually makes many tests run again, so only the first of them gets a line. */
    private void sayWhyAgain(RunEvent.CellBegan test) {
        if (changes.size() < MAX_CHANGES
                && !test.changes().isEmpty()
                && changes.add(test.changes().get(0))) {
            test.whyAgain().ifPresent(text -> line.printAbove(() -> System.err.println(Terminal.printable(text))));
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
        missed += test.grade() == Grade.MISSED && test.outcome() == Outcome.FAILED ? 1 : 0;
        boolean isNews = !raceSearches.containsKey(test.cell()) || test.status() != CellStatus.VALID;
        if (isNews && test.grade() != Grade.NONE) {
            list(test.shown(), result(test));
        }
        detail("[%s/%s] %s: %s%s".formatted(done, left.tests(), test.shown(), result(test), read));
    }

    private String result(CellEnded test) {
        String result =
                test.status().label() + (test.isReused() ? ", unchanged" : " in " + Timing.show(test.durationS()));
        Double searchBegan = raceSearches.get(test.cell());
        if (searchBegan != null) {
            String failed =
                    test.status() != CellStatus.VALID && test.outcome() == Outcome.FAILED ? ", which failed it" : "";
            result += " (" + Timing.show(test.durationS() - searchBegan) + " in the search for races" + failed + ")";
        }
        if (test.status() == CellStatus.VALID && test.outcome() == Outcome.UNFINISHED) {
            return result + ", but unfinished";
        }
        return switch (test.grade()) {
            case MISSED -> result + (test.outcome() == Outcome.UNDECIDED ? ", undecided" : ", expectations missed");
            case DISTURBED -> result + ", not judged because the machine was busy";
            case MET, NONE -> result;
        };
    }

    private void print(String text) {
        line.printAbove(() -> terminal.text(text));
    }

    /** These lines go to stderr like all progress, since their order depends on the machine. */
    private void list(String test, String verdict) {
        if (listsVerdicts) {
            line.printAbove(() -> System.err.println(Terminal.printable("  " + test + ": " + verdict)));
        }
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
        return (terminal.isInteractive() ? bar : "") + round + done + "/" + Plural.of(left.tests(), "test")
                + (missed == 0 ? "" : ", " + missed + " failed")
                + TimeLeft.clause(left.after(elapsed.get()))
                + running.values().stream().findFirst().map("; "::concat).orElse("");
    }

    @Override
    public void close() {
        line.close();
    }
}
