package dev.glomers.checkers.serial;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares the disturbed rounds of one pair with its serial ones. A running test asks it which rounds are worth
 * repeating, and {@link SerialChecker} asks it for the verdict, so the two cannot disagree.
 */
public final class Comparison {
    /** An accusation needs this many rounds of each serial order, since a random field can repeat itself a few times. */
    public static final int SERIAL_ROUNDS = 8;

    private static final int HELD_ROUNDS = 4;

    /** A kill costs a start of the node. */
    private static final int KILLED_ROUNDS = 2;

    private final Pair pair;
    private final Map<List<Side>, List<Round>> serial = new LinkedHashMap<>();
    private final List<Round> disturbed = new ArrayList<>();
    private final List<Round> restarted = new ArrayList<>();

    /**
     * The rounds whose second request followed the first response, but overtook work that the first had left to the
     * background. They are serial too: an order may well be cancelled before a job has shipped it.
     */
    private final List<Round> prompt = new ArrayList<>();

    /** The fields that have differed between two rounds of one serial order. */
    private final Set<Field> varying = new LinkedHashSet<>();

    /**
     * An outcome that no serial order gives.
     *
     * @param round the one that had all the time to settle
     * @param repetitions how many rounds ended so
     * @param references a round of each serial order that it could have looked like
     * @param fields those in which it differs from a reference
     */
    public record Violation(Round round, int repetitions, List<Round> references, List<Field> fields) {}

    public Comparison(Pair pair) {
        this.pair = pair;
    }

    public void add(Round round) {
        // Without any request, there may be nothing that a read could address.
        if (!round.isComplete() && !(round.plan().order().isEmpty() && round.isSetUp())) {
            return;
        }
        RoundPlan plan = round.plan();
        if (isPrompt(round)) {
            prompt.add(round);
        } else if (plan.isDisturbed()) {
            disturbed.add(round);
        } else if (plan.mode() == RoundPlan.Mode.RESTART) {
            restarted.add(round);
        } else if (plan.mode() == RoundPlan.Mode.SERIAL
                && round.requests().stream().allMatch(RoundOps::isInformative)) {
            List<Round> alike = serial.computeIfAbsent(plan.order(), first -> new ArrayList<>());
            alike.forEach(earlier -> varying.addAll(earlier.first().differences(round.first())));
            alike.add(round);
        }
    }

    private boolean isPrompt(Round round) {
        return round.plan().mode() == RoundPlan.Mode.HOLD && !pair.isSingle() && !round.hasOverlap();
    }

    public List<Round> serialRounds(List<Side> order) {
        return serial.getOrDefault(order, List.of());
    }

    private Outcome outcomeOf(List<Side> order) {
        List<Round> rounds = serialRounds(order);
        return rounds.isEmpty() ? Outcome.NONE : rounds.get(rounds.size() - 1).first();
    }

    /** The fields in which an outcome differs from that of a serial order, without those that vary anyway. */
    public List<Field> differences(Outcome outcome, List<Side> order) {
        return differences(outcome, outcomeOf(order));
    }

    private List<Field> differences(Outcome outcome, Outcome reference) {
        return outcome.differences(reference).stream()
                .filter(field -> !varying.contains(field))
                .toList();
    }

    private List<Field> unexcused(Round round, Outcome reference) {
        List<Field> fields = new ArrayList<>(differences(round.last(), reference));
        if (!round.areAllAcknowledged()) {
            // A request may have created something that the reads cannot address.
            fields.removeIf(field -> field.of().equals(Field.CREATED));
        }
        if (round.plan().mode() == RoundPlan.Mode.KILL) {
            fields.removeAll(changedByRestart());
        }
        return fields;
    }

    /** The fields that change even if the node is killed long after the request. */
    public List<Field> changedByRestart() {
        return restarted.stream()
                .flatMap(round -> differences(round.first(), round.plan().order()).stream())
                .toList();
    }

    /** Whether whole resources or items vanish in any restart, as in an application that keeps its data in memory. */
    public boolean losesDataInRestart() {
        return changedByRestart().stream().anyMatch(field -> field.aspect().compareTo(Field.Aspect.VALUES) < 0);
    }

    /** The serial orders that a round may look like. A request that was refused or cut off need not have had an effect. */
    public List<List<Side>> allowedOrders(Round round) {
        List<List<Side>> orders = new ArrayList<>(pair.orders());
        List<Side> done = round.plan().order().stream()
                .filter(side -> isDone(round, side))
                .toList();
        Stream.of(List.of(Side.A), List.of(Side.B), List.<Side>of())
                .filter(some -> some.size() < pair.requests().size() && some.containsAll(done))
                .forEach(orders::add);
        return orders;
    }

    /** A status that no serial round has, such as 202 for "already in progress", promises nothing that we know of. */
    private boolean isDone(Round round, Side side) {
        return round.isAcknowledged(side)
                && wholeSerialRounds().anyMatch(other -> other.status(side) == round.status(side));
    }

    private Stream<Round> wholeSerialRounds() {
        return Stream.concat(pair.orders().stream().flatMap(order -> serialRounds(order).stream()), prompt.stream());
    }

    private List<Outcome> allowedOutcomes(Round round) {
        return Stream.concat(
                        allowedOrders(round).stream()
                                .filter(serial::containsKey)
                                .map(this::outcomeOf),
                        prompt.stream().map(Round::last))
                .toList();
    }

    /** Whether the round has ended unlike each allowed order that has run so far. */
    public boolean isSuspect(Round round) {
        return round.isComplete()
                && !isPrompt(round)
                && (hasTwoWinners(round)
                        || allowedOutcomes(round).stream()
                                .noneMatch(allowed -> unexcused(round, allowed).isEmpty()));
    }

    /** The reads in which a round differs from any outcome that it may have. */
    public List<String> differingReads(Round round) {
        return allowedOutcomes(round).stream()
                .flatMap(allowed -> unexcused(round, allowed).stream())
                .map(Field::read)
                .distinct()
                .toList();
    }

    /**
     * Whether both requests were acknowledged, although each serial order refuses its second one, and the data shows which
     * has won. One of the two is then not done, as when two people get one seat. Two deletions leave the same data.
     */
    private boolean hasTwoWinners(Round round) {
        return !pair.isSingle()
                && isDone(round, Side.A)
                && isDone(round, Side.B)
                && wholeSerialRounds().noneMatch(Round::areAllAcknowledged)
                && !differencesBetweenOrders().isEmpty();
    }

    private List<Field> differencesBetweenOrders() {
        return differences(outcomeOf(pair.orders().get(0)), pair.orders().get(1));
    }

    /** Whether both requests succeed in each serial order. */
    public boolean acceptsBoth() {
        return wholeSerialRounds().allMatch(Round::areAllAcknowledged);
    }

    /** Whether A and B leave the same data as B alone. Requires serial rounds of both kinds. */
    public boolean isIdempotent() {
        return differences(outcomeOf(List.of(Side.B)), pair.orders().get(0)).isEmpty();
    }

    /** How many rounds with this plan must end alike. */
    public static int neededRepetitions(RoundPlan plan) {
        return plan.mode() == RoundPlan.Mode.KILL ? KILLED_ROUNDS : HELD_ROUNDS;
    }

    public Optional<Violation> violation() {
        return disturbed.stream()
                .filter(round -> round.hasSettled() && isSuspect(round))
                .flatMap(round -> confirmed(round).stream())
                .findFirst();
    }

    private Optional<Violation> confirmed(Round round) {
        List<Round> repetitions = disturbed.stream()
                .filter(other -> other.plan().equals(round.plan()) && isSuspect(other))
                .toList();
        List<List<Side>> orders = allowedOrders(round);
        if (repetitions.size() < neededRepetitions(round.plan())
                || orders.stream().anyMatch(order -> serialRounds(order).size() < SERIAL_ROUNDS)) {
            return Optional.empty();
        }
        boolean hasTwoWinners = repetitions.stream().allMatch(this::hasTwoWinners);
        Set<Field> fields = new LinkedHashSet<>();
        for (Outcome allowed : allowedOutcomes(round)) {
            List<Field> lasting = unexcused(round, allowed).stream()
                    .filter(field -> isReliable(field, round, repetitions))
                    .toList();
            if (lasting.isEmpty() && !hasTwoWinners) {
                return Optional.empty();
            }
            fields.addAll(lasting);
        }
        if (fields.isEmpty()) {
            fields.addAll(differencesBetweenOrders());
        }
        List<Round> references = orders.stream()
                .map(order -> serialRounds(order).get(SERIAL_ROUNDS - 1))
                .toList();
        return Optional.of(new Violation(round, repetitions.size(), references, List.copyOf(fields)));
    }

    /** Whether a field had one value in all repetitions and at all times, and enough rounds that could excuse it have read it. */
    private boolean isReliable(Field field, Round round, List<Round> repetitions) {
        boolean isStable = repetitions.stream()
                .flatMap(other -> other.outcomes().stream())
                .allMatch(outcome -> outcome.covers(field)
                        && outcome.get(field).equals(round.last().get(field)));
        return isStable
                && wholeSerialRounds()
                                .filter(other -> other.first().covers(field))
                                .count()
                        >= SERIAL_ROUNDS
                && (round.plan().mode() != RoundPlan.Mode.KILL
                        || restarted.stream().anyMatch(other -> other.first().covers(field)));
    }

    /** How many disturbed rounds have read something that could be compared. */
    public long comparedRounds() {
        boolean hasReferences =
                pair.orders().stream().noneMatch(order -> outcomeOf(order).isEmpty());
        return disturbed.stream()
                .filter(round -> hasReferences && !round.last().isEmpty())
                .count();
    }

    /** Describes a round with the data of a serial order, in which both requests succeeded although they never do so there. */
    public Optional<String> statusWarning() {
        if (pair.isSingle() || wholeSerialRounds().anyMatch(Round::areAllAcknowledged)) {
            return Optional.empty();
        }
        return disturbed.stream()
                .filter(round -> round.areAllAcknowledged() && !isSuspect(round))
                .findFirst()
                .flatMap(round -> wholeSerialRounds()
                        .findFirst()
                        .map(usual ->
                                "%s got the statuses %s together, and %s one after the other. The reads showed the same data."
                                        .formatted(pair, round.statuses(), usual.statuses())));
    }
}
