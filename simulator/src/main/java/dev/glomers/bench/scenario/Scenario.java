package dev.glomers.bench.scenario;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.process.races.HeldThread;
import dev.glomers.bench.sim.Network;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.history.RepeatedReads;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.history.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The ops, faults and message delays of a run. The seed decides everything else. docs/faults.md describes the text
 * format.
 *
 * @param name names the scenario in error messages, such as a file's path
 * @param flags flags of {@code bench test}; may be empty
 * @param plan the JSON of a plan, in place of flags that can't express the test
 * @param members the members at the beginning; if empty, they follow from the events
 * @param events the ops and faults in the order of their times
 * @param messages the rules for messages; the first rule that matches a message applies, but a rule for a single
 *     message comes before all others
 * @param hasSequentialDelays whether the messages without a rule draw their delays one after the other, as in a test
 *     without a scenario. Otherwise, no message changes the delay of another
 */
public record Scenario(
        String name,
        List<String> flags,
        Optional<String> plan,
        OptionalLong seed,
        List<String> members,
        List<Event> events,
        List<MessageRule> messages,
        boolean hasSequentialDelays) {

    public Scenario {
        flags = List.copyOf(flags);
        members = List.copyOf(members);
        events = List.copyOf(events);
        messages = List.copyOf(messages);
    }

    public Scenario(
            String name, List<String> flags, OptionalLong seed, List<Event> events, List<MessageRule> messages) {
        this(name, flags, Optional.empty(), seed, List.of(), events, messages, false);
    }

    /** @throws ScenarioException if the file is not a scenario */
    public static Scenario read(Path file) throws IOException {
        return read(file.toString(), file);
    }

    /** As {@link #read(Path)}, with another name for errors. */
    public static Scenario read(String name, Path file) throws IOException {
        return read(name, TextFile.read(file, StoreFile.MAX_TEXT_BYTES));
    }

    /** @throws ScenarioException if the text is not a scenario */
    public static Scenario read(String name, String text) {
        return new ScenarioReader(name).read(TextFile.withPlainBlanks(text));
    }

    /**
     * Creates the scenario that repeats a run.
     *
     * @param members the members at the beginning, if they could change; else empty
     * @param messages a rule for each message
     */
    public static Scenario of(
            List<String> flags,
            long seed,
            History history,
            int clients,
            List<String> members,
            List<MessageRule> messages) {
        List<Event> events = new ArrayList<>();
        Op fault = null;
        int index = 0;
        for (Op op : history) {
            // A test repeats its final reads by itself, for as long as it has to.
            if (op.type() == OpType.INVOKE && !ProgramOps.isReported(op) && !RepeatedReads.isRepetition(op)) {
                Op sent = RepeatedReads.asSent(op);
                events.add(
                        new Event(0, op.timeNanos(), op.process() % clients, op.f(), op.value(), sent.extra(), null));
            } else if (!op.isClient()) {
                // The nemesis runs one op at a time, so its ops alternate: begun, done. The event has the index of the
                // beginning, since clients may have begun ops at the same time.
                if (fault == null) {
                    fault = op;
                    index = events.size();
                } else {
                    Event event = Event.fault(fault, op);
                    // A fault at a point begins to wait before its op.
                    while (event.point().isPresent()
                            && index > 0
                            && events.get(index - 1).timeNanos() > event.timeNanos()) {
                        index--;
                    }
                    events.add(index, event);
                    fault = null;
                }
            }
        }
        if (fault != null) {
            events.add(index, Event.fault(fault, fault));
        }
        boolean haveChanged = events.stream().anyMatch(event -> event.isOf(Fault.MEMBERSHIP));
        return new Scenario(
                "run",
                flags,
                Optional.empty(),
                OptionalLong.of(seed),
                haveChanged ? List.of() : members,
                events,
                messages,
                false);
    }

    public String text() {
        return new ScenarioWriter().write(this);
    }

    /** Adds the preemptions of a run, each before the other events of its time. */
    public Scenario withPreemptions(List<HeldThread> held) {
        return withEvents(Stream.concat(held.stream().map(Event::of), events.stream())
                .sorted(Comparator.comparingLong(Event::timeNanos))
                .toList());
    }

    public Scenario withoutPreemptions() {
        return withEvents(events.stream().filter(event -> !event.isPreemption()).toList());
    }

    public boolean hasPreemptions() {
        return events.stream().anyMatch(Event::isPreemption);
    }

    public Scenario withEvents(List<Event> others) {
        return new Scenario(name, flags, plan, seed, members, others, messages, hasSequentialDelays);
    }

    /**
     * Renames the nodes, and removes the faults and message rules of those without a new name.
     *
     * @param nodes the nodes of the test so far
     * @param names the new names of those that stay
     */
    public Scenario withNodes(Collection<String> nodes, Map<String, String> names) {
        Map<String, String> withClients = new LinkedHashMap<>(names);
        withClients.put(Network.ALL_CLIENTS, Network.ALL_CLIENTS);
        List<Event> left = events.stream()
                .flatMap(event -> Stream.ofNullable(event.aim())
                        .map(aim -> aim.renamed(withClients).map(event::aimedAt))
                        .findFirst()
                        .orElse(Optional.of(event))
                        .stream())
                .toList();
        UnaryOperator<String> renaming = id -> nodes.contains(id) ? names.getOrDefault(id, "") : id;
        List<MessageRule> rules = messages.stream()
                .map(rule -> rule.renamed(renaming))
                .filter(rule -> !rule.src().contains("") && !rule.dest().contains(""))
                .toList();
        List<String> stay =
                members.stream().filter(names::containsKey).map(names::get).toList();
        return new Scenario(name, flags, plan, seed, stay, left, rules, hasSequentialDelays);
    }

    public Scenario withMessages(List<MessageRule> others) {
        return new Scenario(name, flags, plan, seed, members, events, others, hasSequentialDelays);
    }

    public Scenario withSequentialDelays(boolean areSequential) {
        return new Scenario(name, flags, plan, seed, members, events, messages, areSequential);
    }

    public Scenario withSeed(long other) {
        return new Scenario(name, flags, plan, OptionalLong.of(other), members, events, messages, hasSequentialDelays);
    }

    public Scenario withFlags(List<String> others) {
        return new Scenario(name, others, plan, seed, members, events, messages, hasSequentialDelays);
    }

    public Scenario withPlan(Optional<String> json) {
        return new Scenario(name, flags, json, seed, members, events, messages, hasSequentialDelays);
    }
}
