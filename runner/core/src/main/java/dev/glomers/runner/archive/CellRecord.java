package dev.glomers.runner.archive;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.glomers.bench.check.evidence.BasisText;
import dev.glomers.bench.check.evidence.VerdictBasis;
import dev.glomers.bench.nemesis.FaultEffect;
import dev.glomers.bench.support.Copy;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * All results of a cell: {@code cells/<cell-id>/cell.json}, and a row of {@code cells.csv}.
 *
 * @param id the sorted parameters, so the same in each run of the experiment; safe as a file name
 * @param name of the case, or empty: {@code 3d}
 * @param parameters all options by name, whether they vary between cells or not
 * @param metrics by {@link Metric#label}, in its unit. Metrics that the results don't have are missing
 * @param seed null for a harness without seeds
 * @param engine {@code docker}, {@code local}, {@code embedded}
 * @param harness {@code maelstrom 0.2.4}, {@code bench 1.0.0}
 * @param argv the harness's arguments, {@code test} first
 * @param exitCode the harness's exit code; null if it did not end
 * @param start the run's start for a cell that did not run
 * @param explanation why the cell is not valid, or misses its expectations; else empty
 * @param tries more than 1 if the harness failed before
 * @param basis what a valid verdict rests on; null for other verdicts, and if the store does not show it
 * @param replay null if the test was not run a second time
 * @param maelstromVerdict what Maelstrom's results.edn says; null without that file, and on the simulator
 * @param faultEffects what each fault did
 * @param areNodesToBlame whether a test is unknown because its nodes did not serve; false also for a test that was cut off
 *     without a fault of theirs; otherwise null, and if nothing shows it
 * @param reusedFrom {@code <experiment>/<run-id>} of the run in which the test took place; null unless its result was reused
 */
public record CellRecord(
        String id,
        String name,
        SortedMap<String, String> parameters,
        CellStatus status,
        Grade grade,
        List<ExpectationResult> expectations,
        SortedMap<String, Double> metrics,
        @Nullable Long seed,
        String engine,
        String harness,
        List<String> argv,
        @Nullable Integer exitCode,
        Instant start,
        Duration duration,
        String explanation,
        List<CellWarning> warnings,
        int tries,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable VerdictBasis basis,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ReplayRecord replay,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable CellStatus maelstromVerdict,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FaultEffect> faultEffects,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean areNodesToBlame,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String reusedFrom) {
    /** Explains the term on screens and pages. */
    public static final String DEFINITION = "A configuration is one combination of the experiment's parameters.";

    /** The {@link #start} of an imported test whose store does not tell it. */
    public static final Instant UNKNOWN_START = Instant.EPOCH;

    /** Drops metrics that are infinite or not a number. */
    public CellRecord {
        DirectoryName.check("test id", id);
        Objects.requireNonNull(status);
        Objects.requireNonNull(grade);
        Objects.requireNonNull(start);
        Objects.requireNonNull(duration);
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        expectations = List.copyOf(expectations);
        SortedMap<String, Double> finite = new TreeMap<>(metrics);
        finite.values().removeIf(figure -> !Double.isFinite(figure));
        metrics = Collections.unmodifiableSortedMap(finite);
        argv = List.copyOf(argv);
        faultEffects = List.copyOf(faultEffects);
        warnings = List.copyOf(warnings);
        if (tries < 1) {
            throw new IllegalArgumentException("test " + id + " was tried " + tries + " times");
        }
    }

    /** This cell with the basis of its verdict, if the verdict is valid. */
    public CellRecord withBasis(Optional<VerdictBasis> known) {
        VerdictBasis found = status == CellStatus.VALID ? known.orElse(null) : null;
        return copy(this, set(CellRecord::basis).toNullable(found));
    }

    public CellRecord withWarning(CellWarning warning) {
        return withWarnings(Stream.concat(warnings.stream(), Stream.of(warning)).toList());
    }

    public CellRecord withWarnings(List<CellWarning> others) {
        Copy.Component<CellRecord, List<CellWarning>> component = CellRecord::warnings;
        return copy(this, component.to(others));
    }

    /** This cell with what a second run has shown. */
    public CellRecord withReplay(@Nullable ReplayRecord second) {
        return copy(this, set(CellRecord::replay).toNullable(second));
    }

    /** This cell with the verdict in results.edn, unless the simulator wrote that. */
    public CellRecord withStatedVerdict(Optional<Validity> stated) {
        Optional<CellStatus> verdict = stated.filter(any -> HarnessKind.of(harness) == HarnessKind.MAELSTROM)
                .map(validity -> switch (validity) {
                    case VALID -> CellStatus.VALID;
                    case INVALID -> CellStatus.INVALID;
                    case UNKNOWN -> CellStatus.UNKNOWN;
                });
        return copy(this, set(CellRecord::maelstromVerdict).toNullable(verdict.orElse(null)));
    }

    /** This cell with the reason why it is unknown or was cut off, if that is so. */
    public CellRecord withBlame(boolean areToBlame) {
        boolean isStored = status == CellStatus.UNKNOWN || (status.isCutOff() && !areToBlame);
        Boolean stored = isStored ? Boolean.valueOf(areToBlame) : null;
        return copy(this, set(CellRecord::areNodesToBlame).toNullable(stored));
    }

    public Outcome outcome() {
        return isUnfinished()
                ? Outcome.UNFINISHED
                : Outcome.of(status, grade, expectations, metrics.keySet(), isInconclusive());
    }

    /** Whether running the test again can complete it. Nothing completes an import. */
    private boolean isUnfinished() {
        return status == CellStatus.NOT_RUN
                || hasEngineFailed()
                || (isLost() && !engine.equals(RunManifest.IMPORTED))
                || warnings.stream().anyMatch(warning -> warning.kind() == Warning.Kind.UNFINISHED_SEARCH);
    }

    private boolean isLost() {
        return status == CellStatus.UNREADABLE && grade == Grade.NONE;
    }

    private boolean isInconclusive() {
        return (status == CellStatus.UNKNOWN && !Boolean.TRUE.equals(areNodesToBlame))
                || (status.isCutOff() && Boolean.FALSE.equals(areNodesToBlame))
                || status == CellStatus.NOT_HANDED_IN
                || isLost();
    }

    /** Whether the test ran, and has passed or failed. Only such tests count in a pass rate. */
    public boolean wasJudged() {
        return status.isStarted() && outcome().isDecided();
    }

    /** Whether the nodes went wrong, even if the experiment expects that. A missed limit does not count. */
    public boolean showsBrokenNodes() {
        return wasJudged() && status != CellStatus.VALID && !isInconclusive();
    }

    /** The line that says what a valid verdict rests on; empty without a basis. */
    public String basisInWords() {
        return basis == null ? "" : BasisText.of(basis);
    }

    /** Empty if the test did not start, or was imported without a date. */
    public Optional<Instant> knownStart() {
        boolean isUnknown = start.equals(UNKNOWN_START) && engine.equals(RunManifest.IMPORTED);
        return status.isStarted() && !isUnknown ? Optional.of(start) : Optional.empty();
    }

    /** Empty if the test did not start, or was imported without a log. */
    public Optional<Duration> measuredDuration() {
        boolean isUnknown = duration.isZero() && (engine.equals(RunManifest.IMPORTED) || isLost());
        return status.isStarted() && !isUnknown ? Optional.of(duration) : Optional.empty();
    }

    /** Whether the engine could not run the cell. Then the result says nothing about the node. */
    public boolean hasEngineFailed() {
        // Imported cells have no exit codes.
        return status == CellStatus.CRASHED && exitCode == null && !engine.equals(RunManifest.IMPORTED);
    }

    /** A planned cell that did not run, or whose results can't be read. */
    public static CellRecord withoutResults(
            RunManifest.PlannedCell planned,
            RunManifest manifest,
            CellStatus status,
            Grade grade,
            List<ExpectationResult> expectations,
            String explanation) {
        return new CellRecord(
                planned.id(),
                planned.name(),
                planned.parameters(),
                status,
                grade,
                expectations,
                Collections.emptySortedMap(),
                null,
                manifest.engine(),
                manifest.harness(),
                List.of(),
                null,
                manifest.start(),
                Duration.ZERO,
                explanation,
                List.of(),
                1,
                null,
                null,
                null,
                List.of(),
                null,
                null);
    }

    /** The id, with names as the user wrote them. */
    public String readableId() {
        return DirectoryName.readable(id, name, parameters);
    }

    public String title() {
        return name.isEmpty() ? id : name;
    }

    public List<String> warnings(Warning.Kind kind) {
        return warnings.stream()
                .filter(warning -> warning.kind() == kind)
                .map(CellWarning::text)
                .toList();
    }

    /** The warnings that the explanation does not repeat. */
    public List<CellWarning> otherWarnings() {
        String told = Sentences.onOneLine(explanation);
        return warnings.stream()
                .filter(warning -> !told.contains(Sentences.onOneLine(warning.text())))
                .toList();
    }

    /** The kind of each warning. In cell.json, {@code warnings} has only the texts. */
    @JsonProperty("warningKinds")
    List<String> warningKinds() {
        return warnings.stream().map(warning -> warning.kind().label()).toList();
    }

    public @Nullable Double metric(Metric metric) {
        return metrics.get(metric.label());
    }

    /** An expectation and what was found: {@code verdict, valid, invalid}, or {@code ops-made, > 0.9, nothing}. */
    public record ExpectationResult(String metric, String expected, String found, boolean met) {
        /** Stands before each failure that an expected verdict names: {@code invalid, with lost-element}. */
        public static final String BEFORE_FAILURE = ", with ";

        /** The failures that an expected verdict names. A limit has none. */
        public List<String> expectedFailures() {
            List<String> parts = List.of(expected.split(BEFORE_FAILURE, -1));
            return parts.subList(1, parts.size());
        }
    }

    /** Turns the two lists of cell.json, with the texts and the kinds, into one list of warnings. */
    static void joinWarnings(ObjectNode json) {
        if (json.path("warnings") instanceof ArrayNode texts) {
            ArrayNode warnings = json.putArray("warnings");
            for (int i = 0; i < texts.size(); i++) {
                String kind = json.path("warningKinds").path(i).stringValue(Warning.Kind.NOTE.label());
                warnings.addObject().put("text", texts.path(i).asString()).put("kind", kind);
            }
        }
    }
}
