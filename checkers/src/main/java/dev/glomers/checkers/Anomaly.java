package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.MissingValue;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Something that a history shows and a correct system cannot do. An invalid {@link Verdict} has at least one.
 *
 * <p>The kind and the keys are known at once. The explanation and the operations may need another pass over the
 * history, so a checker can defer them until somebody asks. The shrinker checks thousands of histories and never asks.
 */
public final class Anomaly {
    /** Checkers report at most this many anomalies of a kind that has no keys. Their results count all of them. */
    public static final int MAX_PER_KIND = 32;

    /** Checkers list at most this many operations if any number of them shows an anomaly. */
    public static final int MAX_OPS = 8;

    private final AnomalyKind kind;
    private final List<Object> keys;
    private final String part;
    private final String check;
    private final String place;
    private final Supplier<Finding> finding;
    private final @Nullable Object subject;

    private Anomaly(
            AnomalyKind kind,
            List<Object> keys,
            String part,
            String check,
            String place,
            Supplier<Finding> finding,
            @Nullable Object subject) {
        this.kind = kind;
        this.keys = keys;
        this.part = part;
        this.check = check;
        this.place = place;
        this.finding = finding;
        this.subject = subject;
    }

    /**
     * An anomaly without a key.
     *
     * @param explanation what is wrong, in whole sentences
     * @param ops the operations that prove it, the most important first
     */
    public static Anomaly of(AnomalyKind kind, String explanation, List<Op> ops) {
        Finding finding = new Finding(explanation, "", List.copyOf(ops));
        return deferred(kind, () -> finding);
    }

    /** An anomaly without a key, whose explanation and operations are computed when they are first needed. */
    public static Anomaly deferred(AnomalyKind kind, Supplier<Finding> finding) {
        return new Anomaly(kind, List.of(), "", "", "", new Lazy<>(finding), null);
    }

    public AnomalyKind kind() {
        return kind;
    }

    /** The key of the affected object, such as a register or a log. It is empty unless there is exactly one. */
    public Optional<Object> key() {
        return keys.size() == 1 ? Optional.of(keys.get(0)) : Optional.empty();
    }

    /** The keys of all affected objects. A cycle of transactions can have several. */
    public List<Object> keys() {
        return keys;
    }

    /**
     * The name of the part of a {@linkplain Verdict#compose composed verdict} that found it, such as {@code workload}
     * or {@code stats}. The outermost name counts. It is empty if the verdict is not composed.
     */
    public String part() {
        return part;
    }

    /** The name of the check that found it, if the workload has several. Otherwise it is empty. */
    public String check() {
        return check;
    }

    /** What tells it from other anomalies of its kind and check in any test, such as the fields that differ; may be empty. */
    public String place() {
        return place;
    }

    /** The operations that prove it. If the explanation mentions T1, T2 and so on, they are in that order. */
    public List<Op> ops() {
        return finding().ops();
    }

    /** What is wrong, in whole sentences. */
    public String explanation() {
        return finding().words();
    }

    /** The explanation and the operations, with what only pictures show. */
    public Finding finding() {
        return finding.get();
    }

    /** The checker's own description of the anomaly, from which a picture is drawn, if it has this type. */
    public <T> Optional<T> subject(Class<T> type) {
        return type.isInstance(subject) ? Optional.of(type.cast(subject)) : Optional.empty();
    }

    /** The same anomaly, on the object with this key. Null stands for no key. */
    public Anomaly withKey(@Nullable Object key) {
        return withKeys(key == null ? List.of() : List.of(key));
    }

    public Anomaly withKeys(Collection<?> others) {
        return new Anomaly(kind, List.copyOf(others), part, check, place, finding, subject);
    }

    /** The same anomaly, as found by the part of a composed verdict that has this name. */
    public Anomaly inPart(String name) {
        return new Anomaly(kind, keys, name, check, place, finding, subject);
    }

    /** The same anomaly, as found by the {@link #check} with this name. */
    public Anomaly inCheck(String name) {
        return new Anomaly(kind, keys, part, name, place, finding, subject);
    }

    /** The same anomaly with this {@link #place}. */
    public Anomaly at(String other) {
        return new Anomaly(kind, keys, part, check, other, finding, subject);
    }

    /** The same anomaly with another {@link #subject}. Null stands for none. */
    public Anomaly withSubject(@Nullable Object other) {
        return new Anomaly(kind, keys, part, check, place, finding, other);
    }

    /** The same anomaly with a changed explanation. */
    public Anomaly reworded(UnaryOperator<String> change) {
        return changed(old -> new Finding(change.apply(old.words()), old.detail(), old.ops(), old.missing()));
    }

    /**
     * The same anomaly, whose explanation begins with the node that answered its first op, if the history knows that node.
     * This is for anomalies that a single response proves.
     */
    public Anomaly namingNode(History history) {
        return reworded(words -> ops().stream()
                .findFirst()
                .flatMap(history::node)
                .map(node -> "Node " + node + ": " + words)
                .orElse(words));
    }

    /**
     * An anomaly that a checker found in the history of one key, as an anomaly of the whole history. Its explanation
     * begins with the key.
     */
    public Anomaly underKey(@Nullable Object key) {
        if (Explained.ALONE.equals(key)) {
            return this;
        }
        String prefix = Explained.of(Edn.write(key));
        return withKey(key)
                .withSubject(null)
                .changed(old -> new Finding(
                        prefix + old.words(),
                        old.detail(),
                        old.ops(),
                        old.missing()
                                .map(value -> new MissingValue(key, value.value(), value.added(), value.missed()))));
    }

    /**
     * The same anomaly with the operations of the whole history. A checker often sees only {@linkplain History#part a
     * part}, with other positions and rewritten values. Operations that this history lacks are left out.
     */
    public Anomaly withOpsOf(History whole) {
        return changed(old -> new Finding(
                old.words(),
                old.detail(),
                old.ops().stream().flatMap(op -> original(op, whole).stream()).toList(),
                old.missing().flatMap(value -> original(value, whole))));
    }

    private static Optional<Op> original(Op op, History whole) {
        return ResultMap.op(op.shownIndex(), whole);
    }

    private static Optional<MissingValue> original(MissingValue value, History whole) {
        Optional<Op> missed = value.missed().flatMap(op -> original(op, whole));
        return original(value.added(), whole).map(added -> new MissingValue(value.key(), value.value(), added, missed));
    }

    private Anomaly changed(UnaryOperator<Finding> change) {
        return new Anomaly(kind, keys, part, check, place, new Lazy<>(() -> change.apply(finding.get())), subject);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Anomaly that
                && kind.equals(that.kind)
                && keys.equals(that.keys)
                && part.equals(that.part)
                && finding().equals(that.finding());
    }

    @Override
    public int hashCode() {
        return Objects.hash(kind.name(), keys, part);
    }

    @Override
    public String toString() {
        return kind + ": " + explanation();
    }
}
