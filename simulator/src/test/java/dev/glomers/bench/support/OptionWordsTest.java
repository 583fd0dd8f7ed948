package dev.glomers.bench.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OptionWordsTest {
    private static final OptionWords WORDS = new OptionWords(List.of("node-count", "nemesis", "rate"));

    @ParameterizedTest
    @CsvSource({
        "node-count, --node-count",
        "nodecount, --node-count",
        "NODE_COUNT, --node-count",
        "node–count, --node-count",
        "rate=5, --rate=5",
        "-rate, --rate",
        "--rate=a=b, --rate=a=b",
        "–-nemesis, --nemesis",
        "--nmesis, --nemesis",
        "—nemsis=partition, --nemesis=partition"
    })
    void aWordMeansTheOptionThatItIsNearlySpelledLike(String word, String option) {
        assertEquals(Optional.of(option), WORDS.meantBy(word).map(OptionWords.Meant::written));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", "--", "–", "_", "=", "node", "rates", "--loud", "partition", "ratte", "--=rate"})
    void aWordThatMayMeanItselfMeansNoOption(String word) {
        assertEquals(Optional.empty(), WORDS.meantBy(word));
    }

    @Test
    void dashesAreNamed() {
        assertEquals(0x2013, OptionWords.foreignDash("-–x").orElse(0));
        assertEquals(0, OptionWords.foreignDash("--x–y").orElse(0));
        assertEquals("an em dash (U+2014)", OptionWords.nameOfDash(0x2014));
        assertEquals("a dash that is not a hyphen (U+2011)", OptionWords.nameOfDash(0x2011));
    }
}
