package dev.glomers.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineSplitterTest {
    /** Gives a few bytes at a time, as a pipe may. */
    private static InputStream pipe(String text, int bytesAtATime) {
        return new FilterInputStream(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return super.read(buffer, offset, Math.min(length, bytesAtATime));
            }
        };
    }

    private static List<String> lines(String text, int bytesAtATime) throws IOException {
        LineSplitter reader = new LineSplitter(pipe(text, bytesAtATime), 4);
        List<String> lines = new ArrayList<>();
        for (byte[] line = reader.next(); line != null; line = reader.next()) {
            lines.add(new String(line, StandardCharsets.UTF_8));
        }
        return lines;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 100})
    void aLineIsWhatStandsBeforeALineBreakOrTheEnd(int bytesAtATime) throws IOException {
        assertEquals(List.of(), lines("", bytesAtATime));
        assertEquals(List.of("abc", "", "d"), lines("abc\n\nd", bytesAtATime));
        assertEquals(List.of("abc", "d"), lines("abc\nd\n", bytesAtATime));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 100})
    void aLineThatIsTooLongComesInPieces(int bytesAtATime) throws IOException {
        assertEquals(List.of("abcd", "efgh", "ij", "k"), lines("abcdefghij\nk", bytesAtATime));
        assertEquals(List.of("abcd"), lines("abcd", bytesAtATime));
    }

    @Test
    void anUnendedLineIsKnownUntilItsEnd() throws IOException {
        LineSplitter[] reader = new LineSplitter[1];
        List<String> seen = new ArrayList<>();
        reader[0] = new LineSplitter(
                new FilterInputStream(pipe("ab\ncde", 2)) {
                    @Override
                    public int read(byte[] buffer, int offset, int length) throws IOException {
                        LineSplitter.Unended unended = reader[0].unended();
                        seen.add(unended.bytes() + unended.beginning());
                        return super.read(buffer, offset, length);
                    }
                },
                100);
        while (reader[0].next() != null) {
            seen.add("line");
        }
        // The end of the last line never comes.
        assertEquals(List.of("0", "2ab", "line", "1c", "3c", "line", "3c"), seen);
    }
}
