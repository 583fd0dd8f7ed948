package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultParameters.Parameter;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Injects one kind of fault: it draws, begins and ends the fault, and explains why it had no effect. A definition
 * has no state. Most new faults implement {@link NodeFault}, which has the parts that all faults of nodes share.
 */
public interface FaultDefinition {
    static FaultDefinition of(Fault fault) {
        return switch (fault) {
            case PARTITION -> Partition.BOTH_WAYS;
            case PARTITION_ONE_WAY -> Partition.ONE_WAY;
            case DUPLICATE -> PacketFault.DUPLICATE;
            case LOSS -> PacketFault.LOSS;
            case SLOW -> PacketFault.SLOW;
            case RESET -> new ConnectionReset();
            case PAUSE -> new Pause();
            case KILL -> new Kill();
            case POWER_FAILURE -> new PowerFailure();
            case DISK_FULL -> new FullDisk();
            case CLOCK_JUMP -> new ClockJump();
            case DISK_ERROR -> new DiskError();
            case DISK_SLOW -> new SlowDisk();
            case BIT_FLIP -> new Corruption(DiskEvent.Kind.FLIPPED_BIT);
            case TRUNCATION -> new Corruption(DiskEvent.Kind.TRUNCATED);
            case MEMBERSHIP -> new Membership();
            case ROLLING_RESTART -> new RollingRestart();
        };
    }

    /** Creates the fault's schedule and its nemesis for one test. */
    Faults create(Fault fault, FaultContext test, Seed seed);

    /** Chooses the op that begins the fault in an episode, from the state of the test. */
    AimedOp aim(Fault fault, Aim aim);

    /** The values, as EDN and without parameters, that the op that begins the fault can have. */
    default List<String> forms() {
        return Targets.kinds();
    }

    /** The {@link FaultParameters} that the op that begins the fault can have. */
    default List<Parameter> parameters() {
        return List.of();
    }

    /** Variants of these parameters that are easier to understand or need fewer ops, for the shrinker. */
    default List<FaultParameters> simpler(FaultParameters parameters) {
        return List.of();
    }

    /** Names the form that these parameters give the fault, if its forms expose different bugs: {@code step-back}. */
    default Optional<String> variant(FaultParameters parameters) {
        return Optional.empty();
    }

    /** The parameter that says at which of its moments the fault strikes, if it can wait for one. */
    default Optional<MomentCounter> counter() {
        return Optional.empty();
    }

    /**
     * Explains what is wrong with the value of an op that begins the fault. Empty if it is correct.
     *
     * @param hasTarget whether a scenario names the target. If not, the value says how to draw one
     */
    default Optional<String> problem(Fault fault, @Nullable Object value, boolean hasTarget) {
        String f = fault.begins();
        String form = Edn.write(parameters().isEmpty() ? value : FaultParameters.target(value));
        if (!forms().contains(form)) {
            return Optional.of(f + " expects " + String.join(", ", forms()) + ", found " + form);
        }
        return parameters().isEmpty()
                ? Optional.empty()
                : FaultParameters.of(value).problem(f, parameters());
    }

    /**
     * The value that takes the place of a drawn one in a {@link RegularSchedule}, so that each seed gives the same dose.
     *
     * @param turn how often the fault has begun before
     */
    default @Nullable Object regularValue(@Nullable Object drawn, int turn, FaultContext test) {
        return FaultParameters.of(drawn).valueFor(Targets.ONE);
    }

    /** Why the fault had no effect, given the completions of the ops that began it. Empty if it may be mere chance. */
    default Optional<NoEffect> explainNoEffect(List<Op> completions) {
        return Optional.empty();
    }

    /** @param isChance whether another seed may help */
    record NoEffect(Sentences reason, boolean isChance) {}

    /** @param perOp how many of the moments a client's op causes at most, as a rule */
    record MomentCounter(Parameter parameter, int perOp) {}
}
