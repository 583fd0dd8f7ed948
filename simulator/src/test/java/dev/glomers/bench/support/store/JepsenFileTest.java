package dev.glomers.bench.support.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Symbol;
import dev.glomers.checkers.edn.Tagged;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JepsenFileTest {
    private static final int ROOT_AT = 18;
    private static final int HEADER_BYTES = 28;
    /** A map with one key, {@code :k}, before its value. */
    private static final String MAP = "C0 E6 CA F7 DB 6B ";
    /** The integer 2^22 - 1, with its code. */
    private static final String MILLIONS = "F8 00 00 00 00 00 3F FF FF ";
    /** The integer 2^31 - 1, with its code. */
    private static final String BILLIONS = "F8 00 00 00 00 7F FF FF FF ";

    @TempDir
    Path folder;

    private Map<Keyword, @Nullable Object> test(String hex) throws IOException {
        byte[] root = HexFormat.of().parseHex(hex.replace(" ", ""));
        byte[] index =
                ByteBuffer.allocate(16).putInt(1).putInt(1).putLong(ROOT_AT).array();
        ByteBuffer bytes = ByteBuffer.allocate(ROOT_AT + 2 * HEADER_BYTES + root.length + index.length)
                .put("JEPSEN".getBytes(StandardCharsets.US_ASCII))
                .putInt(1)
                .putLong(ROOT_AT + HEADER_BYTES + root.length);
        block(bytes, 2, root);
        block(bytes, 1, index);
        return JepsenFile.test(Files.write(folder.resolve("test.jepsen"), bytes.array()));
    }

    private static void block(ByteBuffer file, int type, byte[] data) {
        int end = file.position() + HEADER_BYTES;
        file.putLong(HEADER_BYTES + data.length).putInt(0).putShort((short) type);
        file.position(end).put(data);
    }

    @Test
    void valuesAreThoseThatEdnHas() throws IOException {
        Map<String, @Nullable Object> expected = new LinkedHashMap<>();
        expected.put("F7", null);
        expected.put("F5", true);
        expected.put("3F", 63L);
        expected.put("4F FF", -1L);
        expected.put("71 00 00 00", -(1L << 24));
        expected.put("7F FF FF FF FF FF FF", (1L << 49) - 1);
        expected.put("F8 80 00 00 00 00 00 00 00", Long.MIN_VALUE);
        expected.put("FA 3F E0 00 00 00 00 00 00", 0.5);
        expected.put("FB", 0.0);
        expected.put("FC", 1.0);
        expected.put("C6 D1 FE", BigInteger.valueOf(-2));
        expected.put("DD C3 A9 78", "éx");
        expected.put("E2 01 61 E2 01 62 DB 63", "abc");
        expected.put("CA DB 61 DB 62", Keyword.of("a/b"));
        expected.put("C9 F7 DB 78", Symbol.of("x"));
        expected.put("E6 CD DB 78 80", List.of("x", "x"));
        expected.put("EC 02 01 F5", List.of(1L, true));
        expected.put("ED 01 EE 02 FD FD", List.of(1L, List.of(2L)));
        expected.put("EF DD 76 65 63 01 E6 01 A0 E4", List.of(1L, List.of()));
        expected.put("C1 E5 01", new Tagged("set", List.of(List.of(1L))));
        expected.put("EF DE 64 61 74 65 02 01 DB 78", new Tagged("date", List.of(1L, "x")));
        expected.put("C8 FF", new Tagged("inst", List.of(-1L)));
        expected.put("C0 E6 01 02", Map.of(1L, 2L));
        for (Map.Entry<String, @Nullable Object> each : expected.entrySet()) {
            Map<Keyword, @Nullable Object> one = new LinkedHashMap<>();
            one.put(Keyword.of("k"), each.getValue());
            assertEquals(one, test(MAP + each.getKey()), each.getKey());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "a list of billions, EC " + BILLIONS,
        "a list of -1, EC FF",
        "a list of more than a long holds, EC F8 7F FF FF FF FF FF FF FF",
        "a text of billions, E3 " + BILLIONS,
        "bytes of billions, D9 " + BILLIONS,
        "an array of billions, B5 " + BILLIONS,
        "a kind with billions of fields, EF DB 78 " + BILLIONS,
        "a length that is a list, EC E4",
        "a value that was not read before, 80",
        "a list within itself, CD E5 80",
        "a kind that was not read before, A0",
        "a kind without a name, EF 01 01 01",
        "a map with half an entry, C0 E5 01",
        "a map that is none, C0 01",
        "a map with a list as key, C0 E6 E4 01",
        "a keyword without a name, CA F7 01",
        "an integer without bytes, C6 01",
        "an integer of no bytes, C6 D0",
        "a text that is no UTF-8, DB FF",
        "a text that ends in a letter, DB E2",
        "an end before the beginning, CF CF CF CF 00 00 00 00",
        "a code that is none, F1"
    })
    void whatIsNoTestHasNoEntries(String name, String hex) throws IOException {
        assertEquals(Map.of(), test(MAP + hex), name);
    }

    /** Each level may say that it is long, or cost a call of the reader. */
    @ParameterizedTest
    @CsvSource({
        "lists of millions, EC " + MILLIONS,
        "closed lists, ED",
        "open lists, EE",
        "lists of one, E5",
        "sets, C1",
        "values to keep, CD",
        "lengths that are values read before, CC",
        "new beginnings, FE"
    })
    void nestingExhaustsNeitherStackNorHeap(String name, String hex) throws IOException {
        assertEquals(Map.of(), test(MAP + hex.repeat(200_000)), name);
    }

    @Test
    void millionsOfFieldsDoNotFillTheMemory() throws IOException {
        assertEquals(Map.of(), test(MAP + "EF DB 78 " + MILLIONS + "A0".repeat(200_000)));
    }

    /** Printed it would have 2^64 numbers. */
    @Test
    void aListThatContainsAnotherManyTimesIsReadFast() throws IOException {
        StringBuilder doubled = new StringBuilder("EC 50 41 CD 01 ");
        for (int i = 0; i < 64; i++) {
            // A value to keep: twice the one kept before. From the 32nd on, positions take a byte of their own.
            String before = i < 32 ? "%02X ".formatted(0x80 + i) : "CC %02X ".formatted(i);
            doubled.append("CD E6 ").append(before).append(before);
        }
        assertEquals(Set.of(Keyword.of("k")), test(MAP + doubled).keySet());
        assertEquals(Map.of(), test(MAP + "E6 " + doubled + "EC CC 3F"));
    }
}
