package dev.glomers.bench.serial;

import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.serial.Ids;
import dev.glomers.checkers.serial.RoundOps;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ids that a write has returned before a test's first crash and since. A counter that starts too low after a restart
 * lets new resources replace old ones.
 *
 * @param earlier the round that got each id, oldest first
 */
record ReusedIds(Map<Object, RoundRun> earlier, List<Object> later) {
    /** In fewer rounds, any field may have a new value each time. */
    private static final int MIN_ROUNDS = 8;

    /** One for each field that may be the write's id, and that no two rounds have shared before the crash. */
    static List<ReusedIds> of(String write, Rounds test) {
        History history = test.actors.history();
        Optional<List<Object>> known = test.ids.pathIn(write);
        Stream<Function<Op, Optional<Object>>> fields = (known.isPresent()
                        ? known.stream()
                        : listedPaths(history, write))
                .map(path -> op -> Ids.at(op.value(), path));
        Function<Op, Optional<Object>> location =
                op -> Optional.ofNullable(op.extra().get(RoundOps.LOCATION));
        int firstCrash = history.nemesisOps().get(0).index();
        return Stream.concat(fields, Stream.of(location))
                .flatMap(idOf -> of(write, idOf, test.runs(), firstCrash).stream())
                .toList();
    }

    private static Stream<List<Object>> listedPaths(History history, String write) {
        return history.clientOps()
                .filter(op -> op.f().equals(write) && op.type() == OpType.OK)
                .limit(1)
                .flatMap(first -> Ids.pathsIn(first.value()).stream()
                        .filter(path -> history.clientOps()
                                .anyMatch(op -> op.isMarked(RoundOps.READING) && lists(op.value(), path, first))));
    }

    private static boolean lists(@Nullable Object result, List<Object> path, Op write) {
        return ResultMap.items(result).stream()
                        .anyMatch(item -> Ids.at(item, path).equals(Ids.at(write.value(), path)))
                || ResultMap.fields(result).values().stream().anyMatch(inner -> lists(inner, path, write));
    }

    private static Optional<ReusedIds> of(
            String write, Function<Op, Optional<Object>> idOf, List<RoundRun> runs, int firstCrash) {
        ReusedIds ids = new ReusedIds(new LinkedHashMap<>(), new ArrayList<>());
        for (RoundRun run : runs) {
            for (Op op : run.completions()) {
                boolean isCreation = op.f().equals(write)
                        && op.type() == OpType.OK
                        && (op.isMarked(RoundOps.SIDE) || op.isMarked(RoundOps.SETUP));
                Optional<Object> id = isCreation ? idOf.apply(op) : Optional.empty();
                if (op.index() > firstCrash) {
                    id.ifPresent(ids.later::add);
                } else if (id.isPresent()
                        && ids.earlier.computeIfAbsent(id.get(), first -> run).number() != run.number()) {
                    return Optional.empty();
                }
            }
        }
        return ids.earlier.size() >= MIN_ROUNDS && !ids.later.isEmpty() ? Optional.of(ids) : Optional.empty();
    }

    /** Whether the latest id is an old one, or a number just below one. The next writes may then reach an id that is in use. */
    boolean isBehind() {
        Object latest = later.get(later.size() - 1);
        return earlier.containsKey(latest)
                || latest instanceof Long number
                        && LongStream.rangeClosed(1, earlier.size())
                                .anyMatch(step -> earlier.containsKey(number + step));
    }

    List<Object> reused() {
        return later.stream().filter(earlier::containsKey).distinct().toList();
    }

    /** A database may well give out the latest ids again if their rows were deleted, but hardly the first ones. */
    boolean hasEarlyId() {
        return earlier.keySet().stream().limit(earlier.size() / 2).anyMatch(later::contains);
    }
}
