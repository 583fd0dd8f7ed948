package dev.glomers.runner.experiment.openapi;

import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** An experiment that has no requests of the user's yet. Replacing its requests keeps all other lines, with their comments. */
public final class ExperimentText {
    /** The request of an experiment that has no real workload yet. */
    public static final String PLACEHOLDER_REQUEST =
            "read: {read-only: true, http: GET /, ok: [200, 204, 301, 302, 303, 307, 308, 401, 403, 404, 405], result: $status}";

    /** The line with which a test of that request passes, although its check has nothing to judge. */
    public static final String PLACEHOLDER_EXPECTATIONS = "expectations: {verdict: unknown, ok-count: \"> 0\"}";

    private static final List<String> REPLACED = List.of("requests", "check");

    private final List<String> lines;
    private final Yaml.Mapping workload;

    private ExperimentText(List<String> lines, Yaml.Mapping workload) {
        this.lines = lines;
        this.workload = workload;
    }

    /** Returns empty unless the workload's only request is this line. */
    public static Optional<ExperimentText> of(String text, String placeholder) {
        List<String> lines = text.lines().toList();
        if (new YamlReader(new Problems("")).read(text).orElse(null) instanceof Yaml.Mapping root
                && root.get("workload").orElse(null) instanceof Yaml.Mapping workload
                && workload.get("requests").orElse(null) instanceof Yaml.Mapping requests
                && requests.entries().size() == 1
                && workload.has("check")
                && lines.stream().anyMatch(line -> line.strip().equals(placeholder))) {
            return Optional.of(new ExperimentText(lines, workload));
        }
        return Optional.empty();
    }

    boolean has(String key) {
        return workload.has(key);
    }

    /**
     * @param setup the items to append to the setup
     * @param keys the lines that replace {@code requests} and {@code check}
     */
    String with(List<String> setup, List<String> keys) {
        String indent = " ".repeat(indentation(lines.get(firstLine("requests"))));
        List<String> replaced = new ArrayList<>(REPLACED);
        List<String> added = new ArrayList<>();
        if (!setup.isEmpty()) {
            replaced.add("setup");
            added.add("setup:");
            added.addAll(YamlText.indented(usersSetup()));
            if (has("login") && !isLoginInSetup()) {
                added.add("  - login");
            }
            added.addAll(YamlText.indented(setup));
        }
        added.addAll(keys);

        List<String> result = new ArrayList<>();
        int end = workload.entries().keySet().stream()
                .mapToInt(this::endLine)
                .max()
                .orElseThrow();
        for (int index = 0; index < end; index++) {
            int line = index;
            if (replaced.stream().filter(this::has).noneMatch(key -> line >= firstLine(key) && line < endLine(key))) {
                result.add(lines.get(index));
            }
        }
        added.forEach(line -> result.add(indent + line));
        result.addAll(lines.subList(end, lines.size()));
        return String.join("\n", result) + "\n";
    }

    private boolean isLoginInSetup() {
        return workload.get("setup").orElse(null) instanceof Yaml.Sequence list
                && list.items().stream().anyMatch(Yaml.Scalar.class::isInstance);
    }

    /** The user's setup as the items of a list, without indentation. */
    private List<String> usersSetup() {
        if (!has("setup")) {
            return List.of();
        }
        Yaml setup = workload.get("setup").orElseThrow();
        List<String> written = new ArrayList<>(lines.subList(firstLine("setup"), endLine("setup")));
        written.set(0, written.get(0).replaceFirst("[^:]*:", "").strip());
        List<String> below = String.join("\n", written.subList(1, written.size()))
                .stripIndent()
                .lines()
                .toList();
        boolean isBlock = written.get(0).isEmpty() || written.get(0).startsWith("#");
        if (setup instanceof Yaml.Sequence list
                && !(isBlock && below.stream().anyMatch(line -> line.startsWith("-")))) {
            return list.items().stream().map(item -> "- " + flow(item)).toList();
        }
        List<String> items = new ArrayList<>();
        if (setup instanceof Yaml.Sequence) {
            written.stream().limit(1).filter(comment -> !comment.isEmpty()).forEach(items::add);
            items.addAll(below);
        } else {
            items.add(("- " + written.get(0)).strip());
            items.addAll(YamlText.indented(below));
        }
        return items;
    }

    private static String flow(Yaml value) {
        if (value instanceof Yaml.Mapping map) {
            return map.entries().entrySet().stream()
                    .map(entry -> YamlText.scalar(entry.getKey()) + ": "
                            + flow(entry.getValue().value()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof Yaml.Sequence list) {
            return list.items().stream().map(ExperimentText::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        Yaml.Scalar scalar = (Yaml.Scalar) value;
        return switch (scalar.kind()) {
            case TEXT -> YamlText.scalar(scalar.text());
            case NULL -> "null";
            case NUMBER, BOOLEAN -> scalar.text();
        };
    }

    private int firstLine(String key) {
        return workload.key(key).at().line() - 1;
    }

    /** The index of the line after the key's value. */
    private int endLine(String key) {
        int depth = indentation(lines.get(firstLine(key)));
        int end = firstLine(key) + 1;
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
