package dev.glomers.bench.result;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.process.nodelog.ConstantText;
import dev.glomers.bench.session.Status;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.stored.AnomalyKinds;
import dev.glomers.checkers.stored.StoredResults;
import dev.glomers.checkers.text.Warning;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How a run failed. Hunts tell failures apart by their signatures, and the shrinker only accepts a smaller run that
 * fails in the same way.
 *
 * @param part {@code workload} if a response was wrong, or else the names of the other invalid parts of the verdict. It
 *     is {@code crash}, {@code hang}, the label of a warning or of a gap in the evidence, or a missed limit, and empty if the run did not fail.
 * @param anomalies the kinds of the workload's anomalies, the clearest first, each with its keys as EDN
 * @param signatures one for each failure of the run, the clearest first
 */
public record FailureKind(String part, Map<AnomalyKind, Set<String>> anomalies, List<Signature> signatures) {
    public static final FailureKind NONE = new FailureKind("", Map.of(), List.of());

    /** The kinds and the keys of anomalies do not depend on the history. */
    private static final History NO_HISTORY = new History(List.of());

    /** The {@linkplain Anomaly#subject subject} of an anomaly whose signatures have a place. */
    public record Signed(List<Signature> signatures) {}

    public FailureKind {
        anomalies = Collections.unmodifiableMap(new LinkedHashMap<>(anomalies));
        signatures = signatures.stream().distinct().toList();
    }

    /** A failure whose signatures have only kinds. */
    public FailureKind(String part, Map<AnomalyKind, Set<String>> anomalies) {
        this(
                part,
                anomalies,
                anomalies.isEmpty()
                        ? List.of(Signature.of(part))
                        : anomalies.keySet().stream()
                                .map(kind -> Signature.of(kind.name()))
                                .toList());
    }

    /** The kinds that signatures can have, and the names of failures, except for missed limits and the kinds of users' checkers. */
    public static SortedSet<String> builtInNames() {
        SortedSet<String> names = new TreeSet<>(List.of(
                Checks.STATS,
                Checks.AVAILABILITY,
                ObservedKinds.ASSERTIONS,
                ObservedKinds.DATA_RACES,
                Status.CRASHED.label(),
                Status.HUNG.label()));
        Stream.of(EvidenceGap.Kind.values()).forEach(gap -> names.add(gap.label()));
        Stream.of(Warning.Kind.MISTAKE, Warning.Kind.BREAKS_MAELSTROM, Warning.Kind.MALFORMED_RESPONSE)
                .forEach(kind -> names.add(kind.label()));
        AnomalyKinds.all().forEach(kind -> names.add(kind.name()));
        AnomalyKind.declaredBy(ObservedKinds.class).forEach(kind -> names.add(kind.name()));
        return names;
    }

    /** How a test failed. A test that is only unknown because its checkers could not decide, or a fault missed, has not. */
    public static FailureKind of(TestResult result) {
        Optional<EvidenceGap> outage = result.outage();
        if (outage.isPresent() && !result.isValid()) {
            return missed(outage.get().kind().label());
        }
        List<Signature> observed = result.observed().stream()
                .flatMap(each -> signatureOf(each).stream())
                .toList();
        return switch (result.status()) {
            case VALID -> NONE;
            case INVALID ->
                result.first(Explanation.Kind.VIOLATION)
                        .map(violation -> missed(violation.key()))
                        .orElseGet(() -> of(result.verdict().orElseThrow()))
                        .and(observed);
            case UNKNOWN ->
                result.first(Explanation.Kind.MISSING_EVIDENCE)
                        .filter(gap -> !result.hasExcusedGap())
                        .map(gap -> missed(gap.key()))
                        .orElse(NONE);
            case HUNG -> new FailureKind("hang", Map.of(), observed);
            case CRASHED -> ofCrash().with(observed);
        };
    }

    /** A result that was read from files has only the words of its crashes and hangs. */
    private static Optional<Signature> signatureOf(Explanation explanation) {
        return explanation.signature().or(() -> switch (explanation.kind()) {
            case CRASH, LATE_START -> Optional.of(Signature.ofCrash("", placeIn(explanation.text())));
            case HANG -> Optional.of(Signature.ofHang("", explanation.key()));
            case VIOLATION -> Optional.of(Signature.of(explanation.key()));
            default -> Optional.empty();
        });
    }

    public static List<Signature> signaturesOf(Anomaly anomaly) {
        return anomaly.subject(Signed.class)
                .map(Signed::signatures)
                .orElseGet(() -> List.of(new Signature(anomaly.kind().name(), anomaly.check(), anomaly.place())));
    }

    /** The failure of a run in which a node hangs at this source line, which is empty if it is unknown. */
    public static FailureKind ofHang(String place) {
        return new FailureKind("hang", Map.of(), List.of(Signature.ofHang("", place)));
    }

    public static FailureKind of(Verdict verdict) {
        return ofAnomalies(StoredResults.anomalies(verdict, NO_HISTORY));
    }

    /** The failure of a run in which a node crashed, so that it has no verdict. */
    public static FailureKind ofCrash() {
        return new FailureKind("crash", Map.of(), List.of(Signature.ofCrash("", "")));
    }

    /** The failure of a valid run that misses a limit, such as {@code msgs-per-op < 30}. */
    public static FailureKind missed(String limit) {
        return new FailureKind(limit, Map.of());
    }

    private static FailureKind ofAnomalies(List<Anomaly> all) {
        Map<AnomalyKind, Set<String>> ofWorkload = new LinkedHashMap<>();
        Set<String> otherParts = new TreeSet<>();
        for (Anomaly anomaly : all) {
            if (List.of("", Checks.WORKLOAD, Checks.SERVER_ERRORS).contains(anomaly.part())) {
                Set<String> keys = ofWorkload.computeIfAbsent(anomaly.kind(), kind -> new TreeSet<>());
                anomaly.keys().forEach(key -> keys.add(Edn.write(key)));
            } else {
                otherParts.add(anomaly.part());
            }
        }
        String part = ofWorkload.isEmpty() ? String.join(" ", otherParts) : Checks.WORKLOAD;
        // Missing responses are a failure of their own only if nothing else is wrong.
        List<Signature> wrong = all.stream()
                .filter(anomaly -> anomaly.kind().category() != AnomalyKind.Category.PROGRESS)
                .flatMap(anomaly -> signaturesOf(anomaly).stream())
                .toList();
        if (wrong.isEmpty()) {
            return part.isEmpty() ? NONE : new FailureKind(part, ofWorkload);
        }
        return new FailureKind(part, ofWorkload, wrong);
    }

    /** The same failure with only these signatures. */
    public FailureKind with(List<Signature> others) {
        return new FailureKind(part, anomalies, others);
    }

    /** The failure of a run that also has these signatures. */
    public FailureKind and(List<Signature> more) {
        return with(Stream.concat(signatures.stream(), more.stream()).toList());
    }

    /**
     * The same failure, with the signature that has this text as the clearest, which a smaller run must keep. Nothing
     * changes if there is no such signature.
     */
    public FailureKind about(String signature) {
        for (Signature wanted : signatures) {
            if (wanted.toString().equals(signature)) {
                Map<AnomalyKind, Set<String>> reordered = new LinkedHashMap<>();
                anomalies.forEach((kind, keys) -> {
                    if (kind.name().equals(wanted.kind())) {
                        reordered.put(kind, keys);
                    }
                });
                reordered.putAll(anomalies);
                return new FailureKind(part, reordered, List.of(wanted)).and(signatures);
            }
        }
        return this;
    }

    /** The signature of the clearest failure. Requires that the run {@linkplain #isFailure has failed}. */
    public Signature signature() {
        return signatures.get(0);
    }

    public boolean isFailure() {
        return !part.isEmpty();
    }

    /** Whether the workload's checker rejected the history. */
    public boolean isOfAnswers() {
        return !anomalies.isEmpty();
    }

    /** Whether the only failure is that too few ops succeeded, or none. Then no response was wrong. */
    public boolean isOnlyMissingReplies() {
        if (isOfAnswers()) {
            return anomalies.keySet().stream().allMatch(kind -> kind.category() == AnomalyKind.Category.PROGRESS);
        }
        return List.of(Checks.AVAILABILITY, Checks.STATS).containsAll(List.of(part.split(" ", -1)));
    }

    /** Whether the checkers found nothing, but nodes served no client, or no final read succeeded. */
    public boolean isUnanswered() {
        return Stream.of(EvidenceGap.Kind.values())
                .anyMatch(gap ->
                        gap != EvidenceGap.Kind.MUTED_NODES && gap.label().equals(part));
    }

    /** Whether the nodes did not converge, which correct nodes only do if the end of the test leaves them time. */
    public boolean isDisagreement() {
        return isOfAnswers() && clearest().category() == AnomalyKind.Category.CONVERGENCE;
    }

    /** The keys of the clearest kind of anomaly, as EDN; may be empty. */
    public Set<String> keys() {
        return isOfAnswers() ? Objects.requireNonNull(anomalies.get(clearest())) : Collections.emptySet();
    }

    private AnomalyKind clearest() {
        return anomalies.keySet().iterator().next();
    }

    /**
     * Whether a smaller run's failure has the clearest signature of this one, on one of the same keys. It must not have
     * a new kind that correct nodes would show, too, only because the run is so short.
     */
    public boolean isShownBy(FailureKind smaller) {
        if (!isFailure() || !smaller.signatures.contains(signature())) {
            return !isFailure() && !smaller.isFailure();
        }
        for (AnomalyKind kind : smaller.anomalies.keySet()) {
            if (kind.category() != AnomalyKind.Category.SAFETY && !anomalies.containsKey(kind)) {
                return false;
            }
        }
        if (!isOfAnswers() || !clearest().name().equals(signature().kind())) {
            return true;
        }
        Set<String> smallerKeys = smaller.anomalies.get(clearest());
        return smallerKeys != null && (keys().isEmpty() || !Collections.disjoint(keys(), smallerKeys));
    }

    /** The name of the failure: that of its clearest kind of anomaly, or else its {@link #part}. */
    @Override
    public String toString() {
        return isOfAnswers() ? clearest().name() : part;
    }

    /** What identifies a failure of which only an explanation is known, such as a node that was not ready in time. */
    static String placeIn(String explanation) {
        return ConstantText.of(explanation.lines().findFirst().orElse(""));
    }
}
