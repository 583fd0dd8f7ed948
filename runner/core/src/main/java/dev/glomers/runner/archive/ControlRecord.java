package dev.glomers.runner.archive;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Says whether a cell's workload noticed that Glomers lost data on purpose: {@code control.json}. It is no test of the
 * hunt, and has no part in its verdict.
 *
 * @param detail the anomaly, the files that lost changes, or why the control is undecided; may be empty
 */
public record ControlRecord(String cell, Outcome outcome, String detail) {
    private static final String FILE = "control.json";

    /** The most informative outcome is first. */
    public enum Outcome implements Labeled {
        NOTICED,
        NOT_NOTICED,
        NOTHING_TO_LOSE,
        @JsonEnumDefaultValue
        UNDECIDED
    }

    public ControlRecord {
        Objects.requireNonNull(cell);
        Objects.requireNonNull(outcome);
        Objects.requireNonNull(detail);
    }

    /** Empty if the hunt had no control. */
    public static Optional<ControlRecord> of(HuntRecord hunt) {
        return Optional.of(hunt.directory().resolve(FILE))
                .filter(Files::isRegularFile)
                .map(file -> ArchiveJson.read(file, ControlRecord.class, "Delete it"));
    }

    /** Gives a merged hunt the most informative control of its shards. */
    static void merge(List<HuntRecord> shards, Path merged) {
        shards.stream()
                .flatMap(shard -> of(shard).stream())
                .min(Comparator.comparing(ControlRecord::outcome))
                .ifPresent(control -> control.writeInto(merged));
    }

    public void writeInto(Path hunt) {
        ArchiveJson.write(hunt.resolve(FILE), this);
    }

    public boolean isNoticed() {
        return outcome == Outcome.NOTICED;
    }

    /** The line that every screen shows. */
    public String describe() {
        return "Self-test: "
                + switch (outcome) {
                    case NOTICED ->
                        "Glomers lost data on purpose in the configuration %s, and the workload noticed (%s)."
                                .formatted(cell, detail);
                    case NOT_NOTICED ->
                        "Glomers lost data on purpose in the configuration %s%s, and the workload did not notice. If that data must last, check a read that shows every acknowledged write."
                                .formatted(cell, detail.isEmpty() ? "" : " (" + detail + ")");
                    case NOTHING_TO_LOSE ->
                        "The configuration %s had nothing on disk to lose. Glomers can lose only what is in a node's storage or in its own volumes."
                                .formatted(cell);
                    case UNDECIDED ->
                        "Glomers could not tell whether the configuration %s would notice lost data, because %s."
                                .formatted(cell, detail);
                };
    }
}
