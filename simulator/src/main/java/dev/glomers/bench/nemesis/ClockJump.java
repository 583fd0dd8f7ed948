package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultParameters.Parameter;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Keyword;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The wall clock of some nodes is set back or ahead, and stays so even if the nodes are down or restart. */
public final class ClockJump implements NodeFault {
    private static final long MAX_OFFSET_MS = Duration.ofDays(365).toMillis();

    /** How far the clock is ahead of the true time. A negative offset sets it back. */
    static final Parameter OFFSET_MS = Parameter.number("offset-ms", -MAX_OFFSET_MS, MAX_OFFSET_MS);

    private static final long DEFAULT_OFFSET_MS = Duration.ofHours(1).toMillis();

    /**
     * A short step back repeats timestamps that the test has used. The longer ones outlast a restart, a lease, and the
     * hours, days or weeks by which stores partition and expire their data.
     */
    private static final List<Duration> STEPS = List.of(
            Duration.ofSeconds(2),
            Duration.ofSeconds(20),
            Duration.ofMinutes(10),
            Duration.ofHours(3),
            Duration.ofDays(2),
            Duration.ofDays(35));

    @Override
    public List<Parameter> parameters() {
        return List.of(OFFSET_MS, FaultParameters.SPARE);
    }

    @Override
    public Optional<String> variant(FaultParameters parameters) {
        return parameters.number(OFFSET_MS).stream()
                .mapToObj(millis -> millis < 0 ? "step-back" : "step-ahead")
                .findFirst();
    }

    @Override
    public boolean drawsParameters(Fault fault, FaultContext test) {
        return true;
    }

    /** Two thirds go back, because few programs expect that. */
    @Override
    public FaultParameters drawParameters(Seed seed) {
        return seed.fork("direction").below(3) == 0 ? drawAhead(seed) : drawBack(seed);
    }

    public static FaultParameters drawAhead(Seed seed) {
        return withOffset(drawStepMs(seed));
    }

    public static FaultParameters drawBack(Seed seed) {
        return withOffset(-drawStepMs(seed));
    }

    private static long drawStepMs(Seed seed) {
        return seed.fork("step").oneOf(STEPS).toMillis();
    }

    private static FaultParameters withOffset(long millis) {
        return FaultParameters.NONE.with(OFFSET_MS, millis);
    }

    /** A shorter step in the same direction is more likely to happen in production. */
    @Override
    public List<FaultParameters> simpler(FaultParameters parameters) {
        long offsetMs = parameters.number(OFFSET_MS).orElse(0);
        return STEPS.stream()
                .filter(step -> step.toMillis() < Math.abs(offsetMs))
                .map(step -> withOffset(Long.signum(offsetMs) * step.toMillis()))
                .toList();
    }

    @Override
    public Keyword begin(FaultContext test, String id, FaultParameters parameters, Seed seed) {
        Duration offset = Duration.ofMillis(parameters.number(OFFSET_MS).orElse(DEFAULT_OFFSET_MS));
        return test.node(id).setClockOffset(offset) ? NodeResults.BEGUN : NodeResults.NOT_SUPPORTED;
    }

    @Override
    public void end(FaultContext test, String id, Consumer<Keyword> done) {
        done.accept(test.node(id).setClockOffset(Duration.ZERO) ? NodeResults.ENDED : NodeResults.NOT_SUPPORTED);
    }
}
