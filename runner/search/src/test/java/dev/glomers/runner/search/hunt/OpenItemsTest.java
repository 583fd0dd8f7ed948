package dev.glomers.runner.search.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.runner.search.hunt.HuntRun.HuntPart;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class OpenItemsTest {
    private static final Obligation BUY = new Obligation(Obligation.Kind.SELF_RACE, "buy");
    private static final Obligation PAY = new Obligation(Obligation.Kind.SELF_RACE, "pay");

    private static OpenItems onePerTest(HuntPart part) {
        return new OpenItems(
                List.of(BUY, PAY), part, open -> open.stream().map(List::of).toList());
    }

    @Test
    void anOpenItemIsTriedAgainUntilAPassSettlesNothing() throws InterruptedException {
        OpenItems items = onePerTest(HuntPart.WHOLE);
        assertEquals(2, items.testsLeft());
        items.add(1, List.of(Observation.passed(PAY)));
        items.add(0, List.of(Observation.notTested(BUY, "refused", "")));
        assertEquals(List.of(BUY), items.awaitFor(2));
        assertEquals(1, items.testsLeft());

        items.add(2, List.of(Observation.notTested(BUY, "refused", "")));
        assertEquals(List.of(), items.awaitFor(3));
        assertEquals(0, items.testsLeft());
    }

    @Test
    void progressCountsWhatARunningTestHasPassedButNoSuspicion() {
        OpenItems items = onePerTest(HuntPart.WHOLE);
        items.show(List.of(Observation.passed(PAY), Observation.passed(BUY), Observation.suspect(BUY, "differs", "")));

        assertEquals(List.of(1L, 2L), List.of(items.countTested(), items.countOwed()));
        assertEquals(2, items.testsLeft());
    }

    @Test
    void shardsDivideWhatIsOwed() {
        assertEquals(List.of(BUY), onePerTest(new HuntPart(1, 2)).obligations());
        assertEquals(List.of(PAY), onePerTest(new HuntPart(2, 2)).obligations());
    }
}
