package dev.glomers.runner.engine;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.runner.engine.store.StoreReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the nodes of nemeses/counter.py have logged in one test, and when a fault was on. Times are seconds of the history. */
record CounterTrace(History history, List<Event> events) {
    /** What happens this close to the beginning or the end of a fault may belong to either side. */
    private static final double MARGIN = 0.02;

    /** @param words the kind of the event, and its arguments */
    record Event(String node, double time, List<String> words) {
        boolean is(String... beginning) {
            return words.size() >= beginning.length
                    && words.subList(0, beginning.length).equals(List.of(beginning));
        }
    }

    /** @param delays how long each copy that arrived has taken */
    record Message(String src, String dest, double time, List<Double> delays) {}

    /** @param begun the completion of the op that began the fault */
    record Window(Op begun, double from, double to) {
        boolean surelyHas(double time) {
            return from + MARGIN < time && time < to - MARGIN;
        }

        boolean mayHave(double time) {
            return from - MARGIN <= time && time <= to + MARGIN;
        }
    }

    static CounterTrace read(Path store) throws IOException {
        History history = new StoreReader(Optional.of(store), store.resolveSibling("console.txt"))
                .history()
                .orElseThrow();
        List<Event> logged = new ArrayList<>();
        try (Stream<Path> logs = Files.list(store.resolve("node-logs"))) {
            for (Path log : logs.toList()) {
                String node = log.getFileName().toString().replace(".log", "");
                for (String line : Files.readAllLines(log)) {
                    List<String> words = List.of(line.split(" ", -1));
                    if (words.get(0).equals("EVENT")) {
                        logged.add(new Event(node, Double.parseDouble(words.get(1)), words.subList(2, words.size())));
                    }
                }
            }
        }
        // The first request ties the nodes' clock to the history's.
        double origin = logged.stream()
                        .filter(event -> event.is("request"))
                        .mapToDouble(Event::time)
                        .min()
                        .orElseThrow()
                - seconds(history.clientOps().findFirst().orElseThrow());
        return new CounterTrace(
                history,
                logged.stream()
                        .map(event -> new Event(event.node, event.time - origin, event.words))
                        .toList());
    }

    private static double seconds(Op op) {
        return op.timeNanos() / 1e9;
    }

    /** The times for which the fault was on. The history has an invocation and a completion for each op. */
    List<Window> windows(Fault fault) {
        List<Op> ops = history.nemesisOps();
        List<Window> windows = new ArrayList<>();
        for (int i = 1; i + 1 < ops.size(); i += 2) {
            if (ops.get(i).f().equals(fault.begins())) {
                windows.add(new Window(ops.get(i), seconds(ops.get(i)), seconds(ops.get(i + 1))));
            }
        }
        return windows;
    }

    /** The messages between nodes, except for those that the end of the test may have cut off. */
    List<Message> messages() {
        double end = seconds(history.ops().get(history.ops().size() - 1)) - 1;
        Map<String, List<Event>> arrivals = events.stream()
                .filter(event -> event.is("got"))
                .collect(Collectors.groupingBy(event -> event.words.get(1)));
        return events.stream()
                .filter(event -> event.is("sent") && event.time < end)
                .map(sent -> new Message(
                        sent.node,
                        sent.words.get(2),
                        sent.time,
                        arrivals.getOrDefault(sent.words.get(1), List.of()).stream()
                                .map(got -> got.time - sent.time)
                                .toList()))
                .toList();
    }

    Stream<Event> eventsOf(String node) {
        return events.stream().filter(event -> event.node.equals(node));
    }
}
