package dev.glomers.runner.cli.help;

import static dev.glomers.runner.cli.help.Markup.codes;

import dev.glomers.bench.check.CheckDefinition;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.checkers.Anomaly;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The line with which a message sends its reader to {@code glomers help}. It is empty if no entry would help. */
public final class HelpPointer {
    private static final int MAX_NAMES = 2;

    /** Users name the entries of these maps, and each entry has keys of Glomers again. */
    private static final List<String> WITH_NAMED_ENTRIES =
            List.of("services", "nodes", "requests", "databases", "capture");

    /** The words below these keys are not keys of Glomers. */
    private static final List<String> WITH_FREE_CONTENT = List.of(
            "args",
            "env",
            "variables",
            "value",
            "send",
            "reply",
            "headers",
            "body",
            "bodies",
            "parameters",
            "mocks",
            "faults");

    private HelpPointer() {}

    /** The checkers of users report anomalies that have no entry. */
    public static Optional<String> forAnomalies(List<Anomaly> anomalies) {
        return anomalies.isEmpty()
                ? Optional.empty()
                : line(anomalies.stream()
                        .map(anomaly -> anomaly.kind().name())
                        .filter(FailureKind.builtInNames()::contains));
    }

    /** For a flag that got a wrong value. */
    public static Optional<String> forFlag(String flag) {
        String name = Names.normalized(flag);
        return line(
                switch (name) {
                    case "workload" -> Stream.of("workloads", name);
                    case "checker" -> Stream.of("checks");
                    case "model" -> Stream.of("models");
                    default -> TestOption.of(name).isPresent() ? namesFor(name) : Stream.empty();
                });
    }

    public static Optional<String> forExperiment(List<Problem> problems) {
        Set<String> keys = new TreeSet<>(TestOption.labels());
        KeyEntries.tables().forEach(table -> keys.addAll(table.names()));
        return line(problems.stream()
                .flatMap(problem -> innermostKey(problem, keys).stream())
                .flatMap(HelpPointer::namesFor));
    }

    /** The last part of the problem's path that has an entry: {@code ready} in {@code services.app.ready.prot}. */
    private static Optional<String> innermostKey(Problem problem, Set<String> keys) {
        List<String> path = List.of(problem.key().replaceAll("\\[\\d+]", "").split("\\.", -1));
        if (path.get(0).isEmpty()) {
            return Optional.empty();
        }
        boolean isUnknown = problem.found().equals(Problem.UNKNOWN_KEY);
        Optional<String> innermost = isUnknown ? Optional.of("map.experiment") : Optional.empty();
        int end = isUnknown ? path.size() - 1 : path.size();
        int index = 0;
        while (index < end && keys.contains(path.get(index))) {
            String key = path.get(index);
            if (key.equals("check")
                    && index + 1 < end
                    && CheckDefinition.named(path.get(index + 1)).isPresent()) {
                return Optional.of("check." + path.get(index + 1));
            }
            innermost = Optional.of(key);
            if (WITH_FREE_CONTENT.contains(key)) {
                break;
            }
            index += WITH_NAMED_ENTRIES.contains(key) ? 2 : 1;
        }
        return innermost;
    }

    /** Prefers the list of the names that a key takes, and qualifies a key that is also a command. */
    private static Stream<String> namesFor(String key) {
        return switch (key) {
            case "nemesis" -> Stream.of("faults");
            case "check" -> Stream.of("checks");
            case "metric" -> Stream.of("metrics");
            case "consistency-models" -> Stream.of("models");
            case "expectations" -> Stream.of(key, "metrics");
            case "matrix" -> Stream.of(key, "options");
            case "workload" -> Stream.of(key, "workloads");
            case "faults" -> Stream.of(key, "experiment.faults");
            case "init" -> Stream.of("experiment.init", "service.init");
            case "tune" -> Stream.of("experiment.tune");
            case "image" -> Stream.of("service.image");
            case "keys" -> Stream.of("workload.keys");
            case "sql", "query" -> Stream.of("sql-request." + key);
            default -> Stream.of(key);
        };
    }

    private static Optional<String> line(Stream<String> names) {
        List<String> commands = names.distinct()
                .limit(MAX_NAMES)
                .map(name -> "glomers help " + name)
                .toList();
        return commands.isEmpty() ? Optional.empty() : Optional.of("See " + codes(commands) + ".");
    }

    /** Adds a pointer to a message as its last line. */
    public static String below(String message, Optional<String> pointer) {
        return message + pointer.map(line -> "\n" + line).orElse("");
    }
}
