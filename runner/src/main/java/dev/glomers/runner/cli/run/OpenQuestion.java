package dev.glomers.runner.cli.run;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.answer.Answer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The comparisons that a run's experiment names in {@code report}, as a reason for more seeds.
 *
 * @param growing the cases that leave the number of their seeds to Glomers
 */
record OpenQuestion(List<String> growing) {
    /** The configurations in which more seeds could decide something. */
    List<CellGroup> undecidedIn(Run run) {
        Set<CellRecord> open = Answer.undecided(run).stream()
                .flatMap(group -> group.cells().stream())
                .collect(Collectors.toSet());
        return CellGroup.of(run.cells()).stream()
                .filter(group -> growing.contains(group.name()))
                .filter(group -> group.cells().stream().anyMatch(open::contains))
                .filter(group -> group.cells().stream().allMatch(OpenQuestion::isMeasured))
                .toList();
    }

    /** A valid test that misses a limit has its figures. More seeds would add nothing to a crash or a wrong result. */
    private static boolean isMeasured(CellRecord test) {
        return test.status() == CellStatus.VALID || (test.status().isVerdict() && test.outcome() == Outcome.PASSED);
    }

    /** Says how many seeds the answer took. Empty if the user has chosen their number. */
    Optional<String> outcomeOf(Run run) {
        List<CellGroup> groups = CellGroup.of(run.cells()).stream()
                .filter(group -> growing.contains(group.name()))
                .toList();
        if (groups.isEmpty() || run.count(Outcome.UNFINISHED) > 0) {
            return Optional.empty();
        }
        if (run.manifest().shard() != null) {
            return Optional.of(
                    "A shard adds no seeds. To add them, resume the merged run, or give all shards --repeats.");
        }
        int open = undecidedIn(run).size();
        String rest = open == 0
                ? ""
                : " " + Plural.of(open, "configuration") + (open == 1 ? " is" : " are") + " still undecided.";
        return Optional.of("The answer took " + UntilDecided.seeds(groups) + "." + rest);
    }
}
