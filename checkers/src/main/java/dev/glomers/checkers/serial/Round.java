package dev.glomers.checkers.serial;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ops of one round.
 *
 * @param ops the completions
 * @param outcomes what the reads showed, for each time that the round sent them
 */
public record Round(RoundPlan plan, List<Op> ops, List<Outcome> outcomes) {
    public static Round of(RoundPlan plan, List<Op> completions) {
        Renaming renaming = new Renaming(completions, plan.pair().hasEqualValues());
        List<Outcome> outcomes = groups(completions.stream(), RoundOps.READING).stream()
                .map(reads -> Outcome.of(reads, renaming))
                .toList();
        return new Round(plan, List.copyOf(completions), outcomes);
    }

    static List<Round> allIn(History history) {
        List<Round> rounds = new ArrayList<>();
        for (List<Op> ops : groups(history.clientOps().filter(op -> op.type() != OpType.INVOKE), RoundOps.ROUND)) {
            entry(ops, RoundOps.PLAN).ifPresent(plan -> rounds.add(of(RoundPlan.fromEdn(plan), ops)));
        }
        return rounds;
    }

    private static Collection<List<Op>> groups(Stream<Op> ops, Keyword key) {
        return ops.filter(op -> op.isMarked(key))
                .collect(Collectors.groupingBy(op -> RoundOps.text(op, key), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static Optional<Object> entry(List<Op> ops, Keyword key) {
        return ops.stream()
                .<Object>flatMap(op -> Stream.ofNullable(op.extra().get(key)))
                .findFirst();
    }

    /** The completion of a request of the pair. Empty if the round has not sent it. */
    public Optional<Op> request(Side side) {
        return ops.stream()
                .filter(op -> RoundOps.text(op, RoundOps.SIDE).equals(side.name()))
                .reduce((refused, repeated) -> repeated);
    }

    List<Op> requests() {
        return Stream.of(Side.values()).flatMap(side -> request(side).stream()).toList();
    }

    int status(Side side) {
        return request(side).map(RoundOps::status).orElse(RoundOps.NO_RESPONSE);
    }

    List<Integer> statuses() {
        return requests().stream().map(RoundOps::status).toList();
    }

    public boolean isAcknowledged(Side side) {
        return request(side).filter(op -> op.type() == OpType.OK).isPresent();
    }

    boolean areAllAcknowledged() {
        return plan.order().stream().allMatch(this::isAcknowledged);
    }

    /** Whether it has got as far as its reads. */
    public boolean isComplete() {
        return requests().size() == plan.order().size() && !outcomes.isEmpty();
    }

    boolean isSetUp() {
        return ops.isEmpty() || ops.get(ops.size() - 1).type() == OpType.OK;
    }

    public Outcome first() {
        return outcomes.isEmpty() ? Outcome.NONE : outcomes.get(0);
    }

    public Outcome last() {
        return outcomes.isEmpty() ? Outcome.NONE : outcomes.get(outcomes.size() - 1);
    }

    /** What some reads of this round show that are no part of its outcomes. */
    public Outcome shownBy(List<Op> reads) {
        return Outcome.of(reads, new Renaming(ops, plan.pair().hasEqualValues()));
    }

    boolean hasOverlap() {
        return entry(ops, RoundOps.OVERLAPS).isPresent();
    }

    boolean hasSettled() {
        return entry(ops, RoundOps.SETTLED).isPresent();
    }

    List<String> steps() {
        return RoundOps.texts(entry(ops, RoundOps.STEPS).orElse(null));
    }
}
