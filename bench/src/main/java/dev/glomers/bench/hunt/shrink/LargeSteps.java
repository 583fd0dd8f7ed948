package dev.glomers.bench.hunt.shrink;

import static dev.glomers.bench.hunt.shrink.OriginalRun.LATE_NANOS;
import static dev.glomers.bench.hunt.shrink.OriginalRun.PROMPT;

import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.checkers.history.Op;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The steps that remove most for each trial. They come first if trials are expensive. They keep the clients and times of ops, by which the blamed ones are recognized. */
final class LargeSteps {
    /** A run with this many ops or fewer needs no large steps. */
    private static final int FEW_OPS = 4;

    /** Each excerpt that is tried has this many times the ops of the one before it. */
    private static final int GROWTH = 4;

    private static final long WIDE_SLACK_NANOS = 20_000_000;
    private static final long NARROW_SLACK_NANOS = 1_000_000;

    private final OriginalRun original;
    private final QuietEnding quietEnding;
    private final SmallestRun smallest;

    /** The ops that prove the clearest finding; may be empty. */
    private final List<Op> blamed;

    LargeSteps(OriginalRun original, QuietEnding quietEnding, SmallestRun smallest) {
        this.original = original;
        this.quietEnding = quietEnding;
        this.smallest = smallest;
        this.blamed = original.blamed().stream().findFirst().orElse(List.of());
    }

    private List<Event> events() {
        return smallest.get().scenario().events();
    }

    private ScenarioRun with(List<Event> events) {
        return smallest.get().with(events);
    }

    private Excerpts excerpts() {
        boolean needsFinalOps =
                blamed.isEmpty() ? !original.hasLostNode() : blamed.stream().anyMatch(Op::isFinal);
        return new Excerpts(events(), quietEnding, needsFinalOps);
    }

    private boolean isSmall() {
        return excerpts().opCount() <= FEW_OPS;
    }

    /** Tries only the blamed ops, those with the same values, and the faults. Final reads alone cannot fail. */
    void keepBlamedOps() {
        if (blamed.stream().allMatch(Op::isFinal)) {
            return;
        }
        List<Event> ending = events().subList(quietEnding.begin(events()), events().size());
        ScenarioRun few = with(events().stream()
                .filter(event -> Samples.isAlwaysKept(event) || ending.contains(event) || isBlamed(event))
                .toList());
        smallest.takeAny(Stream.of(
                few.withMessages(List.of(PROMPT)), few.withMessages(original.late(WIDE_SLACK_NANOS, LATE_NANOS))));
    }

    /** Removes the ops after the violation. If the checker does not say when that is, this looks for the first one. */
    void cutEnd() {
        if (isSmall()) {
            return;
        }
        Excerpts all = excerpts();
        int enough = all.opCount();
        if (!blamed.isEmpty() && !all.needsFinalOps()) {
            int count = all.opCountUntil(
                    blamed.stream().mapToLong(Op::timeNanos).max().orElseThrow());
            if (count < enough && smallest.takeAny(Stream.of(with(all.first(count))))) {
                return;
            }
        }
        // Short runs are tried first, because they cost least.
        List<Integer> counts = counts(FEW_OPS, enough);
        int taken = smallest.take(counts.stream().map(count -> with(all.first(count))));
        int passed = taken < 0 ? counts.size() : taken;
        int tooFew = passed == 0 ? FEW_OPS : counts.get(passed - 1);
        enough = taken < 0 ? enough : counts.get(taken);
        while (enough - tooFew > 1 && smallest.continues()) {
            int count = (tooFew + enough) / 2;
            boolean isEnough = smallest.takeAny(Stream.of(with(all.first(count))));
            tooFew = isEnough ? tooFew : count;
            enough = isEnough ? count : enough;
        }
    }

    private static List<Integer> counts(int first, int limit) {
        return IntStream.iterate(first, count -> count < limit, count -> count * GROWTH)
                .boxed()
                .toList();
    }

    /** Removes the ops on other keys than those of the blamed ops. */
    void keepBlamedKeys() {
        List<Object> keys = OpSteps.keys(events().stream()
                .filter(event -> original.isBegunBy(event, blamed))
                .toList());
        if (!keys.isEmpty()) {
            ScenarioRun sameKeys = with(OpSteps.withKeys(keys, events()));
            if (!sameKeys.equals(smallest.get())) {
                smallest.takeAny(Stream.concat(Stream.of(sameKeys), delays().map(sameKeys::withMessages)));
            }
        }
    }

    /** A recorded rule names its message by a number, which changes whenever an earlier op is removed. These do not. */
    private Stream<List<MessageRule>> delays() {
        return Stream.of(
                List.of(PROMPT),
                original.late(WIDE_SLACK_NANOS, LATE_NANOS),
                List.of(),
                original.late(NARROW_SLACK_NANOS, 0));
    }

    void simplifyDelays() {
        if (smallest.get().scenario().messages().stream()
                .anyMatch(rule -> rule.number().isPresent())) {
            smallest.takeAny(delays().map(smallest.get()::withMessages));
        }
    }

    /** After {@link #cutEnd}, the last op takes part in the violation. Often, so do only those just before it. */
    void cutBeginning() {
        if (isSmall()) {
            return;
        }
        Excerpts all = excerpts();
        smallest.takeAny(counts(2, all.opCount()).stream().map(count -> with(all.last(count))));
    }

    /** Removes ops that the checker does not blame: first all with one function, such as the reads, and then the rest. */
    void removeBystanders() {
        if (isSmall()) {
            return;
        }
        for (String f : bystanders().stream().map(Event::f).distinct().toList()) {
            smallest.takeAny(Stream.of(withBystanders(
                    events(),
                    bystanders().stream().filter(event -> !event.f().equals(f)).toList())));
        }
        List<Event> all = events();
        smallest.reduce(bystanders(), kept -> withBystanders(all, kept), 1);
    }

    private List<Event> bystanders() {
        return events().stream().filter(this::isBystander).toList();
    }

    private boolean isBystander(Event event) {
        return !Samples.isAlwaysKept(event) && !Excerpts.isFinal(event) && !isBlamed(event);
    }

    /** An op with the value of a blamed one has probably written what that one has read. */
    private boolean isBlamed(Event event) {
        return original.isBegunBy(event, blamed)
                || event.value() != null && blamed.stream().anyMatch(op -> Objects.equals(event.value(), op.value()));
    }

    private ScenarioRun withBystanders(List<Event> all, List<Event> kept) {
        Set<Event> staying = new LinkedHashSet<>(kept);
        return with(all.stream()
                .filter(event -> !isBystander(event) || staying.contains(event))
                .toList());
    }
}
