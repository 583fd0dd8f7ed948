package dev.glomers.bench.mutants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What is said about a value that a mutant lost. */
class LostValuesIT {
    private static final int SEEDS = 20;
    private static final Pattern STORY = Pattern.compile(
            "What happened to \\d+: n\\d acknowledged it at [\\d.]+ s; .*missing in .* from [\\d.]+ s on\\.");

    private static List<String> stories(Mutant mutant) {
        long seed = LongStream.rangeClosed(1, SEEDS)
                .filter(each -> mutant.isCaughtIn(mutant.run(each)))
                .findFirst()
                .orElseThrow();
        return mutant.twin().picture(mutant.nodes(), seed).stories();
    }

    private static List<String> stories(List<Mutant> mutants, String name) {
        return stories(mutants.stream()
                .filter(mutant -> mutant.name().equals(name))
                .findFirst()
                .orElseThrow());
    }

    static Stream<Mutant> sets() {
        return Stream.of(WrongReplicas.broadcast(), WrongReplicas.set()).flatMap(List::stream);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("sets")
    void aLostElementIsFollowedFromItsAcknowledgementOn(Mutant mutant) {
        List<String> stories = stories(mutant);
        stories.forEach(story -> assertTrue(STORY.matcher(story).matches(), story));
        String expected = switch (mutant.name()) {
            case "sends once only" ->
                " (lost: the network dropped messages); n0 received it at 4.98 s; n2 never received it";
            case "acknowledges what it does not keep" -> "; no message passed it on; missing in all reads";
            case "a node that does not listen" -> "; n2 received it at 0.98 s; missing in n2's reads";
            default -> "";
        };
        assertTrue(stories.get(0).contains(expected), stories.get(0));
    }

    @Test
    void aMessageOfALogIsFollowed() {
        assertEquals(
                "What happened to 3 of key 9: n0 acknowledged it at 0.31 s; no client ever saw it.",
                stories(WrongStores.kafka(), "loses a message").get(0));
    }

    @Test
    void aValueOfARegisterIsFollowedToTheNodeThatMissedIt() {
        assertEquals(
                "What happened to 3 of key 0: n0 acknowledged it at 1.37 s; seq-kv and n1 received it by 1.51 s; missing in"
                        + " what n2 returned at 1.53 s.",
                stories(WrongStores.register(), "reads the past of a store").get(0));
    }
}
