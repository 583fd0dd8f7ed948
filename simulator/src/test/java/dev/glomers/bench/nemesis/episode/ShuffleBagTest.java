package dev.glomers.bench.nemesis.episode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.support.Seed;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShuffleBagTest {
    private static final List<Fault> KINDS = List.of(Fault.PARTITION, Fault.KILL);

    @Test
    void eachRoundHasEachChoiceAsOftenAsItHasCards() {
        ShuffleBag<Fault> deck = new ShuffleBag<>(new Seed(1).stream());
        for (int round = 0; round < 10; round++) {
            List<Fault> drawn = Stream.generate(() -> deck.draw(KINDS, fault -> fault == Fault.KILL ? 1 : 3))
                    .limit(4)
                    .toList();
            assertEquals(1, Collections.frequency(drawn, Fault.KILL), drawn::toString);
        }
    }

    @Test
    void theOnlyPossibleFaultIsDrawnEvenIfItsCardsAreUsedUp() {
        ShuffleBag<Fault> deck = new ShuffleBag<>(new Seed(1).stream());
        for (int draw = 0; draw < 3; draw++) {
            assertEquals(Fault.KILL, deck.draw(KINDS, fault -> fault == Fault.KILL ? 1 : 0));
        }
    }
}
