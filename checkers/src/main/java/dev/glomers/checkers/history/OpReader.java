package dev.glomers.checkers.history;

import static dev.glomers.checkers.history.OpEdn.F;
import static dev.glomers.checkers.history.OpEdn.INDEX;
import static dev.glomers.checkers.history.OpEdn.PROCESS;
import static dev.glomers.checkers.history.OpEdn.TIME;
import static dev.glomers.checkers.history.OpEdn.TYPE;
import static dev.glomers.checkers.history.OpEdn.VALUE;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.EdnReader;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.PackedValues;
import dev.glomers.checkers.edn.PlainMap;
import dev.glomers.checkers.edn.Tagged;
import dev.glomers.checkers.edn.TextPosition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds a history from EDN values. Accepts the formats of Jepsen, Knossos and Elle:
 *
 * <ul>
 *   <li>An op is a map, or a record of any class, such as {@code #jepsen.history.Op{...}}.
 *   <li>Indices are ascending, with any start and gaps; or no op has one (or all have -1), and they are counted from 0.
 *   <li>A missing time becomes -1.
 *   <li>For Jepsen and Elle, clients are numbers; for Knossos, anything. So a keyword is a client if it does what only
 *     clients do: invoke, be ok, or fail. {@code :nemesis} never is.
 *   <li>If the first ops have no process, they belong to process 0.
 *   <li>A transaction needs no {@code :f}, since Elle ignores it: it becomes {@code :txn}.
 * </ul>
 *
 * <p>Numbers in values follow {@link Edn#canonical}, since checkers compare them: {@code 1N}
 * becomes {@code 1}.
 *
 * @see <a href="https://github.com/jepsen-io/history/blob/main/src/jepsen/history.clj">jepsen.history/history</a>
 * @see <a href="https://github.com/jepsen-io/knossos/blob/master/src/knossos/cli.clj">knossos.cli/read-history</a>
 */
final class OpReader {
    private static final long NONE = -1;
    private static final int MAX_SHOWN = 60;
    private static final OpType[] TYPES = OpType.values();
    /** Below the nemesis, so that no process in a file has this number. */
    private static final int FIRST_NAMED_CLIENT = Op.NEMESIS - 1;

    private PackedOps ops = new PackedOps();
    /** {@link #usePlain} knows these keys by their position here. */
    private final PlainMap plain = new PlainMap(ops.values, INDEX, TIME, TYPE, PROCESS, F, VALUE);

    private @Nullable TextPosition position;
    private boolean isIndexed;
    private long lastIndex = NONE;
    private int untimed;
    private int withoutF;
    private int withoutProcess;
    /** Named processes that are clients, with the numbers they get. */
    private final Map<Keyword, Integer> namedClients = new LinkedHashMap<>();

    PackedOps ops() {
        return ops;
    }

    /** Adds an op, and throws an {@link EdnException} if the value is not one, or contradicts the ops before it. */
    void add(@Nullable Object edn, TextPosition start) {
        position = start;
        // The tag of a record is its full class name.
        Object untagged = edn instanceof Tagged tagged && tagged.tag().indexOf('.') > 0 ? tagged.value() : edn;
        if (!(untagged instanceof Map<?, ?> map)) {
            throw malformed("an op, a map such as {:index 0, :time 5, ...}", Edn.excerpt(edn, MAX_SHOWN));
        }
        Map<Keyword, @Nullable Object> extra = new LinkedHashMap<>();
        long index = index(map);
        if (index != ops.size()) {
            extra.put(INDEX, index);
        }
        boolean hasTime = isGiven(map, TIME);
        untimed += hasTime ? 0 : 1;
        long timeNanos = hasTime ? number(map, TIME, Long.MAX_VALUE) : Op.NO_TIME;
        OpType type = type(keyword(map, TYPE));
        if (type == null) {
            throw malformed("one of :invoke, :ok, :fail, :info as :type of the op", found(map, TYPE));
        }
        int process = process(map, type, extra);
        boolean isTransaction = map.get(F) == null
                && map.get(VALUE) instanceof List<?> steps
                && steps.stream().allMatch(List.class::isInstance);
        withoutF += isTransaction ? 1 : 0;
        String f = isTransaction ? "txn" : keyword(map, F).name();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (!(entry.getKey() instanceof Keyword key)) {
                throw malformed("keywords as keys of the op", Edn.excerpt(entry.getKey(), MAX_SHOWN));
            }
            if (!OpEdn.USUAL.contains(key)) {
                extra.put(key, entry.getValue());
            }
        }
        ops.add(new Op(ops.size(), timeNanos, type, process, f, map.get(VALUE), extra));
    }

    /** Adds the next op of a file if it is plain and complete, as nearly all are. Leaves others to {@link #add}. */
    boolean addPlain(EdnReader file) {
        return file.take(plain, this::usePlain);
    }

    private boolean usePlain() {
        long index = PackedValues.natural(plain.entry(0));
        long timeNanos = PackedValues.natural(plain.entry(1));
        OpType type = type(plainKeyword(2));
        long process = PackedValues.natural(plain.entry(3));
        if (index != ops.size()
                || index <= lastIndex
                || timeNanos < 0
                || type == null
                || process < 0
                || process > Integer.MAX_VALUE
                || plainKeyword(4) == null
                || plain.entry(5) == PackedValues.NONE) {
            return false;
        }
        isIndexed |= ops.isEmpty();
        lastIndex = index;
        int value = ops.values.small(plain.entry(5));
        ops.add(timeNanos, (int) process, type.ordinal(), (int) plain.entry(4), value);
        return true;
    }

    private @Nullable Keyword plainKeyword(int key) {
        long packed = plain.entry(key);
        return packed != PackedValues.NONE && ops.values.get(ops.values.small(packed)) instanceof Keyword keyword
                ? keyword
                : null;
    }

    HistoryFile.HistoryText finish() {
        if (!namedClients.isEmpty()) {
            PackedOps numbered = new PackedOps();
            ops.forEach(op -> numbered.add(numbered(op)));
            ops = numbered;
        }
        String of = " of " + ops.size() + " ops have no ";
        List<String> assumptions = new ArrayList<>();
        if (!isIndexed && !ops.isEmpty()) {
            assumptions.add("no op has an :index, so they are counted from 0");
        }
        if (untimed > 0) {
            assumptions.add(untimed + of + ":time, so latencies and lags mean nothing");
        }
        if (withoutF > 0) {
            assumptions.add(withoutF + of + ":f, so they are treated as transactions (:txn)");
        }
        if (withoutProcess > 0) {
            assumptions.add(withoutProcess + of + ":process, so they are those of process 0, one after another");
        }
        if (!namedClients.isEmpty()) {
            assumptions.add("treating named processes that invoke ops as clients: "
                    + namedClients.keySet().stream().map(Keyword::toString).collect(Collectors.joining(", ")));
        }
        return new HistoryFile.HistoryText(new History(ops), assumptions);
    }

    private long index(Map<?, ?> map) {
        boolean isGiven = isGiven(map, INDEX);
        if (ops.isEmpty()) {
            isIndexed = isGiven;
        }
        if (!isGiven && isIndexed) {
            throw malformed("an :index, as the ops before have one (or leave it out of all)", found(map, INDEX));
        }
        long index = isGiven ? number(map, INDEX, Long.MAX_VALUE) : ops.size();
        if (!isIndexed && index != ops.size()) {
            throw malformed("no :index, as the ops before have none, or " + ops.size(), found(map, INDEX));
        }
        if (isGiven && index <= lastIndex) {
            String expected = "an :index above " + lastIndex + ", that of the op before";
            throw malformed(expected + " (sort the ops, or leave :index out of all)", found(map, INDEX));
        }
        lastIndex = isGiven ? index : lastIndex;
        return index;
    }

    /** Whether there is an index or a time. Jepsen uses -1 for an unknown one. */
    private static boolean isGiven(Map<?, ?> map, Keyword key) {
        return map.get(key) != null && !Long.valueOf(NONE).equals(map.get(key));
    }

    private static @Nullable OpType type(@Nullable Keyword name) {
        for (OpType type : TYPES) {
            if (name != null && type.label().equals(name.name())) {
                return type;
            }
        }
        return null;
    }

    private int process(Map<?, ?> map, OpType type, Map<Keyword, @Nullable Object> extra) {
        if (map.get(PROCESS) == null && withoutProcess == ops.size()) {
            withoutProcess++;
            return 0;
        }
        if (!(map.get(PROCESS) instanceof Keyword name)) {
            return (int) number(map, PROCESS, Integer.MAX_VALUE);
        }
        if (!name.equals(OpEdn.NEMESIS)) {
            extra.put(PROCESS, name);
            if (type != OpType.INFO) {
                namedClients.putIfAbsent(name, FIRST_NAMED_CLIENT - namedClients.size());
            }
        }
        return Op.NEMESIS;
    }

    private Op numbered(Op op) {
        Integer number = namedClients.get(op.extra().get(PROCESS));
        return number == null
                ? op
                : new Op(op.index(), op.timeNanos(), op.type(), number, op.f(), op.value(), op.extra());
    }

    private long number(Map<?, ?> map, Keyword key, long max) {
        if (map.get(key) instanceof Long value && value >= 0 && value <= max) {
            return value;
        }
        throw malformed("a whole number from 0 to " + max + " as " + key + " of the op", found(map, key));
    }

    private Keyword keyword(Map<?, ?> map, Keyword key) {
        if (map.get(key) instanceof Keyword value) {
            return value;
        }
        throw malformed("a keyword as " + key + " of the op", found(map, key));
    }

    private EdnException malformed(String expected, String found) {
        return new EdnException(Objects.requireNonNull(position), expected, found);
    }

    private static String found(Map<?, ?> map, Keyword key) {
        return map.containsKey(key) ? Edn.excerpt(map.get(key), MAX_SHOWN) : "none";
    }
}
