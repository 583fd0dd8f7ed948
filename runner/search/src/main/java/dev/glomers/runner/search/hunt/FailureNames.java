package dev.glomers.runner.search.hunt;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.support.Nearest;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.FailureName;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.Grading;
import dev.glomers.runner.search.compat.FormerKinds;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names that the failures of some cells can have. It finds mistakes in the kinds and signatures that users write. */
public final class FailureNames {
    private static final String LIST = "`glomers help anomalies` lists the names";
    private static final int MAX_SUGGESTIONS = 4;

    /** The subject of these signatures is a role. */
    private static final Pattern OF_ROLE = Pattern.compile("(?:crashed|hung) in ([^:*]+)(?::.*)?");

    private final SortedSet<String> kinds = FailureKind.builtInNames();
    private final SortedSet<String> missedLimits = new TreeSet<>();
    private final SortedSet<String> roles = new TreeSet<>();
    private boolean hasCheckerOfUser;

    /** @param cells whose nodes have been built */
    public FailureNames(List<Cell> cells) {
        kinds.add(HuntTestRunner.NOT_REPRODUCIBLE);
        Stream.of(CellStatus.values())
                .filter(status -> status.isStarted() && !status.isVerdict() || status == CellStatus.UNKNOWN)
                .forEach(status -> kinds.add(status.label()));
        for (Cell cell : cells) {
            TestPlan plan = cell.test(0).plan();
            hasCheckerOfUser |= WorkloadLoader.hasClassOfUser(plan.workload());
            plan.roles().stream()
                    .map(Role::name)
                    .filter(name -> !name.equals(Role.DEFAULT_NAME))
                    .forEach(roles::add);
            cell.expectations().stream()
                    .map(expectation -> expectation.check(CellStatus.VALID, Collections.emptySortedMap()))
                    .filter(checked -> !checked.met())
                    .forEach(checked -> missedLimits.add(Grading.nameOfMiss(checked)));
        }
    }

    /**
     * Why no failure is expected to have a name.
     *
     * @param expected what would be right, and the likely fix
     * @param isCertain false if a checker of the user's may know the name
     */
    public record Mistake(String expected, boolean isCertain) {}

    /** @param text a kind, or a signature in which * stands for anything */
    public Optional<Mistake> check(String text) {
        String name = FailureName.parse(text).signature();
        // Only the words of an error, which follow a colon, can have such brackets for another reason.
        if (name.contains("(after ") && !name.contains(":")) {
            return Optional.of(
                    new Mistake("faults, as in (after kill or pause): " + String.join(", ", Fault.labels()), true));
        }
        Matcher ofRole = OF_ROLE.matcher(name);
        if (ofRole.matches() && !roles.contains(ofRole.group(1))) {
            String expected = roles.isEmpty()
                    ? "no name after \"in\", since the experiment has only one program"
                    : "one of these names after \"in\": " + String.join(", ", roles);
            return Optional.of(new Mistake(expected, true));
        }
        String kind = name.split("[ :]", 2)[0];
        if (kind.equals("misses")) {
            String expected = missedLimits.isEmpty()
                    ? "another kind of failure, since the configurations have no limits"
                    : "a limit of the configurations: " + String.join(", ", missedLimits);
            return canMatch(name, missedLimits) ? Optional.empty() : Optional.of(new Mistake(expected, true));
        }
        boolean isKnown = canMatch(kind, kinds)
                || canMatch(name, missedLimits)
                || kinds.stream().anyMatch(each -> FormerKinds.matches(kind, each));
        return isKnown
                ? Optional.empty()
                : Optional.of(
                        new Mistake("a kind of failure or a signature\n    " + suggestion(kind), !hasCheckerOfUser));
    }

    /** A * may also stand for the rest of a signature, so only the text before it can be compared. */
    private static boolean canMatch(String pattern, Collection<String> names) {
        int star = pattern.indexOf('*');
        return star < 0
                ? names.contains(pattern)
                : names.stream().anyMatch(name -> name.startsWith(pattern.substring(0, star)));
    }

    /** The most similar kind, and those that contain the word. */
    private String suggestion(String word) {
        String part = word.replace("*", "");
        List<String> similar = Stream.concat(
                        Nearest.to(part, kinds).stream(),
                        kinds.stream().filter(kind -> !part.isEmpty() && kind.contains(part)))
                .distinct()
                .limit(MAX_SUGGESTIONS)
                .toList();
        return similar.isEmpty() ? LIST : "did you mean " + String.join(" or ", similar) + "? " + LIST;
    }
}
