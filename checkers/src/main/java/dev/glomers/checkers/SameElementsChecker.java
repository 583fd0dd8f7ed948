package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that two lists have the same elements in the end, such as the orders in a database and their events in a queue.
 * The last ok {@code first} and the last ok {@code second} return the lists. Order and repetitions do not matter, and
 * {@code "7"} equals {@code 7}, since two stores seldom agree on types. Unlike {@link OnceChecker}, this also judges a
 * {@code request} whose outcome is indeterminate: it must be in both lists or in neither.
 */
public final class SameElementsChecker implements Checker {
    public static final AnomalyKind UNMATCHED_ELEMENT = new AnomalyKind(
                    "unmatched-element", "An element is in only one of two lists that must agree in the end.")
            .storedAs("unmatched")
            .in(AnomalyKind.Category.CONVERGENCE);

    @Override
    public Verdict check(History history) {
        Optional<Op> first = lastList(history, "first");
        Optional<Op> second = lastList(history, "second");
        if (first.isEmpty() || second.isEmpty()) {
            return Verdict.unknown("There was nothing to judge: one of the two lists was never read.");
        }
        Errors errors = new Errors(UNMATCHED_ELEMENT);
        addUnmatched(history, first.get(), second.get(), errors);
        addUnmatched(history, second.get(), first.get(), errors);
        return errors.verdict(
                Edn.map("element-count", (long) elements(first.get()).size()));
    }

    private static Optional<Op> lastList(History history, String f) {
        return history.clientOps()
                .filter(op -> op.isOk(f) && op.value() instanceof Collection)
                .reduce((earlier, later) -> later);
    }

    /** The elements by their texts. */
    private static Map<String, @Nullable Object> elements(Op read) {
        Map<String, @Nullable Object> elements = new LinkedHashMap<>();
        if (read.value() instanceof Collection<?> list) {
            list.forEach(element -> elements.put(text(element), element));
        }
        return elements;
    }

    private static String text(@Nullable Object element) {
        return Edn.display(Edn.canonical(element));
    }

    private static void addUnmatched(History history, Op having, Op lacking, Errors errors) {
        Map<String, @Nullable Object> unmatched = elements(having);
        unmatched.keySet().removeAll(elements(lacking).keySet());
        Map<String, Op> requests = new LinkedHashMap<>();
        history.clientOps()
                .filter(op -> op.isInvocation("request") && unmatched.containsKey(text(op.value())))
                .forEach(op -> requests.putIfAbsent(text(op.value()), op));
        unmatched.forEach((text, element) -> {
            String sentence = Edn.write(element) + " is in " + name(having) + " at " + OpText.time(having)
                    + ", but not in " + name(lacking) + " at " + OpText.time(lacking) + ".";
            Op request = requests.get(text);
            if (request == null) {
                errors.add(UNMATCHED_ELEMENT, sentence, element, having, lacking);
            } else {
                String origin = " Its request began at " + OpText.time(request) + outcome(history, request);
                errors.add(UNMATCHED_ELEMENT, sentence + origin, element, request, having, lacking);
            }
        });
    }

    private static String outcome(History history, Op request) {
        return switch (history.end(request)) {
            case OK -> " and succeeded.";
            case FAIL -> " and failed.";
            default -> ", and its outcome was indeterminate.";
        };
    }

    private static String name(Op list) {
        return OpText.request(list).equals(list.f()) ? "the " + list.f() + " list" : OpText.request(list);
    }
}
