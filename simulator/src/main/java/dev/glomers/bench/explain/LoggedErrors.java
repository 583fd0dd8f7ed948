package dev.glomers.bench.explain;

import dev.glomers.bench.process.nodelog.Panic;
import dev.glomers.bench.sim.NodeNames;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;

/** Warns of the errors that the runtimes of nodes wrote to stderr, such as an exception in a handler. */
public final class LoggedErrors {
    private LoggedErrors() {}

    /**
     * One warning for each error. Nodes with the same error share it.
     *
     * @param panics the last error of each node
     * @param crashed the nodes whose error is already quoted by the text about their crash
     * @param areServers servers get no fix and a short quote, since they usually catch the errors whose stacks they log
     */
    public static List<Warning> of(SortedMap<String, Panic> panics, Set<String> crashed, boolean areServers) {
        List<String> quoted = new ArrayList<>();
        Map<String, List<String>> nodesByError = new LinkedHashMap<>();
        panics.forEach((node, panic) -> {
            String error = areServers && panic.thread().isEmpty() ? panic.describeBriefly() : panic.describe();
            if (crashed.contains(node)) {
                quoted.add(error);
            } else {
                nodesByError.computeIfAbsent(error, first -> new ArrayList<>()).add(node);
            }
        });
        List<Warning> warnings = new ArrayList<>();
        nodesByError.forEach((error, nodes) -> {
            String who = NodeNames.subject(nodes);
            Panic first = Objects.requireNonNull(panics.get(nodes.get(0)));
            Sentences advice = quoted.contains(error)
                    ? new Sentences(who + " logged the same error", "")
                    : new Sentences(
                            who + " logged an error: " + error + ending(first, nodes), areServers ? "" : first.fix());
            Warning.Kind kind = first.thread().isEmpty() ? Warning.Kind.LOGGED_ERROR : Warning.Kind.ENDED_THREAD;
            warnings.add(new Warning(kind, nodes.get(0), advice));
        });
        return warnings;
    }

    /** The threads of the other nodes may have other names. */
    private static String ending(Panic first, List<String> nodes) {
        String owner = nodes.size() == 1 ? "its" : nodes.get(0) + "'s";
        return first.thread().isEmpty() ? "" : ", which ended " + owner + " " + first.thread();
    }
}
