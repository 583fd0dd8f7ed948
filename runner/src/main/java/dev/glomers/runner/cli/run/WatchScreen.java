package dev.glomers.runner.cli.run;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.FileToRead;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Reuse;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.cli.summary.RunScreen;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Challenges;
import dev.glomers.runner.programs.choice.Challenge;
import dev.glomers.runner.run.RunEvent;
import dev.glomers.runner.run.RunEvent.CellEnded;
import dev.glomers.runner.run.SourceFiles;
import dev.glomers.runner.support.DisplayWidth;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows how many tests passed, and the first failure with its cause: in one position on a terminal, elsewhere after each
 * round.
 */
final class WatchScreen {
    private static final String HOME = "\u001b[H";
    private static final String CLEAR_REST_OF_LINE = "\u001b[K";
    private static final String CLEAR_BELOW = "\u001b[J";
    private static final int WIDTH = 80;
    private static final int MAX_LINES = 8;

    private final Terminal terminal;
    private final String title;
    private final Map<String, State> states = new LinkedHashMap<>();
    private final Map<String, CellEnded> failures = new LinkedHashMap<>();
    /** The cells' names for people, by id. */
    private final Map<String, String> names = new LinkedHashMap<>();

    private String reason = "";
    private String doing = "";
    private String engine = "";
    private String watched = "";
    private String skipped = "";
    private String warning = "";
    /** What the verdicts rest on, once all tests of a round have passed. */
    private String basis = "";

    private List<String> problem = List.of();
    private @Nullable Path directory;
    /** For a log, which still names the files of a round after the next one has replaced them. */
    private @Nullable Path index;

    private enum State {
        WAITS("·", Style.FAINT),
        RUNS("…", Style.BOLD),
        PASSED("✓", Style.GOOD),
        UNDECIDED("?", Style.DOUBTFUL),
        FAILED("✗", Style.BAD);

        private final String sign;
        private final Style style;

        State(String sign, Style style) {
            this.sign = sign;
            this.style = style;
        }

        static State of(Outcome outcome) {
            return switch (outcome) {
                case PASSED -> PASSED;
                case UNDECIDED, UNFINISHED -> UNDECIDED;
                case FAILED -> FAILED;
            };
        }
    }

    WatchScreen(Terminal terminal, String title) {
        OptionalInt width = OptionalInt.of(terminal.width().orElse(WIDTH));
        this.terminal = new Terminal(terminal.out(), terminal.isInteractive(), terminal.hasColour(), width);
        this.title = title;
    }

    synchronized void begin(List<Path> changed, SourceFiles files) {
        states.clear();
        failures.clear();
        problem = List.of();
        warning = "";
        basis = "";
        directory = null;
        String time = LocalTime.now().truncatedTo(ChronoUnit.SECONDS).toString();
        String others = changed.size() > 1 ? " and " + (changed.size() - 1) + " more" : "";
        reason = (changed.isEmpty() ? "started" : changed.get(0).getFileName() + others + " saved") + " at " + time;
        watched = files.describe();
        show("starting");
    }

    synchronized void building(String command) {
        show("building: " + command);
    }

    synchronized void notBuilt(RunEvent.BuildEnded failure) {
        problem = failure.output().isEmpty() ? List.of(failure.explanation()) : failure.output();
        showEnd("The build failed");
    }

    synchronized void problem(String text) {
        problem = text.lines().toList();
        showEnd("The tests did not run");
    }

    /** Remembers the picked challenges for which a directory has no program. */
    synchronized void programs(List<Cell> tested, List<Cell> picked) {
        List<String> without = new ArrayList<>(
                Challenges.of(picked).stream().map(Challenge::label).toList());
        Challenges.of(tested).forEach(challenge -> without.remove(challenge.label()));
        skipped = without.isEmpty() ? "" : "No program was found for " + String.join(", ", without) + ". ";
    }

    synchronized void testing(NewRun planned, Path run) {
        planned.cells().forEach(cell -> states.put(cell.id(), State.WAITS));
        engine = "Tests run on " + planned.chosen().describe() + " ";
        directory = run;
        show("testing");
    }

    synchronized void accept(RunEvent event) {
        if (event instanceof RunEvent.CellBegan cell) {
            states.put(cell.cell(), State.RUNS);
            names.put(cell.cell(), cell.shown());
        } else if (event instanceof CellEnded cell) {
            states.put(cell.cell(), State.of(cell.outcome()));
            if (cell.outcome() != Outcome.PASSED) {
                failures.put(cell.cell(), cell);
            }
        }
        show("testing");
    }

    synchronized boolean hasFailures() {
        return !failures.isEmpty();
    }

    synchronized void end(Run run, Path index) {
        this.index = terminal.isInteractive() ? null : index;
        warning = run.cells().stream()
                .flatMap(cell -> RunScreen.ownWarnings(cell).stream()
                        .map(text -> this.index == null
                                ? FileToRead.withPaths(Archive.cellFolder(run.directory(), cell.id()), text)
                                : FileToRead.withoutLogs(text))
                        .map(text -> name(cell.id()) + ": warning: " + Terminal.printable(text)))
                .findFirst()
                .orElse("");
        basis = Stream.concat(
                        Reuse.of(run).sentences(ZonedDateTime.now(ZoneId.systemDefault())).stream(),
                        RunScreen.basis(run).filter(any -> !hasFailures()).stream())
                .collect(Collectors.joining(" "));
        showEnd("");
    }

    private void show(String now) {
        boolean isNew = !doing.equals(now);
        doing = now;
        if (terminal.isInteractive()) {
            StringBuilder text = new StringBuilder(HOME);
            terminal.linesOf(this::print)
                    .forEach(
                            line -> text.append(line).append(CLEAR_REST_OF_LINE).append(System.lineSeparator()));
            terminal.out().print(text.append(CLEAR_BELOW));
            terminal.out().flush();
        } else if (isNew) {
            terminal.println(Terminal.printable(title + "  " + reason + ": ") + count());
        }
    }

    private void showEnd(String now) {
        doing = now;
        show(now);
        if (!terminal.isInteractive()) {
            print(terminal);
        }
    }

    private void print(Terminal screen) {
        screen.println(screen.styled(Terminal.printable(title), Style.BOLD) + "  " + Terminal.printable(reason));
        screen.println(count());
        screen.println();
        if (problem.isEmpty()) {
            signs().forEach(screen::println);
            firstFailure().ifPresent(failure -> printFailure(failure, screen));
        }
        problem.forEach(line -> screen.folded(Terminal.printable(line), "  ").forEach(screen::println));
        if (!basis.isEmpty()) {
            screen.println();
            screen.text(basis);
        }
        if (!warning.isEmpty()) {
            screen.println();
            screen.text(warning, Style.DOUBTFUL);
        }
        screen.println();
        screen.text(skipped + engine + watched + " Ctrl-C ends this.", Style.FAINT);
    }

    private String count() {
        long passed = count(State.PASSED);
        long failed = count(State.FAILED);
        long undecided = count(State.UNDECIDED);
        List<String> parts = new ArrayList<>();
        if (failed > 0) {
            parts.add(terminal.styled(failed + " failed", Style.BAD));
        }
        if (undecided > 0) {
            parts.add(terminal.styled(undecided + " undecided", Style.DOUBTFUL));
        }
        if (passed > 0) {
            String all = passed == 2 ? "both" : "all " + passed;
            parts.add(terminal.styled((passed > 1 && passed == states.size() ? all : passed) + " passed", Style.GOOD));
        }
        if (!doing.isEmpty()) {
            long left = states.size() - passed - undecided - failed;
            parts.add(
                    problem.isEmpty()
                            ? Terminal.printable(doing) + (left == 0 ? "" : ", " + left + " left")
                            : terminal.styled(doing, Style.BAD));
        }
        return String.join(", ", parts);
    }

    private long count(State state) {
        return states.values().stream().filter(each -> each == state).count();
    }

    /** {@code ✓ 1-echo  ✗ 3b-multi-node}, in several lines. */
    private List<String> signs() {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        int used = 0;
        for (Map.Entry<String, State> each : states.entrySet()) {
            String text = each.getValue().sign + " " + name(each.getKey());
            int length = DisplayWidth.width(text) + 2;
            if (used > 0 && used + length > terminal.columns()) {
                lines.add(line.toString());
                line.setLength(0);
                used = 0;
            }
            line.append(terminal.styled(text, each.getValue().style)).append("  ");
            used += length;
        }
        lines.add(line.toString());
        return lines;
    }

    /**
     * The first in the order of the experiment, because later challenges build on earlier ones, but unanswered ones
     * come later, and undecided ones last.
     */
    private Optional<CellEnded> firstFailure() {
        return states.keySet().stream()
                .filter(failures::containsKey)
                .map(failures::get)
                .min(Comparator.comparing((CellEnded test) -> test.outcome() != Outcome.FAILED)
                        .thenComparing(CellEnded::isUnanswered));
    }

    private String name(String cell) {
        return Terminal.printable(names.getOrDefault(cell, cell));
    }

    private void printFailure(CellEnded failure, Terminal screen) {
        screen.println();
        String explanation = index == null ? failure.explanation() : FileToRead.withoutLogs(failure.explanation());
        String text = explanation.isEmpty() ? failure.status().label() : explanation;
        State state = State.of(failure.outcome());
        List<String> remark = terminal.remarkLines(Terminal.printable(failure.shown()), state.style, text);
        screen.println(screen.styled(state.sign, state.style) + remark.get(0).substring(1));
        remark.stream().limit(MAX_LINES).skip(1).forEach(screen::println);
        if (remark.size() > MAX_LINES) {
            screen.println("  …");
        }
        if (index != null) {
            screen.println("  " + index);
        } else if (directory != null) {
            screen.println("  " + Archive.cellFolder(directory, failure.cell()).resolve("cell.html"));
        }
    }
}
