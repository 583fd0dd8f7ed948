package dev.glomers.bench.result;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a test lacks to support a valid verdict, and the facts about its nodes that decide which advice fits them. The
 * bench writes this to results.edn, below {@code :bench} and {@code :evidence}.
 *
 * @param muted the nodes that were muted, for any reason
 * @param areServers whether the nodes serve HTTP or use sockets. Advice about Maelstrom's protocol does not apply to
 *     their code
 * @param warnings about nodes that served no client, whether or not they count as a gap
 */
public record TestEvidence(List<EvidenceGap> gaps, List<String> muted, boolean areServers, List<String> warnings) {
    public static final TestEvidence NONE = new TestEvidence(List.of(), List.of(), false, List.of());
    private static final Keyword BENCH = Keyword.of("bench");
    private static final String KEY = "evidence";

    public static TestEvidence of(Scene scene, NodeActivity activity, boolean areServers) {
        IdleNodes idle = new IdleNodes(scene, activity);
        List<EvidenceGap> gaps = new ArrayList<>();
        idle.gap().ifPresent(gaps::add);
        FinalReads.gap(scene).ifPresent(gaps::add);
        // Servers may need minutes to recover, for which the simulator sends them further requests.
        boolean judgesRecovery =
                gaps.isEmpty() && !areServers && activity.muted().isEmpty();
        DeadNodes dead = new DeadNodes(scene, judgesRecovery ? scene.nodes() : List.of());
        dead.gap().ifPresent(gaps::add);
        int muted = activity.withBadLines().size();
        if (muted > 0) {
            String total = scene.nodes().size() < muted
                    ? Plural.of(muted, "node")
                    : muted + " of " + Plural.of(scene.nodes().size(), "node");
            String sentence = total + (muted == 1 ? " was" : " were")
                    + " muted for an invalid line on stdout, so later responses were not checked.";
            gaps.add(new EvidenceGap(EvidenceGap.Kind.MUTED_NODES, sentence));
        }
        return new TestEvidence(
                gaps,
                activity.muted(),
                areServers,
                idle.warning().or(dead::warning).stream().toList());
    }

    /**
     * {@link TestResult#areNodesToBlame} of an unknown test, as far as its results show that without the history.
     *
     * @param results as {@link #addTo} has made them
     */
    public static boolean blamesNodesIn(@Nullable Object results) {
        if (!(Edn.at(results, BENCH.name(), KEY, "missing") instanceof List<?> missing) || missing.isEmpty()) {
            return false;
        }
        Predicate<EvidenceGap.Kind> has = kind ->
                missing.stream().anyMatch(gap -> Keyword.of(kind.label()).equals(Edn.at(gap, "kind")));
        return has.test(EvidenceGap.Kind.MUTED_NODES)
                || (has.test(EvidenceGap.Kind.NO_RECOVERY)
                        && List.of().equals(Edn.at(results, BENCH.name(), KEY, "muted")))
                || Stream.of(Checks.WORKLOAD, Checks.STATS)
                        .allMatch(part -> Boolean.TRUE.equals(Edn.at(results, part, "valid?")));
    }

    /** Adds the gap of the {@link StoppedNodes}, unless another gap or a muted node already explains their silence. */
    public TestEvidence withStoppedNodes(Scene scene) {
        return gaps.isEmpty() && muted.isEmpty()
                ? new StoppedNodes(scene).gap().map(this::with).orElse(this)
                : this;
    }

    /** Adds a gap, which replaces any other of its kind. */
    public TestEvidence with(EvidenceGap gap) {
        Stream<EvidenceGap> others = gaps.stream().filter(other -> other.kind() != gap.kind());
        return new TestEvidence(Stream.concat(others, Stream.of(gap)).toList(), muted, areServers, warnings);
    }

    /** For a test that gets Maelstrom's verdict, which asks for no evidence. */
    public TestEvidence withoutGaps() {
        return new TestEvidence(List.of(), muted, areServers, warnings);
    }

    /** The gaps as remarks. Muted nodes have their own warning. */
    public List<Warning> remarks() {
        return gaps.stream()
                .filter(gap -> gap.kind() != EvidenceGap.Kind.MUTED_NODES)
                .map(gap -> new Warning(
                        warnings.contains(gap.sentence()) ? Warning.Kind.IDLE_NODES : Warning.Kind.NOTE,
                        gap.sentence()))
                .toList();
    }

    /** Whether a node or the system stayed down. The fault that caused that must not be called untested. */
    public boolean lacksRecovery() {
        return gaps.stream().anyMatch(gap -> gap.kind() == EvidenceGap.Kind.NO_RECOVERY);
    }

    /** Why a test in which the checkers found no error is not valid. Empty if it has no gaps. */
    public Optional<Explanation> explanation() {
        // Muted nodes explain the other gaps, so they name the failure.
        return gaps.stream()
                .min(Comparator.comparing(gap -> gap.kind() != EvidenceGap.Kind.MUTED_NODES))
                .map(main -> new Explanation(
                        Explanation.Kind.MISSING_EVIDENCE,
                        "",
                        EvidenceGap.describe(gaps),
                        main.kind().label(),
                        List.of()));
    }

    /**
     * Adds this to the results. A valid test becomes unknown if nodes were absent, or if it has any gap and tests
     * servers or a user's workload. In other tests, a gap changes only the status.
     */
    public Verdict addTo(Verdict verdict, boolean isWorkloadOfMaelstrom) {
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        Map<@Nullable Object, @Nullable Object> bench = new LinkedHashMap<>();
        if (results.get(BENCH) instanceof Map<?, ?> known) {
            bench.putAll(known);
        }
        List<Map<Keyword, @Nullable Object>> missing = gaps.stream()
                .map(gap -> Edn.map("kind", Keyword.of(gap.kind().label()), "explanation", gap.sentence()))
                .toList();
        bench.put(Keyword.of(KEY), Edn.map("missing", missing, "muted", muted, "servers?", areServers));
        results.put(BENCH, bench);
        boolean isUnknown = gaps.stream()
                .anyMatch(gap -> areServers || !isWorkloadOfMaelstrom || gap.kind() == EvidenceGap.Kind.ABSENT_NODES);
        return verdict.with(isUnknown ? verdict.validity().and(Validity.UNKNOWN) : verdict.validity(), results);
    }
}
