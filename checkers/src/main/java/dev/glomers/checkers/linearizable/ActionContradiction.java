package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.OpText;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a short proof that a call of a counter, a mutex, a set, a list, a queue or a stack is impossible.
 *
 * @param index the position of the call that no order explains
 * @param initial the initial state of one of the {@link Models}
 */
record ActionContradiction(List<Call<Action>> calls, int index, Object initial, CallText text) {
    /** What the refused call did, such as {@code dequeued 4}. */
    String action() {
        return action(refused().op());
    }

    private static String action(Action op) {
        String value = OpText.value(op.value());
        return switch (op.f()) {
            case "read" -> "read " + value;
            case "get" -> "got " + value;
            case "dequeue" -> Models.EMPTY.equals(op.value()) ? "found the queue empty" : "dequeued " + value;
            case "pop" -> Models.EMPTY.equals(op.value()) ? "found the stack empty" : "popped " + value;
            case "acquire" -> "acquired the lock";
            case "release" -> "released the lock";
            default -> "completed " + op.f() + " " + value;
        };
    }

    private Call<Action> refused() {
        return calls.get(index);
    }

    /** Empty if the error has no short proof. */
    Optional<Contradiction> find() {
        Action op = refused().op();
        if (initial instanceof Long first && op.value() instanceof Long sum) {
            return impossibleSum(first, sum);
        }
        if (initial instanceof Boolean isHeld) {
            if (!isHeld
                    && op.f().equals("release")
                    && begun(other -> other.f().equals("acquire")).isEmpty()) {
                return Optional.of(new Contradiction("nobody had acquired it by then", List.of()));
            }
            return repeated(op.f(), op.f().equals("acquire") ? "release" : "acquire");
        }
        if (!(initial instanceof Collection<?> first) || op.value() == null || Models.EMPTY.equals(op.value())) {
            return Optional.empty();
        }
        if (op.f().equals("read") && op.value() instanceof Collection<?> shown) {
            return missingElement(new LinkedHashSet<>(shown)).or(() -> inventedElement(shown, first));
        }
        return inventedElement(List.of(op.value()), first).or(() -> takenTwice(op, first));
    }

    /** A counter that only grows has at least its acknowledged adds, and at most those that have begun. */
    private Optional<Contradiction> impossibleSum(long first, long sum) {
        List<Integer> adds = begun(ActionContradiction::inserts);
        if (adds.stream().anyMatch(call -> amount(call) < 0)) {
            return Optional.empty();
        }
        long most = first + adds.stream().mapToLong(this::amount).sum();
        if (sum > most) {
            return Optional.of(new Contradiction("the adds until then make at most " + most, List.of()));
        }
        List<Integer> acknowledged = ended(refused().invoked(), ActionContradiction::inserts);
        long least = first + acknowledged.stream().mapToLong(this::amount).sum();
        return acknowledged.stream()
                .max(Comparator.comparing(call -> calls.get(call).returned()))
                .filter(last -> sum < least)
                .map(last -> new Contradiction(
                        text.acknowledged(last, "add of " + amount(last)) + ", which made at least " + least,
                        List.of(last)));
    }

    private long amount(int add) {
        return ((Number) Models.known(calls.get(add).op())).longValue();
    }

    /** Acquisitions and releases must take turns. */
    private Optional<Contradiction> repeated(String f, String opposite) {
        List<Integer> same = ended(refused().returned(), op -> op.f().equals(f));
        if (same.isEmpty()) {
            return Optional.empty();
        }
        int last = same.get(same.size() - 1);
        long from = Math.min(calls.get(last).invoked(), refused().invoked());
        boolean mayAlternate = begun(op -> op.f().equals(opposite)).stream()
                .anyMatch(call -> calls.get(call).returned() > from);
        String clause = text.acknowledged(last, f) + ", and nobody " + opposite + "d the lock in between";
        return mayAlternate ? Optional.empty() : Optional.of(new Contradiction(clause, List.of(last)));
    }

    /** The sets and lists of the models only grow. */
    private Optional<Contradiction> missingElement(Collection<?> shown) {
        return ended(refused().invoked(), op -> inserts(op) && !shown.contains(op.value())).stream()
                .findFirst()
                .map(call -> {
                    Action add = calls.get(call).op();
                    return new Contradiction(
                            text.acknowledged(call, add.f() + " of " + OpText.value(add.value())), List.of(call));
                });
    }

    private Optional<Contradiction> inventedElement(Collection<?> shown, Collection<?> first) {
        Set<@Nullable Object> known = new LinkedHashSet<>(first);
        begun(ActionContradiction::inserts)
                .forEach(call -> known.add(calls.get(call).op().value()));
        return shown.stream()
                .filter(element -> !known.contains(element))
                .map(element -> new Contradiction("nobody had added " + OpText.value(element) + " by then", List.of()))
                .findFirst();
    }

    private Optional<Contradiction> takenTwice(Action take, Collection<?> first) {
        Object element = take.value();
        List<Integer> inserted = begun(op -> inserts(op) && Objects.equals(op.value(), element));
        if (first.contains(element) || inserted.size() != 1) {
            return Optional.empty();
        }
        return ended(refused().returned(), take::equals).stream()
                .findFirst()
                .map(call -> new Contradiction(
                        text.did(call, "had already " + action(take)) + ", and it was added only once",
                        List.of(inserted.get(0), call)));
    }

    private static boolean inserts(Action op) {
        return List.of("add", "append", "enqueue", "push").contains(op.f());
    }

    /** The other calls of a kind that had begun when the refused one ended. */
    private List<Integer> begun(Predicate<Action> which) {
        return IntStream.range(0, calls.size())
                .filter(call ->
                        call != index && calls.get(call).invoked() < refused().returned())
                .filter(call -> which.test(calls.get(call).op()))
                .boxed()
                .toList();
    }

    private List<Integer> ended(long before, Predicate<Action> which) {
        return begun(which).stream()
                .filter(call -> calls.get(call).returned() < before)
                .toList();
    }
}
