package dev.glomers.bench.support.yaml;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A user sees all mistakes of a file at once, and each once, though cases share parts, and several checks can find the
 * same one.
 */
public final class Problems {
    enum Kind {
        MISTAKE,
        /** Other mistakes may have caused it: it is shown if there are no others. */
        CONSEQUENCE,
        /** Something that can run. */
        WARNING
    }

    /** Nobody reads more, and each can list all names of a file. */
    private static final int MAX_OF_A_KIND = 1_000;

    private final String file;
    private final Map<Kind, Map<List<Object>, Problem>> problems;

    public Problems(String file) {
        this(file, new EnumMap<>(Kind.class));
    }

    private Problems(String file, Map<Kind, Map<List<Object>, Problem>> problems) {
        this.file = file;
        this.problems = problems;
    }

    /** Returns the problems of another file, whose path is relative to this one. Both report the problems of both. */
    public Problems ofSibling(Path other) {
        return new Problems(Path.of(file).resolveSibling(other).normalize().toString(), problems);
    }

    /** @param which tells apart problems of a whole that begins there; empty for those of the value there */
    void add(Kind kind, Yaml.Position position, String which, String found, String expected, String fix) {
        Problem problem =
                new Problem(file, position.at(), Yaml.cut(position.path()), Yaml.cut(found), expected, Yaml.cut(fix));
        Map<List<Object>, Problem> ofKind = problems.computeIfAbsent(kind, first -> new LinkedHashMap<>());
        if (ofKind.size() < MAX_OF_A_KIND) {
            ofKind.putIfAbsent(List.of(file, position.at(), which), problem);
        }
    }

    private List<Problem> inOrder(Kind kind) {
        return problems.getOrDefault(kind, Map.of()).values().stream()
                .sorted(Comparator.comparing((Problem each) -> !each.file().equals(file))
                        .thenComparing(Problem::file)
                        .thenComparing(Problem::at))
                .toList();
    }

    public boolean isEmpty() {
        return inOrder().isEmpty();
    }

    /** All mistakes, in the order of the file. */
    public List<Problem> inOrder() {
        return inOrder(problems.containsKey(Kind.MISTAKE) ? Kind.MISTAKE : Kind.CONSEQUENCE);
    }

    public List<Problem> warnings() {
        return inOrder(Kind.WARNING);
    }
}
