package dev.glomers.runner.report.compare;

import static java.util.Comparator.comparing;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.compat.FormerParameters;
import dev.glomers.runner.report.format.ProvenanceLines;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A run compared with a base run, by the cells that both have, in the order of the base.
 *
 * @param otherVerdicts in how many of these the pass rates differ
 */
public record RunComparison(
        Run base,
        Run run,
        Criteria criteria,
        List<CellComparison> cells,
        long otherVerdicts,
        List<ScopeChange> changes,
        List<String> onlyInBase,
        List<String> onlyInRun) {
    private static final int ROOM_FOR_IDS = 40;

    /** {@code broadcast/20261123T103000Z, commit 896a71c, simulator 1.0.0 in virtual time}. */
    static String describe(Run run) {
        RunManifest manifest = run.manifest();
        String harness = EngineNames.withHarness(manifest.engine(), manifest.harness());
        if (RunClock.of(manifest) != RunClock.UNKNOWN) {
            harness += " " + RunClock.of(manifest).phrase();
        }
        return version(run) + ", " + harness;
    }

    /** The same without the engine. */
    static String version(Run run) {
        String version = ProvenanceLines.inWords(run.manifest().provenance());
        return name(run) + (version.isEmpty() ? "" : ", " + version);
    }

    static String name(Run run) {
        return run.manifest().experiment() + "/" + run.manifest().runId();
    }

    /** The parameters under the names by which runs are compared. */
    static SortedMap<String, String> parametersOf(CellGroup group) {
        return FormerParameters.comparable(group.parameters());
    }

    /** Matches cells with the same name and parameters, then those with the same id: {@link #caveats} has their options. */
    static RunComparison of(Run base, Run run, List<Metric> metrics, OptionalDouble threshold, int runCount) {
        List<CellGroup> before = CellGroup.of(base.cells());
        List<CellGroup> after = CellGroup.of(run.cells());
        List<Function<CellGroup, Object>> keys = List.of(
                group -> List.of(group.name(), parametersOf(group)), group -> FormerParameters.comparable(group.id()));
        Map<CellGroup, CellGroup> matches = Matching.of(before, after, keys);
        Comparability comparability = new Comparability(base.manifest(), run.manifest());
        List<CellComparison> cells = new ArrayList<>();
        List<String> onlyInBase = new ArrayList<>();
        for (CellGroup group : before) {
            CellGroup matched = matches.get(group);
            if (matched == null) {
                onlyInBase.add(group.id());
            } else {
                cells.add(new CellComparison(group, matched));
            }
        }
        Set<CellGroup> partners = new HashSet<>(matches.values());
        List<String> onlyInRun = after.stream()
                .filter(group -> !partners.contains(group))
                .map(CellGroup::id)
                .toList();
        // With a threshold, the user asks whether the run is worse, wherever it ran.
        Criteria criteria = new Criteria(threshold, runCount, comparability.harnessesDiffer() && threshold.isEmpty());
        long otherVerdicts =
                cells.stream().filter(CellComparison::hasOtherVerdict).count();
        List<ScopeChange> changes = ScopeChange.of(cells, metrics, comparability, criteria);
        return new RunComparison(base, run, criteria, cells, otherVerdicts, changes, onlyInBase, onlyInRun);
    }

    /** Each metric over each scope. */
    Stream<JudgedMetric> overall() {
        return changes.stream().flatMap(change -> change.overall().stream());
    }

    /** Each metric in each setting. */
    Stream<JudgedMetric> settings() {
        return changes.stream().flatMap(change -> change.settings().stream());
    }

    /** The same by the id of the setting. */
    Map<String, List<JudgedMetric>> bySetting() {
        return CellGroup.by(settings().toList(), JudgedMetric::where);
    }

    /** The metrics that the conclusion counts, the most important first. */
    Stream<JudgedMetric> findings() {
        return changes.stream().flatMap(ScopeChange::findings).sorted(JudgedMetric.BY_IMPORTANCE);
    }

    Stream<JudgedMetric> clear() {
        return findings().filter(it -> it.change().isClear());
    }

    /** The largest come first. Outages are mostly luck, and come last. */
    Stream<JudgedMetric> suspects() {
        return findings()
                .filter(JudgedMetric::isSuspect)
                .filter(it -> !criteria.comparesEngines() || EngineAgreement.counts(this, it) && isOutsideBand(it))
                .sorted(comparing(it -> it.metric().isUsuallyZero()));
    }

    boolean isOutsideBand(JudgedMetric mean) {
        return mean.larger() > criteria.band(mean.metric()) * mean.smaller();
    }

    Stream<Delta> deltas() {
        return settings().flatMap(setting -> setting.deltas().stream());
    }

    /** That of the cell's verdict. */
    Judgement judgement(CellComparison cell) {
        return cell.judgement(criteria, otherVerdicts);
    }

    private Stream<Judgement> judgements() {
        return Stream.concat(cells.stream().map(this::judgement), findings().map(JudgedMetric::judgement));
    }

    /** How many verdicts and metrics have this judgement. */
    long count(Judgement judgement) {
        return judgements().filter(judgement::equals).count();
    }

    /** The cells in which more seeds could decide something. With a threshold, only a regression is of interest. */
    List<CellComparison> undecidedCells() {
        boolean isGate = criteria.threshold().isPresent();
        if (isGate && count(Judgement.REGRESSION) > 0) {
            return List.of();
        }
        Stream<JudgedMetric> undecided = isGate
                ? settings().filter(JudgedMetric::mayBeWorse)
                : findings().filter(it -> it.judgement().needsMoreSeeds());
        Stream<CellComparison> ofMetrics =
                undecided.flatMap(it -> it.deltas().stream()).map(Delta::cell);
        return Stream.concat(cells.stream().filter(cell -> judgement(cell).needsMoreSeeds()), ofMetrics)
                .distinct()
                .toList();
    }

    /**
     * The pass rates and metrics of single configurations that are worse by more than the threshold, although that may be
     * chance. No gate passes with one. Empty without a threshold.
     */
    List<Difference> possibleRegressions() {
        if (criteria.threshold().isEmpty()) {
            return List.of();
        }
        double least = 1 - criteria.threshold().getAsDouble();
        Stream<Difference> verdicts = cells.stream()
                .filter(cell -> judgement(cell) == Judgement.UNDECIDED)
                .filter(cell -> cell.other().passRate().fraction()
                        < least * cell.base().passRate().fraction())
                .map(cell -> Difference.ofVerdict(this, cell));
        Stream<Difference> metrics = settings()
                .filter(JudgedMetric::seemsWorse)
                .sorted(JudgedMetric.BY_IMPORTANCE)
                .map(JudgedMetric::row);
        return Stream.concat(verdicts, metrics).toList();
    }

    /** Whether this judgement makes the exit code 1. A failure is real even if the base only escaped it by chance. */
    boolean failsGate(Judgement judgement) {
        return criteria.threshold().isPresent()
                && (judgement == Judgement.REGRESSION || judgement == Judgement.NEW_FAILURE);
    }

    long regressions() {
        return judgements().filter(this::failsGate).count();
    }

    boolean isWithItself() {
        return base.manifest().equals(run.manifest()) && base.cells().equals(run.cells());
    }

    public String baseTitle() {
        return criteria.comparesEngines() ? engineOf(base) : "base";
    }

    public String runTitle() {
        return criteria.comparesEngines() ? engineOf(run) : "run";
    }

    private static String engineOf(Run run) {
        return RunClock.isOfBench(run.manifest()) ? "simulator" : "Maelstrom";
    }

    public List<Difference> differences() {
        return Difference.leading(this);
    }

    public String unclear() {
        return UnclearChanges.line(this);
    }

    public String describe() {
        return describe(run);
    }

    /** Verdicts that changed, worse ones first. */
    List<CellComparison> changedVerdicts() {
        return cells.stream()
                .filter(cell -> !cell.verdictBefore().equals(cell.verdict()))
                // valid and 3/3 are the same verdict.
                .filter(cell -> !cell.base().passRate().isPerfect()
                        || !cell.other().passRate().isPerfect())
                .sorted(comparing(this::judgement))
                .toList();
    }

    /** Differences between the runs that limit what the metrics mean. */
    public List<String> notes() {
        List<Comparability.Obstacle> obstacles = deltas().filter(
                        it -> !it.samples().isIdentical())
                .map(Delta::obstacle)
                .toList();
        return new Comparability(base.manifest(), run.manifest()).notes(obstacles, cells);
    }

    /** What a reader must know before blaming the node for a change. */
    List<String> caveats() {
        List<String> notes = new ArrayList<>();
        if (!criteria.comparesEngines()) {
            new Comparability(base.manifest(), run.manifest()).otherHarness().ifPresent(notes::add);
        }
        List<String> disturbed = cells.stream()
                .filter(CellComparison::isDisturbed)
                .map(CellComparison::cell)
                .toList();
        if (!disturbed.isEmpty()) {
            notes.add("Not judged, because the machine was busy: " + some(disturbed) + ".");
        }
        CellGroup.by(cells, CellComparison::differences).forEach((differences, own) -> {
            if (!differences.isEmpty()) {
                String ids = some(own.stream().map(CellComparison::cell).toList());
                notes.add(
                        "Options differ" + (own.size() < cells.size() ? " in " + ids : "") + ": " + differences + ".");
            }
        });
        return notes;
    }

    /** Several short ids, or one long one. */
    static String some(List<String> ids) {
        int count = Math.min(ids.size(), 1 + ROOM_FOR_IDS / (ids.get(0) + ", ").length());
        String shown = String.join(", ", ids.subList(0, count));
        return ids.size() > count ? shown + " and " + (ids.size() - count) + " more" : shown;
    }
}
