package dev.glomers.runner.archive;

import dev.glomers.bench.check.evidence.VerdictBasis;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellRecord.ExpectationResult;
import dev.glomers.runner.archive.RunManifest.PlannedCell;
import dev.glomers.runner.archive.RunManifest.PublishedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Builds cell records for tests: valid ones by default, each part replaceable. */
public final class SampleCells {
    /** When every sample run begins. */
    public static final Instant START = Instant.parse("2026-11-23T10:30:00Z");

    private final String id;
    private final SortedMap<String, String> parameters = new TreeMap<>();
    private final SortedMap<String, Double> metrics = new TreeMap<>();
    /** Held against the cell when it is done, whatever was said of it after. */
    private final List<Supplier<ExpectationResult>> expectations = new ArrayList<>();

    private final List<PublishedRecord> records = new ArrayList<>();
    private final List<CellWarning> warnings = new ArrayList<>();
    private String name = "";
    private String script = "";
    private CellStatus status = CellStatus.VALID;
    private @Nullable Integer exitCode = 0;
    private String explanation = "";
    private Duration duration = Duration.ofMillis(1234);

    private Optional<VerdictBasis> basis = Optional.empty();
    private boolean isDisturbed;
    private boolean areNodesToBlame;
    private long seed = 4711;

    private SampleCells(String id) {
        this.id = id;
    }

    /** A cell of this id. */
    public static SampleCells cell(String id) {
        return new SampleCells(id);
    }

    /** A cell at this position of a matrix, with the id that a run would give it. */
    public static SampleCells at(Map<String, String> varying) {
        List<String> parts = new ArrayList<>();
        new TreeMap<>(varying).forEach((key, value) -> parts.add(key + "=" + value));
        return cell(String.join(",", parts)).with(varying);
    }

    public SampleCells named(String caseName) {
        name = caseName;
        return this;
    }

    public SampleCells with(Map<String, String> moreParameters) {
        parameters.putAll(moreParameters);
        return this;
    }

    public SampleCells with(Metric metric, double figure) {
        metrics.put(metric.label(), figure);
        return this;
    }

    public SampleCells ended(CellStatus how, @Nullable Integer code, String why) {
        status = how;
        exitCode = code;
        explanation = why;
        return this;
    }

    /** Unknown, because a node never responded again. */
    public SampleCells withDeadNode() {
        areNodesToBlame = true;
        return ended(CellStatus.UNKNOWN, 2, "Node n1 never responded again.");
    }

    /** Takes all figures away again. */
    public SampleCells withoutFigures() {
        metrics.clear();
        return this;
    }

    /** Gives the test a {@code nemesis-script}, which is none of its parameters. */
    public SampleCells playing(String itsScript) {
        script = itsScript;
        return this;
    }

    /** The test had this fault once, and it affected so many messages. */
    public SampleCells hitBy(String fault, long messages) {
        List<VerdictBasis.FaultCount> faults = List.of(new VerdictBasis.FaultCount(fault, 1, messages));
        VerdictBasis.Operations none = new VerdictBasis.Operations(0, 0, 0);
        basis = Optional.of(new VerdictBasis(3, List.of(), faults, List.of(), List.of(), List.of(), none, null));
        return this;
    }

    public SampleCells seeded(long ofTest) {
        seed = ofTest;
        return this;
    }

    public SampleCells took(Duration time) {
        duration = time;
        return this;
    }

    public SampleCells warned(String warning) {
        return warned(Warning.Kind.NOTE, warning);
    }

    public SampleCells warned(Warning.Kind kind, String warning) {
        warnings.add(new CellWarning(kind, warning));
        return this;
    }

    /** Beside it, the machine was busy with other things. */
    public SampleCells disturbed() {
        isDisturbed = true;
        return this;
    }

    /** Expects the verdict to be valid. */
    public SampleCells expectValid() {
        return expect(CellStatus.VALID);
    }

    public SampleCells expect(CellStatus verdict) {
        expectations.add(() -> new ExpectationResult("verdict", verdict.label(), status.label(), status == verdict));
        return this;
    }

    /** Expects a metric to stay below a bound, written as given. */
    public SampleCells expectBelow(Metric metric, double bound, String written) {
        expectations.add(() -> {
            Double figure = metrics.get(metric.label());
            return new ExpectationResult(
                    metric.label(),
                    written,
                    figure == null ? "nothing" : figure + " " + metric.unit().suffix(),
                    figure != null && figure < bound);
        });
        return this;
    }

    /** Somebody else reached this. */
    public SampleCells published(Metric metric, double value, String by, String note, String source) {
        records.add(new PublishedRecord(metric.label(), value, by, note, source));
        return this;
    }

    public PlannedCell planned() {
        return new PlannedCell(id, name, parameters, records);
    }

    public CellRecord record() {
        List<ExpectationResult> results =
                expectations.stream().map(Supplier::get).toList();
        Grade grade = results.isEmpty()
                ? Grade.NONE
                : results.stream().allMatch(ExpectationResult::met)
                        ? Grade.MET
                        : isDisturbed ? Grade.DISTURBED : Grade.MISSED;
        return new CellRecord(
                        id,
                        name,
                        parameters,
                        status,
                        grade,
                        results,
                        metrics,
                        seed,
                        "embedded",
                        "bench 1.0.0",
                        argv(),
                        exitCode,
                        START.plusSeconds(1),
                        duration,
                        explanation,
                        warnings,
                        1,
                        null,
                        null,
                        null,
                        List.of(),
                        null,
                        null)
                .withBlame(areNodesToBlame || status.isCutOff())
                .withBasis(basis);
    }

    private List<String> argv() {
        List<String> argv = new ArrayList<>(List.of("test"));
        parameters.forEach((key, value) -> {
            argv.add("--" + key);
            argv.add(value);
        });
        if (!script.isEmpty()) {
            argv.addAll(List.of(PlayedFaults.FLAG, script));
        }
        return argv;
    }
}
