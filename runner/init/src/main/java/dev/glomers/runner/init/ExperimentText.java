package dev.glomers.runner.init;

import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.runner.experiment.CoverageKey;
import dev.glomers.runner.experiment.InitHints;
import dev.glomers.runner.support.WriteCoverage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** An experiment whose requests can be replaced. That keeps all other lines, with their comments. */
public final class ExperimentText {
    /** The name of the only request of an experiment that has no real workload yet. */
    public static final String PLACEHOLDER = "placeholder";

    private static final String WORKLOAD = "workload";
    private static final List<String> REPLACED = List.of("requests", "check");

    private final List<String> lines;
    private final Yaml.Mapping root;
    private final Yaml.Mapping workload;

    private ExperimentText(List<String> lines, Yaml.Mapping root, Yaml.Mapping workload) {
        this.lines = lines;
        this.root = root;
        this.workload = workload;
    }

    /** Returns empty unless the text has services, and a workload of requests with a line for each key. */
    public static Optional<ExperimentText> of(String fileName, String text) {
        if (new YamlReader(new Problems(fileName)).read(text).orElse(null) instanceof Yaml.Mapping root
                && root.get(WORKLOAD).orElse(null) instanceof Yaml.Mapping workload
                && (root.has("services") || root.has("compose"))
                && !workload.has("client")
                && !workload.entries().isEmpty()
                && workload.at().line() > root.key(WORKLOAD).at().line()) {
            return Optional.of(new ExperimentText(text.lines().toList(), root, workload));
        }
        return Optional.empty();
    }

    /** Whether the workload has no requests of its own. */
    public boolean isPending() {
        if (!(workload.get("requests").orElse(null) instanceof Yaml.Mapping requests)) {
            return !has("requests");
        }
        return requests.entries().size() == 1
                && requests.get(PLACEHOLDER).orElse(null) instanceof Yaml.Mapping request
                && request.has("read-only");
    }

    /** Whether it has the expectations with which the placeholder passes, although its check has nothing to judge. */
    public boolean expectsOnlyResponses() {
        return root.get("expectations").orElse(null) instanceof Yaml.Mapping expected
                && expected.entries().keySet().equals(Set.of("verdict", "ok-count"))
                && expected.get("verdict").orElseThrow() instanceof Yaml.Scalar verdict
                && verdict.text().equals("unknown");
    }

    InitHints hints() {
        return InitHints.read(root);
    }

    boolean has(String key) {
        return workload.has(key);
    }

    /** The names of the headers that all requests have. */
    Set<String> headers() {
        return workload.entries(Request.HEADERS, "a map of headers").keySet();
    }

    /** The names of the headers that may have the credentials of the workload's login; empty if it has no login. */
    Optional<Set<String>> loginHeaders() {
        Set<String> names = new TreeSet<>();
        workload.entries(Request.HEADERS, "a map of headers").forEach((name, entry) -> {
            if (name.matches("(?i)authorization|cookie") || Templates.refers(Templates.of(entry.value()))) {
                names.add(name);
            }
        });
        return Optional.of(names).filter(any -> has("login") || has(Request.HEADERS));
    }

    /** The text with these lines of a placeholder; empty if the workload has requests. */
    public Optional<String> completed(List<String> placeholder) {
        return has("requests") ? Optional.empty() : Optional.of(with(placeholder));
    }

    /** @param keys the lines that replace {@code requests} and {@code check} */
    String with(List<String> keys) {
        String indent = " "
                .repeat(indentation(lines.get(firstLine(
                        workload, workload.entries().keySet().iterator().next()))));
        List<String> result = new ArrayList<>();
        int end = workload.entries().keySet().stream()
                .mapToInt(key -> endLine(workload, key))
                .max()
                .orElseThrow();
        for (int index = 0; index < end; index++) {
            int line = index;
            if (REPLACED.stream()
                    .filter(this::has)
                    .noneMatch(key -> line >= firstLine(workload, key) && line < endLine(workload, key))) {
                result.add(lines.get(index));
            }
        }
        keys.forEach(line -> result.add(line.isEmpty() ? line : indent + line));
        result.addAll(lines.subList(end, lines.size()));
        return String.join("\n", result) + "\n";
    }

    /** The text with this key {@code coverage}, which follows the workload unless there is an earlier one to replace. */
    String with(Coverage coverage) {
        boolean hasKey = root.has(CoverageKey.KEY);
        int end = endLine(root, hasKey ? CoverageKey.KEY : WORKLOAD);
        String indent = " ".repeat(indentation(lines.get(firstLine(root, WORKLOAD))));
        List<String> result = new ArrayList<>(lines.subList(0, hasKey ? firstLine(root, CoverageKey.KEY) : end));
        coverage.lines().forEach(line -> result.add(indent + line));
        result.addAll(lines.subList(end, lines.size()));
        return String.join("\n", result) + "\n";
    }

    /** What a hunt of this experiment would say about its writing operations. */
    WriteCoverage coverage() {
        return CoverageKey.read(root);
    }

    private static int firstLine(Yaml.Mapping map, String key) {
        return map.key(key).at().line() - 1;
    }

    /** The index of the line after the key's value. */
    private int endLine(Yaml.Mapping map, String key) {
        int depth = indentation(lines.get(firstLine(map, key)));
        int end = firstLine(map, key) + 1;
        for (int index = end; index < lines.size(); index++) {
            String text = lines.get(index).strip();
            int own = indentation(lines.get(index));
            if (text.isEmpty() || text.startsWith("#") && own <= depth) {
                continue;
            }
            if (own < depth || own == depth && !text.matches("[-\\]}].*")) {
                break;
            }
            end = index + 1;
        }
        return end;
    }

    private static int indentation(String line) {
        return line.length() - line.stripLeading().length();
    }
}
