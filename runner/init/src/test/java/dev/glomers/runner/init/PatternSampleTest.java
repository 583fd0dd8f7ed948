package dev.glomers.runner.init;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PatternSampleTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "^[A-Z]{3}-\\d{4}$",
                "^(?:red|green)(,\\w+)*$",
                "^(?!admin)#[0-9a-f]{6}$",
                "^\\+?[1-9]\\p{L}{2,}\\.$"
            })
    void theSampleMatchesItsPattern(String pattern) {
        assertTrue(PatternSample.of(pattern).matches(pattern));
    }

    @Test
    void aPatternThatExplodesEndsQuickly() {
        assertTrue(PatternSample.of("(((a{999}){999}){999}){999}").length() <= 1000);
        assertTrue(PatternSample.allows("^(.*x){30}y", "x".repeat(100)));
    }
}
