package dev.glomers.runner.init;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.experiment.CoverageKey;
import dev.glomers.runner.init.Omission.Cause;
import dev.glomers.runner.support.WriteCoverage.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What has become of the writing operations of an API, by their names.
 *
 * @param tested a request of the workload for each
 */
record Coverage(String basePath, Map<String, String> tested, Map<String, Omission> omitted) {
    List<String> omittedFor(Cause cause) {
        return omitted.entrySet().stream()
                .filter(entry -> entry.getValue().cause() == cause)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** What has happened to an operation that is not tested, beginning with its name. */
    Optional<String> evidenceOf(String operation) {
        return Optional.ofNullable(omitted.get(operation))
                .filter(omission -> !omission.evidence().isEmpty())
                .map(omission -> operation + " " + omission.evidence());
    }

    /** The key that {@link CoverageKey} reads. */
    List<String> lines() {
        List<String> keys = new ArrayList<>();
        if (!basePath.isEmpty()) {
            keys.add("base-path: " + YamlText.scalar(basePath));
        }
        keys.addAll(block(
                Status.TESTED.label(),
                tested.entrySet().stream()
                        .map(entry -> YamlText.scalar(entry.getKey()) + ": " + YamlText.scalar(entry.getValue()))
                        .toList()));
        keys.addAll(block(Status.SKIPPED.label(), items(Cause.UNWANTED)));
        for (Status status : List.of(Status.EXEMPT, Status.NOT_TESTED)) {
            keys.addAll(block(
                    status.label(),
                    Stream.of(Cause.values())
                            .filter(cause -> cause.status == status)
                            .flatMap(cause -> block(YamlText.scalar(cause.clause), items(cause)).stream())
                            .toList()));
        }
        if (!keys.isEmpty()) {
            keys.add(
                    0,
                    YamlText.comment("As init wrote it, the workload tests %s of %s."
                            .formatted(tested.size(), Plural.of(tested.size() + omitted.size(), "writing operation"))));
        }
        return block(CoverageKey.KEY, keys);
    }

    private List<String> items(Cause cause) {
        List<String> items = new ArrayList<>();
        omitted.forEach((operation, omission) -> {
            if (omission.cause() == cause) {
                String comment = omission.evidence().isEmpty() ? "" : "  " + YamlText.comment(omission.evidence());
                items.add("- " + YamlText.scalar(operation) + comment);
            }
        });
        return items;
    }

    private static List<String> block(String key, List<String> lines) {
        return lines.isEmpty()
                ? lines
                : Stream.concat(Stream.of(key + ":"), YamlText.indented(lines).stream())
                        .toList();
    }
}
