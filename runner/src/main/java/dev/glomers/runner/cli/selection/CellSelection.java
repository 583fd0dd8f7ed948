package dev.glomers.runner.cli.selection;

import dev.glomers.bench.cli.common.HelpHeading;
import dev.glomers.bench.support.Nearest;
import dev.glomers.runner.archive.RunManifest.PlannedCell;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.FurtherRepeats;
import dev.glomers.runner.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** {@code --only} and {@code --cell}: which cells of an experiment or a run a command works on. */
@HelpHeading("Nodes and tests")
public final class CellSelection {
    private static final int SHOWN = 5;

    @Option(
            names = "--only",
            paramLabel = "PATTERN",
            description = "Select the tests whose id, case, challenge or node matches this pattern. In a"
                    + " pattern, `*` matches anything, as in `--only '3*'` or `--only '*strategy=star*'`. To"
                    + " give several patterns, write `--only 3d,3e` or repeat the flag.")
    private List<String> patterns = new ArrayList<>();

    @Option(
            names = "--cell",
            paramLabel = "ID",
            description = "Select the test with this id, such as `nemesis=partition`."
                    + " `glomers run --dry-run` lists the ids.")
    private List<String> ids = new ArrayList<>();

    /** The experiment's cells before the user's nodes replaced its own; empty if they did not. */
    private List<Cell> original = List.of();

    /** The picked cells; all cells if neither option is given. */
    public List<Cell> of(Experiment experiment) {
        List<Cell> cells = new ArrayList<>(experiment.cells());
        // A report names the repeats that a run has added to those of its experiment, so they can be selected, too.
        FurtherRepeats further = new FurtherRepeats(experiment.cells());
        ids.forEach(id -> further.find(id).filter(cell -> !cells.contains(cell)).ifPresent(cells::add));
        List<String> known =
                cells.stream().map(cell -> cell.planned().readableId()).toList();
        for (String id : ids) {
            require(cells.stream().anyMatch(cell -> isNamed(cell.planned(), id)), "--cell", id, known);
        }
        patterns = patterns.stream()
                .flatMap(pattern -> split(pattern, cells).stream())
                .toList();
        for (String pattern : patterns) {
            if (!matchesAny(pattern, cells) && isWithoutNode(pattern, cells)) {
                throw new UserError("--only " + pattern + ": found no node for this challenge; name one with --node "
                        + pattern + "=PATH, or leave the challenge out");
            }
            require(matchesAny(pattern, cells), "--only", pattern, known);
        }
        return cells.stream().filter(this::picks).toList();
    }

    /**
     * The picked cells before the user's nodes replace the experiment's. That can change ids, so in doubt these are all
     * cells.
     */
    public List<Cell> beforeReplacement(Experiment experiment) {
        original = experiment.cells();
        try {
            CellSelection copy = new CellSelection();
            copy.patterns = patterns;
            copy.ids = ids;
            return copy.of(experiment);
        } catch (UserError e) {
            return experiment.cells();
        }
    }

    /**
     * Splits a list such as {@code 3d,3e}. Many ids contain commas, too, so a pattern that matches a cell stays whole.
     */
    private static List<String> split(String pattern, List<Cell> cells) {
        List<String> parts = Stream.of(pattern.split(","))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
        return !matchesAny(pattern, cells) && parts.stream().anyMatch(part -> matchesAny(part, cells))
                ? parts
                : List.of(pattern);
    }

    private boolean isWithoutNode(String challenge, List<Cell> left) {
        return original.stream()
                .filter(cell -> cell.isOf(challenge))
                .anyMatch(cell -> left.stream().noneMatch(other -> other.isOf(Cell.challengeOf(cell.name()))));
    }

    private static boolean matchesAny(String pattern, List<Cell> cells) {
        return cells.stream().anyMatch(cell -> cell.matches(pattern));
    }

    private static boolean isNamed(PlannedCell cell, String id) {
        return cell.id().equals(id) || cell.readableId().equals(id);
    }

    public boolean isGiven() {
        return !patterns.isEmpty() || !ids.isEmpty();
    }

    /** Whether single tests are picked, and not configurations with all their seeds. */
    public boolean namesTests() {
        return !ids.isEmpty();
    }

    public boolean picks(Cell cell) {
        return picksPlanned(cell.planned());
    }

    public boolean picksPlanned(PlannedCell cell) {
        return !isGiven()
                || ids.stream().anyMatch(id -> isNamed(cell, id))
                || patterns.stream().anyMatch(pattern -> Cell.matches(cell, pattern));
    }

    private static void require(boolean isFound, String option, String wanted, List<String> known) {
        if (isFound) {
            return;
        }
        String hint = known.stream()
                .map(Cell::challengeOf)
                .filter(challenge -> !challenge.equals(wanted) && challenge.equalsIgnoreCase(wanted))
                .findFirst()
                .map(challenge -> "did you mean " + (option.equals("--only") ? "" : "--only ") + challenge + "?")
                .orElseGet(() -> Nearest.hint(wanted, known));
        String some = known.stream().limit(SHOWN).collect(Collectors.joining(", "));
        throw new UserError(option + " " + (wanted.isEmpty() ? "\"\"" : wanted) + ": found no such test; "
                + (hint.isEmpty() ? "glomers run --dry-run shows them all" : hint) + "\n    expected one of "
                + known.size() + ": " + some + (known.size() > SHOWN ? ", ..." : ""));
    }
}
