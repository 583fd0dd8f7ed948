package dev.glomers.runner.support;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * What has become of each writing operation of an API, in the words that {@code init}, hunts and reports share.
 *
 * @param writes empty if the experiment does not list them
 * @param acceptance the line of YAML that skips those that are not tested
 * @param place where that line belongs in the experiment, as a phrase
 */
public record WriteCoverage(List<Write> writes, String acceptance, String place) {
    public static final WriteCoverage NONE = new WriteCoverage(List.of(), "", "");

    public enum Status {
        TESTED("Tested"),
        /** It is a login or a query, and so has no data to race for. */
        EXEMPT("Nothing to test"),
        SKIPPED("Skipped by you"),
        @JsonEnumDefaultValue
        NOT_TESTED("Not tested");

        private final String heading;

        Status(String heading) {
            this.heading = heading;
        }

        /** The name in experiments and archives. */
        @JsonValue
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** @param cause a clause; empty if the operation is tested or skipped */
    public record Write(String operation, Status status, String cause) {
        public Write {
            Objects.requireNonNull(operation);
            Objects.requireNonNull(status);
            Objects.requireNonNull(cause);
        }

        private String heading() {
            return status.heading + (cause.isEmpty() ? "" : ", since " + cause);
        }
    }

    public WriteCoverage {
        writes = List.copyOf(writes);
        Objects.requireNonNull(acceptance);
        Objects.requireNonNull(place);
    }

    public List<Write> with(Status status) {
        return writes.stream().filter(write -> write.status == status).toList();
    }

    /** Whether a hunt can pass. */
    public boolean allowsPass() {
        return with(Status.NOT_TESTED).isEmpty();
    }

    /** The count, and a sentence for each cause that names up to so many of its operations. */
    public List<String> lines(int limit) {
        return lines(limit, operation -> Optional.empty());
    }

    /** @param example a line to follow the cause whose first operation this is */
    public List<String> lines(int limit, Function<String, Optional<String>> example) {
        if (writes.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add("The workload tests %s of %s."
                .formatted(with(Status.TESTED).size(), Plural.of(writes.size(), "writing operation")));
        Map<String, List<String>> byCause = new LinkedHashMap<>();
        writes.stream()
                .filter(write -> write.status != Status.TESTED)
                .sorted(Comparator.comparing(Write::status))
                .forEach(write -> byCause.computeIfAbsent(write.heading(), first -> new ArrayList<>())
                        .add(write.operation));
        byCause.forEach((heading, operations) -> {
            lines.add(heading + ": " + Enumeration.some(operations, limit) + ".");
            example.apply(operations.get(0)).ifPresent(lines::add);
        });
        return lines;
    }

    /** The sentence before the {@link #acceptance}. */
    public String howToAccept() {
        return "No hunt passes with untested writes. To accept them, write this line " + place + ":";
    }
}
