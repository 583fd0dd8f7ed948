package dev.glomers.runner.archive;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.glomers.bench.explain.compat.FormerSignatures;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A way in which a cell fails, with the first test that found it: {@code finds/<cell>,seed=<seed>.json}.
 *
 * @param cell the cell's id, without repeat and seed
 * @param failure the anomaly, as the checkers name it, or the missed limit
 * @param signatures those of the test that no earlier find of the cell has, with the one that was shrunk first. If
 *     there is none, the failure's name stands for it
 * @param faults the faults of the test, for each signature that a run without faults did not have
 * @param otherExplanations those of the further signatures, as far as they have their own
 * @param argv the harness's arguments, which repeat the test in virtual time
 * @param isVirtual whether it ran in virtual time; in real time, a failure may not repeat
 * @param known the reason given in {@code known-failures.yaml}; null if the failure is new
 * @param small the shortened test; null if it was not shortened
 * @param again how often it repeated; null in virtual time, unless it did not repeat
 * @param replay what a second run with the same seed has shown; null on the real clock
 */
public record HuntFailure(
        String cell,
        String failure,
        List<String> signatures,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> faults,
        long seed,
        CellStatus status,
        String explanation,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> otherExplanations,
        List<String> argv,
        boolean isVirtual,
        SortedMap<String, String> conditions,
        @Nullable String known,
        @Nullable Small small,
        @Nullable Again again,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ReplayRecord replay) {
    public HuntFailure {
        DirectoryName.check("test id", cell);
        Objects.requireNonNull(status);
        signatures = signatures.isEmpty() ? List.of(failure) : List.copyOf(signatures);
        faults = Collections.unmodifiableMap(new TreeMap<>(faults));
        otherExplanations = Collections.unmodifiableMap(new TreeMap<>(otherExplanations));
        argv = List.copyOf(argv);
        conditions = Collections.unmodifiableSortedMap(new TreeMap<>(conditions));
    }

    /**
     * A test reduced to the parts that its failure needs. Next to the find's file are its scenario ({@code .txt}), its
     * space-time diagram ({@code .html}), and a picture ({@code .svg}) if it is small. No unit test can show a missed
     * limit, so that is empty.
     *
     * @param preemptions says where threads were paused; null if the failure needs no preemption
     * @param others the scenarios of those further failures of the test for which this one does not serve
     */
    public record Small(
            String size,
            boolean isDrawn,
            String test,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String preemptions,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Other> others) {}

    /** A further failure of a test, with the size of its own scenario. See {@link #endingOfOther} for its files. */
    public record Other(String signature, String size) {}

    public List<Other> others() {
        return small == null ? List.of() : small.others();
    }

    /** What the files of one of the {@link #others} have between the {@link #name} and their own ending. */
    public String endingOfOther(Other other) {
        return "-" + (others().indexOf(other) + 2);
    }

    /** The signatures with the faults that they need, as entries of known failures name them. */
    public List<String> names() {
        return signatures.stream()
                .map(each -> new FailureName(each, faults.getOrDefault(each, List.of())).toString())
                .toList();
    }

    public HuntFailure withFaults(Map<String, List<String>> needed) {
        return copy(this, set(HuntFailure::faults).to(needed));
    }

    /** Says how often the failure repeated; empty if that was not tried. */
    public String repetition() {
        if (again == null) {
            return replay == null ? "" : replay.inWords();
        }
        return isVirtual
                ? "The same seed did not reproduce the failure, so the node depends on something outside of"
                        + " virtual time."
                : "On the real clock, it " + again.describe() + ".";
    }

    public record Again(int fails, int plays) {
        public String describe() {
            return "fails in %s of %s tests".formatted(fails, plays);
        }
    }

    /** What tells this failure from others. */
    public String signature() {
        return signatures.get(0);
    }

    /** The same test as the find of these signatures. */
    public HuntFailure about(
            String newFailure, List<String> newSignatures, String newExplanation, Map<String, String> ofOthers) {
        return copy(
                this,
                set(HuntFailure::failure).to(newFailure),
                set(HuntFailure::signatures).to(newSignatures),
                set(HuntFailure::explanation).to(newExplanation),
                set(HuntFailure::otherExplanations).to(ofOthers));
    }

    /** This find with the failures of another one of the same test. */
    public HuntFailure and(HuntFailure later) {
        Map<String, String> ofOthers = new TreeMap<>(otherExplanations);
        ofOthers.put(later.signature(), later.explanation);
        ofOthers.putAll(later.otherExplanations);
        return about(
                failure,
                Stream.concat(signatures.stream(), later.signatures.stream()).toList(),
                explanation,
                ofOthers);
    }

    public boolean isSameAs(HuntFailure other) {
        return cell.equals(other.cell) && (isNamedBy(other) || other.isNamedBy(this));
    }

    private boolean isNamedBy(HuntFailure other) {
        return FormerSignatures.areSame(failure, signatures, other.signatures);
    }

    boolean isOf(HuntRecord.TestRow test) {
        return cell.equals(test.cell()) && signatures.contains(test.signature());
    }

    /** The name of its files: {@code strategy=star,seed=3}. */
    public String name() {
        return cell + ",seed=" + seed;
    }

    public HuntFailure asKnown(@Nullable String reason) {
        return copy(this, set(HuntFailure::known).toNullable(reason));
    }

    public HuntFailure with(@Nullable Small newSmall, @Nullable Again newAgain) {
        return copy(
                this,
                set(HuntFailure::small).toNullable(newSmall),
                set(HuntFailure::again).toNullable(newAgain));
    }

    public HuntFailure withReplay(ReplayRecord second) {
        return copy(this, set(HuntFailure::replay).to(second));
    }

    /** Whether the seed should reproduce the failure, and no second run has shown otherwise. */
    public boolean mayReproduce() {
        return isVirtual && !ReplayRecord.hasDiffered(replay);
    }
}
