package dev.glomers.runner.search.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.glomers.bench.hunt.Control;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Nothing that happens in a control can hang or end its hunt. */
final class ControlRunTest {
    private final ControlRun run = new ControlRun();

    private static Control.Result endless() {
        while (!Thread.interrupted()) {
            LockSupport.park();
        }
        // The nodes that are killed at the limit can look like a loss.
        return new Control.Result(Control.Outcome.NOTICED, "lost-element");
    }

    @Test
    void aControlEndsAtItsLimit() {
        assertEquals(
                Control.Outcome.UNDECIDED,
                run.within(Duration.ofMillis(10), ControlRunTest::endless).outcome());
    }

    @Test
    void aStoppedControlLeavesTheHuntAbleToWriteItsReport() {
        Control.Result result = run.within(Duration.ofMinutes(1), () -> {
            run.stop();
            return endless();
        });
        assertEquals(Control.Result.undecided("the self-test was interrupted"), result);
        assertFalse(Thread.currentThread().isInterrupted());
    }

    @Test
    void anErrorOfTheSimulatorStaysInTheControl() {
        Control.Result result = run.within(Duration.ofMinutes(1), () -> {
            throw new StackOverflowError();
        });
        assertEquals(Control.Outcome.UNDECIDED, result.outcome());
    }
}
