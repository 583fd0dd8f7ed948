package dev.glomers.runner.init;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecordedTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ada@example.org      | ada${unique}@example.org
        +4915112345678       | +491511${unique}
        2026-03-04T10:00:00Z | ${unique.to-date}T10:00:00Z
        SKU-17               | SKU-${unique}
        report.pdf           | report${unique}.pdf
        <p>Hi</p>            | <p>Hi${unique}</p>
        $5 off               | $$5 off${unique}
        19.99                |
        """)
    void aUniqueTextHasTheRecordedShape(String recorded, String expected) {
        assertEquals(
                Optional.ofNullable(expected),
                RecordedText.unique(recorded).stream().findFirst());
    }
}
