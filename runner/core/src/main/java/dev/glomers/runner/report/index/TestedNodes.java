package dev.glomers.runner.report.index;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.TestedCommits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Whose programs a run has tested, so that the results of two nodes never mix. A program keeps its name through edits and commits,
 * and a run may test only some of somebody's programs.
 *
 * @param names for each configuration, the names under which its program is known. The best one comes first
 */
public record TestedNodes(SortedMap<String, List<String>> names) {
    /** For a run that cannot be read. */
    public static final TestedNodes UNKNOWN = new TestedNodes(new TreeMap<>());

    private static final String EXAMPLES = "example nodes";

    public static TestedNodes of(RunManifest run) {
        List<String> nodes = new TestedCommits(run.provenance()).nodes();
        SortedMap<String, List<String>> names = new TreeMap<>();
        for (RunManifest.PlannedCell test : run.plan()) {
            names.computeIfAbsent(
                    CellGroup.idWithoutRepetition(test.id(), test.parameters()),
                    any -> namesOf(test.parameters(), nodes));
        }
        return new TestedNodes(names);
    }

    /** @param nodes the user's nodes in the provenance, which has only the names of entries and files */
    private static List<String> namesOf(Map<String, String> parameters, List<String> nodes) {
        String entry = parameters.getOrDefault("node", "");
        String command = parameters.getOrDefault("command", "");
        if (nodes.contains(entry)) {
            return List.of(entry);
        }
        if (command.isEmpty()) {
            return nodes.isEmpty() || parameters.containsKey("program") ? List.of(EXAMPLES) : nodes;
        }
        List<String> files = Stream.of(command.split(" ", -1))
                .filter(word -> nodes.contains(fileName(word)))
                .map(TestedNodes::portable)
                .toList();
        // A node whose build has failed has only its command.
        return files.isEmpty()
                ? Stream.concat(Stream.of(portable(command)), nodes.stream().filter(any -> nodes.size() == 1))
                        .toList()
                : files;
    }

    /** The part of a path that is the same in another clone. */
    private static String portable(String path) {
        return path.matches("[/~]\\S*") ? fileName(path) : path.replaceFirst("^(\\.\\.?/)+", "");
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** {@code 3b/main.py} is {@code main.py} as seen from another directory, but it is not {@code 3c/main.py}. */
    private static boolean overlap(List<String> some, List<String> others) {
        return some.stream()
                .anyMatch(one -> others.stream()
                        .anyMatch(
                                other -> one.equals(other) || one.endsWith("/" + other) || other.endsWith("/" + one)));
    }

    private List<String> allNames() {
        return names.values().stream().flatMap(List::stream).distinct().toList();
    }

    private boolean contradicts(TestedNodes other) {
        return names.entrySet().stream()
                .anyMatch(own -> !overlap(own.getValue(), other.names.getOrDefault(own.getKey(), own.getValue())));
    }

    /** A run joins those with which it shares a program, unless one of them had another program in the same configuration. */
    private boolean belongsTo(List<TestedNodes> group) {
        return group.stream().anyMatch(other -> overlap(allNames(), other.allNames()))
                && group.stream().noneMatch(this::contradicts);
    }

    /** Divides the runs of an experiment by their nodes, and keeps their order. */
    public static <T> List<List<T>> divide(List<T> runs, Function<T, TestedNodes> nodesOf) {
        Map<TestedNodes, Integer> places = new LinkedHashMap<>();
        List<List<TestedNodes>> groups = new ArrayList<>();
        return List.copyOf(CellGroup.by(runs, run -> places.computeIfAbsent(nodesOf.apply(run), it -> it.join(groups)))
                .values());
    }

    /** Returns the index of the group, which may be a new one. */
    private int join(List<List<TestedNodes>> groups) {
        int place = 0;
        while (place < groups.size() && !belongsTo(groups.get(place))) {
            place++;
        }
        if (place == groups.size()) {
            groups.add(new ArrayList<>());
        }
        groups.get(place).add(this);
        return place;
    }

    /** {@code once.py}, {@code 5 programs} or {@code example nodes}. */
    public String label() {
        List<String> programs =
                names.values().stream().map(all -> all.get(0)).distinct().toList();
        return programs.size() == 1 ? programs.get(0) : programs.size() + " programs";
    }
}
