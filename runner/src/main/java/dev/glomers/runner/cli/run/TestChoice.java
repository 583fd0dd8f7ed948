package dev.glomers.runner.cli.run;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.cli.common.ArchiveOption;
import dev.glomers.runner.cli.selection.CellSelection;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.FurtherRepeats;
import dev.glomers.runner.experiment.Git;
import dev.glomers.runner.experiment.NodeInGit;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.run.EarlierTests;
import dev.glomers.runner.search.bisect.Revisions;
import dev.glomers.runner.support.UserError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code glomers run} that make its list of tests from an experiment, or that filter the list. */
final class TestChoice {
    private static final String REVISION = "--revision";
    private static final String DOTS = "..";

    @Option(
            names = "--revision",
            paramLabel = "REVISION",
            description =
                    "Test your node as it was at this revision of its git repository. Your working tree"
                            + " does not change. `A..B` makes a run of A and of each later commit up to B, and shows their history.")
    private @Nullable String revision;

    @Option(
            names = "--repeats",
            paramLabel = "N",
            description = "Run each combination of parameters with at least this many seeds, so that a comparison"
                    + " can tell a change from chance. With --resume, add the missing repeats to that run."
                    + " Default: as the experiment says, or as many as the comparison in its `report` needs.")
    private @Nullable Integer repeats;

    @Option(
            names = "--failed",
            description = "Run only the tests that did not pass when they last ran with the same node.")
    private boolean onlyFailed;

    @Option(
            names = "--quick",
            description = "Shorten each test to at most "
                    + Cell.QUICK_SECONDS
                    + " s, and inject faults more often. Quick tests miss some rare bugs. See"
                    + " docs/challenges.md.")
    private boolean isQuick;

    void check() {
        UserError.require(
                repeats() > 0 && repeats() <= FurtherRepeats.HIGHEST_LIMIT,
                "--repeats",
                repeats,
                "1 to " + FurtherRepeats.HIGHEST_LIMIT);
    }

    /** The number of repeats that each configuration should at least have. */
    int repeats() {
        return repeats == null ? 1 : repeats;
    }

    boolean addsRepeats() {
        return repeats != null;
    }

    boolean isQuick() {
        return isQuick;
    }

    /** The value of {@code --revision}, which may be a range. */
    Optional<String> revision() {
        return Optional.ofNullable(revision);
    }

    Optional<String> range() {
        return revision().filter(name -> name.contains(DOTS));
    }

    /** The selected tests with their repeats and options, before they get a revision. */
    Experiment of(
            Experiment all, CellSelection selection, OverrideFlags overrides, ArchiveOption archive, boolean isGate) {
        List<Cell> selected = selection.of(all);
        FurtherRepeats further = new FurtherRepeats(all.cells());
        if (repeats != null) {
            selected = further.fill(selected, selected, repeats);
        } else {
            List<Cell> growing = ofCases(openCases(all.only(selected), selection, isGate), selected);
            // A test may have failed with any of the seeds that an earlier run has added.
            selected =
                    further.fill(selected, growing, onlyFailed ? ChangeRule.MOST_REPEATS : ChangeRule.FEWEST_REPEATS);
        }
        Experiment changed = overrides.applyTo(all.only(selected));
        return onlyFailed ? changed.only(failed(changed, selected, archive)) : changed;
    }

    /** The cases of the chosen tests that get more seeds until their comparison is decided. */
    List<String> growingCases(Experiment chosen, CellSelection selection, boolean isGate) {
        return onlyFailed ? List.of() : openCases(chosen, selection, isGate);
    }

    /** A gate compares each configuration with its base. Any other run compares what the key {@code report} names. */
    private List<String> openCases(Experiment chosen, CellSelection selection, boolean isGate) {
        if (repeats != null || selection.namesTests()) {
            return List.of();
        }
        List<Cell> compared = ofCases(chosen.casesWithoutRepeats(), chosen.cells()).stream()
                .filter(cell -> isGate || !cell.report().equals(ReportChoice.NONE))
                .toList();
        boolean hasRivals = isGate
                || CellGroup.by(
                                        compared,
                                        cell -> List.of(
                                                cell.name(),
                                                cell.withoutRepetition().parameters()))
                                .size()
                        > 1;
        return hasRivals ? compared.stream().map(Cell::name).distinct().toList() : List.of();
    }

    private static List<Cell> ofCases(List<String> cases, List<Cell> cells) {
        return cells.stream().filter(cell -> cases.contains(cell.name())).toList();
    }

    /** A later pass ends a failure if it had the options of this command line, or those of the experiment. */
    private static List<Cell> failed(Experiment changed, List<Cell> unchanged, ArchiveOption archive) {
        EarlierTests earlier = new EarlierTests(archive.open(), changed.name());
        UserError.require(
                Stream.concat(changed.cells().stream(), unchanged.stream()).anyMatch(earlier::hasRun),
                "--failed",
                "no earlier run of these tests with this node in " + archive.folder(),
                "a run without --failed first");
        Set<String> ids =
                unchanged.stream().filter(earlier::hasFailed).map(Cell::id).collect(Collectors.toSet());
        return changed.cells().stream()
                .filter(cell -> ids.contains(cell.id()) && earlier.hasFailed(cell))
                .toList();
    }

    /** The same tests with the nodes of a revision. The build may be empty. */
    static Experiment at(String revision, Experiment tests, String build) {
        List<Cell> cells = new ArrayList<>();
        for (Cell cell : tests.cells()) {
            NodeInGit node = inGit(cell, build);
            cells.add(node.at(revision, Revisions.commit(REVISION, revision, node)));
        }
        return tests.only(cells);
    }

    /** The commits of a range with their subjects. Unlike in git, the first end is one of them, so that the next can be compared. */
    static Map<String, String> commitsOf(String range, Cell test, String build) {
        NodeInGit node = inGit(test, build);
        String[] ends = range.split(Pattern.quote(DOTS), 2);
        String first = Revisions.commit(REVISION, ends[0].isEmpty() ? "HEAD" : ends[0], node);
        List<String> later =
                node.commitsBetween(first, Revisions.commit(REVISION, ends[1].isEmpty() ? "HEAD" : ends[1], node));
        if (later.isEmpty()) {
            throw new UserError(REVISION + ": found no commit in " + range
                    + "\n    put the older revision first, as in HEAD~5..HEAD");
        }
        Map<String, String> subjects = new LinkedHashMap<>();
        for (String commit : Stream.concat(Stream.of(first), later.stream()).toList()) {
            Optional<String> subject =
                    Git.ask(node.folder(), "log", "-1", "--no-show-signature", "--format=%s", commit, "--");
            subjects.put(commit, subject.orElse(""));
        }
        return subjects;
    }

    private static NodeInGit inGit(Cell cell, String build) {
        return NodeInGit.of(cell, build)
                .orElseThrow(() -> new UserError(
                        "--revision: found no node of yours in a git repository for the configuration " + cell.id()
                                + "\n    name one with --node ./my-node, or pick other configurations with --only"));
    }
}
