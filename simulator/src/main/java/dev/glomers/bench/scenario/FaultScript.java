package dev.glomers.bench.scenario;

import static java.util.stream.Collectors.joining;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.checkers.history.History;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The value of the option {@code nemesis-script}: the faults of a scenario, with semicolons between their lines. It may
 * also have the requests that the clients send during these faults. Unlike a scenario file, it leaves the recovery and
 * the final ops to the workload, and fits into the record of a test.
 *
 * <p>That also suits the replay of Maelstrom's tests from a published run, which has no stores that could hold a file.
 */
public record FaultScript(List<Event> events) {
    public static final FaultScript NONE = new FaultScript(List.of());

    private static final String NAME = "nemesis-script";

    public FaultScript {
        events = List.copyOf(events);
    }

    /** The faults that a history of Maelstrom or of the simulator records, with their times and targets. */
    public static FaultScript of(History history) {
        return new FaultScript(eventsOf(history, 1)).withoutRequests();
    }

    /** The faults of a history, and its requests before the time limit. Empty if it has no faults. */
    public static FaultScript withRequests(History history, int clients, long timeLimitSeconds) {
        List<Event> events = eventsOf(history, clients);
        if (events.stream().noneMatch(Event::isFault)) {
            return NONE;
        }
        // As in Jepsen, the time limit counts from the first op.
        long endNanos = events.get(0).timeNanos() + TimeUnit.SECONDS.toNanos(timeLimitSeconds);
        return new FaultScript(events.stream()
                .filter(event -> event.isFault() || event.timeNanos() < endNanos)
                .toList());
    }

    private static List<Event> eventsOf(History history, int clients) {
        return Scenario.of(List.of(), 0, history, clients, List.of(), List.of()).events();
    }

    /** @throws ScenarioException if the text has no fault, or anything but faults and requests */
    public static FaultScript parse(String text) {
        if (text.isEmpty()) {
            return NONE;
        }
        Scenario read = Scenario.read(NAME, text.replace(';', '\n'));
        List<Event> events =
                read.events().stream().filter(event -> !event.isPreemption()).toList();
        if (events.stream().noneMatch(Event::isFault) || !read.equals(scenario(events))) {
            throw new ScenarioException(
                    "write only faults here, with or without requests; anything else needs a scenario file");
        }
        return new FaultScript(events);
    }

    /** Why {@link #parse} refuses a text. Empty if it does not. */
    public static Optional<String> problem(String text) {
        try {
            parse(text);
            return Optional.empty();
        } catch (ScenarioException e) {
            return String.valueOf(e.getMessage()).lines().findFirst();
        }
    }

    private static Scenario scenario(List<Event> events) {
        return new Scenario(NAME, List.of(), OptionalLong.empty(), events, List.of());
    }

    public boolean isEmpty() {
        return events.isEmpty();
    }

    public FaultScript withoutRequests() {
        return new FaultScript(events.stream().filter(Event::isFault).toList());
    }

    /** The scenario of the clients' ops. Empty if the script leaves them to the workload. */
    public Optional<Scenario> requests() {
        List<Event> requests = events.stream().filter(event -> !event.isFault()).toList();
        return requests.isEmpty() ? Optional.empty() : Optional.of(scenario(requests));
    }

    /** The kinds of faults that the script begins. */
    public List<Fault> kinds() {
        return Arrays.stream(Fault.values())
                .filter(kind -> events.stream()
                        .anyMatch(event -> event.isFault() && event.f().equals(kind.begins())))
                .toList();
    }

    /** The scenario of the events of these kinds before a time. A hunt may have left out a kind, or shortened the test. */
    public Scenario within(Collection<Fault> kinds, long endNanos) {
        return scenario(events.stream()
                .filter(event -> event.timeNanos() < endNanos && kinds.stream().anyMatch(event::isOf))
                .toList());
    }

    /** The text that {@link #parse} reads. */
    public String text() {
        return events.stream().map(ScenarioWriter::lineOf).collect(joining("; "));
    }
}
