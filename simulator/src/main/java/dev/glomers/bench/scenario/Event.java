package dev.glomers.bench.scenario;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.point.AtPoint;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.process.races.HeldThread;
import dev.glomers.bench.process.races.Preemption;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An op of a client, or a fault.
 *
 * @param line the number of the line in the scenario's text, from 1; 0 for an event of a recorded run
 * @param timeNanos the time since the test began
 * @param client the number of the client, from 0; {@link Op#NEMESIS} for a fault
 * @param f the function, as in the history
 * @param value the argument, as in the history
 * @param extra further entries of the op
 * @param aim the target of a fault; drawn if null
 */
public record Event(
        int line,
        long timeNanos,
        int client,
        String f,
        @Nullable Object value,
        Map<Keyword, @Nullable Object> extra,
        @Nullable FaultTarget aim) {
    public Event {
        extra = Collections.unmodifiableMap(new LinkedHashMap<>(extra));
    }

    static Event fault(Op begun, Op done) {
        FaultTarget aim = FaultTarget.of(done).orElse(null);
        Optional<Long> since = AtPoint.sinceNanos(done);
        Map<Keyword, @Nullable Object> extra =
                since.isPresent() ? AtPoint.entriesToRepeat(done, since.get()) : begun.extra();
        return new Event(
                0,
                since.orElse(begun.timeNanos()),
                Op.NEMESIS,
                begun.f(),
                FaultParameters.valueToRepeat(begun, done),
                extra,
                aim);
    }

    /** The point for which this fault waits from its time on. */
    public Optional<AtPoint> point() {
        return isFault() ? AtPoint.of(extra, aim) : Optional.empty();
    }

    public boolean isFault() {
        return client == Op.NEMESIS;
    }

    /** The event that arms a preemption. It counts as a fault, but is no op of the nemesis and is not in the history. */
    public static Event of(HeldThread held) {
        FaultTarget node = new FaultTarget.Nodes(List.of(held.node()));
        return new Event(
                0,
                held.armedNanos(),
                Op.NEMESIS,
                Preemption.F,
                held.preemption().toEdn(),
                Map.of(),
                node);
    }

    public boolean isPreemption() {
        return isFault() && f.equals(Preemption.F);
    }

    public boolean isOf(Fault fault) {
        return isFault() && (f.equals(fault.begins()) || f.equals(fault.ends()));
    }

    /** The faults that these events begin and don't end. */
    public static SortedMap<Fault, Event> unended(List<Event> events) {
        SortedMap<Fault, Event> unended = new TreeMap<>();
        for (Fault fault : Fault.values()) {
            events.stream()
                    .filter(event -> event.isOf(fault))
                    .reduce((before, last) -> last)
                    .filter(last -> last.f.equals(fault.begins()))
                    .or(() -> unendedAtANode(fault, events))
                    .ifPresent(last -> unended.put(fault, last));
        }
        return unended;
    }

    /** Kills and pauses can end for one node at a time. Returns one that is left. */
    private static Optional<Event> unendedAtANode(Fault fault, List<Event> events) {
        if (!fault.has(FaultTrait.ENDS_BY_NODE)) {
            return Optional.empty();
        }
        Map<String, Event> begun = new LinkedHashMap<>();
        for (Event event : events.stream().filter(each -> each.isOf(fault)).toList()) {
            boolean begins = event.f.equals(fault.begins());
            if (event.aim instanceof FaultTarget.Nodes nodes) {
                nodes.ids().forEach(node -> begun.compute(node, (id, before) -> begins ? event : null));
            } else if (!begins) {
                begun.clear();
            }
        }
        return begun.values().stream().findFirst();
    }

    public Event at(long otherNanos) {
        return new Event(line, otherNanos, client, f, value, extra, aim);
    }

    public Event by(int other) {
        return new Event(line, timeNanos, other, f, value, extra, aim);
    }

    public Event withValue(@Nullable Object other) {
        return new Event(line, timeNanos, client, f, other, extra, aim);
    }

    Event aimedAt(@Nullable FaultTarget other) {
        return new Event(line, timeNanos, client, f, value, extra, other);
    }

    boolean isLike(Op op, int ofClient) {
        return isLike(op.f(), op.value(), ofClient) && extra.equals(op.extra());
    }

    /** Whether this is an op of that client with this function and value. */
    public boolean isLike(String function, @Nullable Object argument, int ofClient) {
        return client == ofClient && f.equals(function) && Objects.equals(value, argument);
    }
}
