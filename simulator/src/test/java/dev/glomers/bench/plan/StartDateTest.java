package dev.glomers.bench.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StartDateTest {
    private static Instant date(String text) {
        return StartDate.parse(text).orElseThrow();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            no certificate   | 2027-06-01 | ''                                          | 2027-12-14T22:13:20Z
            newer files      | 2029-03-01 | ''                                          | 2029-12-14T22:13:20Z
            one year         | 2026-12-30 | 2026-12-30/2027-12-30                       | 2027-12-14T22:13:20Z
            30 days          | 2026-12-30 | 2026-12-30/2027-01-29                       | 2027-01-22
            one day          | 2026-12-30 | 2026-12-30/2026-12-31                       | 2026-12-30T12:00:00Z
            years later      | 2026-12-30 | 2031-05-01/2031-05-31                       | 2031-05-24
            with its issuer  | 2026-12-30 | 2020-01-01/2027-03-08 2026-12-30/2027-12-30 | 2027-03-01
            renewed          | 2027-05-01 | 2027-01-01/2027-02-01 2027-05-01/2027-05-31 | 2027-05-24
            expired long ago | 2026-12-30 | 2019-01-01/2020-01-01                       | 2027-12-14T22:13:20Z
            """)
    void theDateFollowsTheFilesAndPrecedesTheExpiry(String name, String change, String periods, String expected) {
        List<Validity> certificates = Stream.of(periods.split(" ", -1))
                .filter(period -> !period.isEmpty())
                .map(period -> period.split("/", -1))
                .map(ends -> new Validity(date(ends[0]), date(ends[1])))
                .toList();

        assertEquals(date(expected), StartDate.choose(date(change), certificates));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "today", "2027-02-30", "1999-12-31", "2090-01-01", "2027-01-01T00:00:00.5Z"})
    void otherTextsAreNoDates(String text) {
        assertTrue(OptionRules.mistake(TestOption.DATE, text).isPresent());
    }
}
