package dev.glomers.bench.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TestOptionTest {
    @ParameterizedTest
    @EnumSource
    void everyOptionTakesItsDefault(TestOption option) {
        if (!option.defaultValue().isEmpty()) {
            assertEquals("", problem(option, option.defaultValue()));
            assertEquals(option.defaultValue(), OptionRules.normal(option, option.defaultValue()));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "RATE | 1e3 | 1000",
                "RATE | 5.0 | 5",
                "RATE | .5 | 0.5",
                "TIME_LIMIT | 007 | 7",
                "NEMESIS | partition ,  kill | partition,kill",
                "NEMESIS | none | ''",
                "CONSISTENCY_MODELS | PL-2 | PL-2",
                "AVAILABILITY | 1/3 | 1/3",
            })
    void equalValuesHaveOneForm(TestOption option, String value, String normal) {
        assertEquals("", problem(option, value));
        assertEquals(normal, OptionRules.normal(option, value));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "JITTER | 5000 | 5000: a number of milliseconds from 0 to 1000",
                "TIME_LIMIT | 2 min | 2 min: a whole number of seconds above 0; write it without a unit: 120",
                "LATENCY | 1s | 1s: a whole number of milliseconds, 0 or more; write it without a unit: 1000",
                "RATE | 5d | 5d: a number of ops per second, 0 or more",
                "RATE | NaN | NaN: a number of ops per second, 0 or more",
                "CONCURRENCY | 4 n | 4 n: a number of clients, or a number per node such as 4n; write it without a space: 4n",
                "AVAILABILITY | 90 % | 90 %: total, or a fraction from 0 to 1; write it as a fraction: 0.90",
                "STRICT | yes | yes: true or false; write true",
                "TOPOLOGY | gird | gird: one of line, grid, tree, tree2, tree3, tree4, total; did you mean grid?",
            })
    void aMistakeNamesWhatWasFoundWhatWasExpectedAndTheFix(TestOption option, String value, String problem) {
        assertEquals(problem, problem(option, value));
    }

    private static String problem(TestOption option, String value) {
        return OptionRules.mistake(option, value)
                .map(it -> it.found() + ": " + it.expected() + (it.fix().isEmpty() ? "" : "; " + it.fix()))
                .orElse("");
    }

    @Test
    void ofSeveralNamesTheWrongOneIsNamed() {
        assertEquals(
                "partitoin",
                OptionRules.mistake(TestOption.NEMESIS, "kill, partitoin")
                        .orElseThrow()
                        .found());
    }
}
