package dev.glomers.bench.scenario;

import static java.util.stream.Collectors.joining;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.checkers.history.History;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The value of the option {@code nemesis-script}: the faults of a scenario, with semicolons between their lines. Unlike
 * a scenario file, it leaves the ops to the workload, and fits into the command that reproduces a test.
 *
 * <p>That also suits the replay of Maelstrom's faults from a published run, which has no stores that could hold a file.
 */
public record FaultScript(List<Event> events) {
    public static final FaultScript NONE = new FaultScript(List.of());

    private static final String NAME = "nemesis-script";

    public FaultScript {
        events = List.copyOf(events);
    }

    /** The faults that a history of Maelstrom or of the simulator records, with their times and targets. */
    public static FaultScript of(History history) {
        return new FaultScript(Scenario.of(List.of(), 0, history, 1, List.of(), List.of()).events().stream()
                .filter(Event::isFault)
                .toList());
    }

    /** @throws ScenarioException if the text has anything but faults */
    public static FaultScript parse(String text) {
        if (text.isEmpty()) {
            return NONE;
        }
        Scenario read = Scenario.read(NAME, text.replace(';', '\n'));
        List<Event> faults = read.events().stream()
                .filter(event -> event.isFault() && !event.isPreemption())
                .toList();
        if (faults.isEmpty() || !read.equals(scenario(faults))) {
            throw new ScenarioException("write only faults here; ops and rules for messages need a scenario file");
        }
        return new FaultScript(faults);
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

    private static Scenario scenario(List<Event> faults) {
        return new Scenario(NAME, List.of(), OptionalLong.empty(), faults, List.of());
    }

    public boolean isEmpty() {
        return events.isEmpty();
    }

    /** The kinds of faults that the script begins. */
    public List<Fault> kinds() {
        return Arrays.stream(Fault.values())
                .filter(kind -> events.stream().anyMatch(event -> event.f().equals(kind.begins())))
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
