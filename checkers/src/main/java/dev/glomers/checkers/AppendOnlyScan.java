package dev.glomers.checkers;

import static dev.glomers.checkers.OpText.time;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One run of {@link AppendOnlyChecker} over a history. */
final class AppendOnlyScan {
    private final History history;
    private final List<Op> reads;
    private final Map<@Nullable Object, Op> begun = new LinkedHashMap<>();
    private final Map<@Nullable Object, Op> acknowledged = new LinkedHashMap<>();
    /** The longest log that a read shows, and this read. */
    private List<@Nullable Object> log = List.of();

    private @Nullable Op reader;
    private final Errors errors = new Errors(
            AppendOnlyChecker.FORKED_LOG,
            SetFullChecker.DUPLICATE_VALUE,
            SetChecker.UNEXPECTED_VALUE,
            AppendOnlyChecker.REORDERED_ELEMENT,
            SetChecker.LOST_ELEMENT);

    AppendOnlyScan(History history) {
        this.history = history;
        reads = history.clientOps().filter(op -> op.isOk("read")).toList();
        history.clientOps().filter(op -> op.isInvocation("append")).forEach(op -> {
            // A response may have another value, such as the entry's position.
            Object entry = Edn.canonical(op.value());
            if (history.end(op) != OpType.FAIL && begun.put(entry, op) != null) {
                throw op.unexpected("distinct entries");
            }
            history.completion(op)
                    .filter(end -> end.type() == OpType.OK)
                    .ifPresent(end -> acknowledged.put(entry, end));
        });
    }

    Verdict verdict() {
        Set<@Nullable Object> shown = new LinkedHashSet<>();
        if (reads.stream().allMatch(read -> extend(read, shown))) {
            order(shown);
        }
        for (Op read : reads.stream().filter(Op::isFinal).toList()) {
            Set<@Nullable Object> last = new LinkedHashSet<>(entries(read));
            List.copyOf(acknowledged.values()).stream()
                    .filter(end -> end.index() < history.began(read) && !last.contains(entry(end)))
                    .forEach(end -> lost(end, read));
        }
        return errors.verdict(Edn.map("log-length", log.size()));
    }

    private @Nullable Object entry(Op append) {
        return Edn.canonical(history.invocation(append).orElse(append).value());
    }

    private static List<@Nullable Object> entries(Op read) {
        List<@Nullable Object> entries = new ArrayList<>();
        read.elements("a read to return all entries").forEach(each -> entries.add(Edn.canonical(each)));
        return entries;
    }

    /** Returns whether the log can go on as this read shows it. */
    private boolean extend(Op op, Set<@Nullable Object> shown) {
        List<@Nullable Object> read = entries(op);
        int commonLength = Math.min(log.size(), read.size());
        int same = 0;
        while (same < commonLength && Objects.equals(log.get(same), read.get(same))) {
            same++;
        }
        if (reader != null && same < commonLength) {
            String here = "Process %s read %s at position %s at %s, where process "
                    .formatted(op.shownProcess(), Edn.write(read.get(same)), same, time(op));
            String before =
                    "%s had read %s at %s.".formatted(reader.shownProcess(), Edn.write(log.get(same)), time(reader));
            errors.addWithTwoOps(AppendOnlyChecker.FORKED_LOG, here + before, reader, op);
            return false;
        }
        for (Object entry : read.subList(same, read.size())) {
            Op begin = begun.get(entry);
            String explanation = Edn.write(entry) + " was read at " + time(op);
            if (begin == null || begin.index() > op.index()) {
                errors.add(SetChecker.UNEXPECTED_VALUE, explanation + ", but nobody had appended it.", entry, op);
            } else if (!shown.add(entry)) {
                errors.add(SetFullChecker.DUPLICATE_VALUE, explanation + " at two positions of the log.", entry, op);
            }
        }
        if (read.size() > log.size()) {
            log = read;
            reader = op;
        }
        return true;
    }

    /** An entry that was acknowledged before another one was appended must also be before it in the log. */
    private void order(Set<@Nullable Object> shown) {
        List<@Nullable Object> all = new ArrayList<>(log);
        acknowledged.keySet().stream().filter(entry -> !shown.contains(entry)).forEach(all::add);
        Op latest = null;
        for (Object entry : all) {
            Op end = acknowledged.get(entry);
            Op begin = begun.get(entry);
            if (latest != null && end != null && end.index() < latest.index()) {
                if (shown.contains(entry)) {
                    String explanation = Edn.write(entry) + " had been acknowledged when " + Edn.write(latest.value())
                            + " was appended at " + time(latest) + ", and is after it in the log.";
                    errors.addWithTwoOps(AppendOnlyChecker.REORDERED_ELEMENT, explanation, end, latest);
                } else {
                    lost(end, Objects.requireNonNull(reader));
                }
            } else if (begin != null && shown.contains(entry) && (latest == null || begin.index() > latest.index())) {
                latest = begin;
            }
        }
    }

    private void lost(Op end, Op read) {
        Object entry = entry(end);
        acknowledged.remove(entry);
        String template = "%s was acknowledged at %s, and is missing in what process %s read at %s.";
        String explanation = template.formatted(Edn.write(entry), time(end), read.shownProcess(), time(read));
        errors.addElement(
                SetChecker.LOST_ELEMENT,
                entry,
                () -> ElementAnomalies.loss(explanation, entry, end, List.of(read, end)));
    }
}
