package dev.glomers.runner.combinations;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What cannot be combined, with the reasons. A fault of the product is never such a reason. */
final class Infeasible {
    private static final Set<Pair> PAIRS = Stream.of(
                    // Only the simulator searches for races.
                    Pair.between(List.of(Engine.MAELSTROM), List.of(Interruption.IN_SEARCH, Defect.RACE)),
                    // An example has no variables, files or threads, and is nobody's own node.
                    Pair.between(List.of(Form.EXAMPLE), List.of(Axis.VARIABLE, Way.NODE_FLAG, Interruption.IN_SEARCH)),
                    Pair.between(List.of(Form.EXAMPLE), allBut(Input.NO_DATA)),
                    Pair.between(List.of(Form.EXAMPLE), allBut(Defect.SOUND)),
                    // These need a build that Glomers runs.
                    Pair.between(
                            those(Form.values(), form -> !form.isBuilt()),
                            List.of(Axis.BUILD_VARIABLE, Interruption.IN_BUILD)),
                    // A revision runs in a copy, whose absolute path the experiment cannot know.
                    Pair.between(List.of(Form.REVISION), those(Input.values(), Input::isAbsolute)),
                    // The flag --node replaces all entries of nodes, and has no way to set cwd.
                    Pair.between(List.of(Axis.NODES), List.of(Way.NODE_FLAG)),
                    Pair.between(those(Input.values(), Input::isRelative), List.of(Way.NODE_FLAG)),
                    // There is no data file to edit.
                    Pair.between(List.of(Input.NO_DATA), List.of(Defect.EDITED_DATA)),
                    // These need --resume.
                    Pair.between(List.of(Way.GROWN), List.of(Resumption.NOT_RESUMED)),
                    Pair.between(allBut(Interruption.UNINTERRUPTED), List.of(Resumption.NOT_RESUMED)))
            .flatMap(Function.identity())
            .collect(Collectors.toSet());

    private Infeasible() {}

    static boolean contains(Pair pair) {
        return PAIRS.contains(pair);
    }

    /** Apart from the pairs, a resumption needs something to resume, and an edit needs two halves to come between. */
    static boolean contains(Combination combination) {
        boolean isResumed = combination.interruption() != Interruption.UNINTERRUPTED || combination.way() == Way.GROWN;
        boolean hasHalves = isResumed || combination.way() == Way.SHARDED || combination.way() == Way.AGAIN;
        return (!isResumed && combination.resumption() != Resumption.NOT_RESUMED)
                || (!hasHalves && combination.defect().isEdit())
                || Pair.in(combination).stream().anyMatch(PAIRS::contains);
    }

    private static <E extends Enum<E>> List<E> allBut(E value) {
        return List.copyOf(EnumSet.complementOf(EnumSet.of(value)));
    }

    private static <E> List<E> those(E[] values, Predicate<E> condition) {
        return Stream.of(values).filter(condition).toList();
    }
}
