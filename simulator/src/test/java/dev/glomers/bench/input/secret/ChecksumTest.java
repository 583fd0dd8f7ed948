package dev.glomers.bench.input.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChecksumTest {
    @Test
    void differentNumbersHaveDifferentChecksums() {
        long count = IntStream.range(0, 10_000)
                .mapToObj(number -> Checksum.ofSecret(Integer.toString(number)))
                .distinct()
                .count();

        assertEquals(10_000, count);
        assertFalse(Checksum.mayBeOf(Checksum.ofSecret("157"), "251"));
    }

    @Test
    void theShortChecksumOfAnEarlierReleaseStillFitsItsValue() {
        // The SHA-256 of abc begins with these digits.
        for (String stored : new String[] {"ba78", "[private:ba78]"}) {
            assertTrue(Checksum.mayBeOf(stored, "abc"));
            assertFalse(Checksum.mayBeOf(stored, "abd"));
        }
    }
}
