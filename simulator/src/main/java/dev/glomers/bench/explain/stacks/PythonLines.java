package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.Cursor;

/** Decodes the three formats in which CPython maps the bytecode of a function to its lines. */
final class PythonLines {
    private static final int NO_LINE_IN_3_10 = -128;

    // These are kinds of entries since Python 3.11. Lower kinds keep the line, and have one byte for columns.
    private static final int ONE_LINE = 10;
    private static final int NO_COLUMNS = 13;
    private static final int LONG_FORM = 14;
    private static final int NO_LOCATION = 15;

    private static final int VARINT_BITS = 6;
    private static final int VARINT_MORE = 1 << VARINT_BITS;

    private PythonLines() {}

    /** Returns the distance from the function's first line to that of the instruction at this offset in bytes. */
    static int distance(int minorVersion, Cursor table, long tableEnd, long offset) {
        return minorVersion >= 11
                ? inLocations(table, tableEnd, offset)
                : inEntries(minorVersion == 10, table, tableEnd, offset);
    }

    /** Each entry has a length of code and a change of the line, which applies before or after that code. */
    private static int inEntries(boolean changesBefore, Cursor table, long tableEnd, long offset) {
        int line = 0;
        long end = 0;
        while (table.address() < tableEnd && end <= offset) {
            end += table.u8();
            int change = (byte) table.u8();
            if (changesBefore ? change != NO_LINE_IN_3_10 : end <= offset) {
                line += change;
            }
        }
        return line;
    }

    private static int inLocations(Cursor table, long tableEnd, long offset) {
        int line = 0;
        long end = 0;
        while (table.address() < tableEnd && end <= offset) {
            int first = table.u8();
            int kind = (first >> 3) & 0xf;
            end += ((first & 7) + 1L) * Short.BYTES;
            if (kind == NO_COLUMNS || kind == LONG_FORM) {
                int change = varint(table);
                line += (change & 1) == 0 ? change >> 1 : -(change >> 1);
                for (int unused = kind == LONG_FORM ? 3 : 0; unused > 0; unused--) {
                    varint(table);
                }
            } else if (kind < ONE_LINE) {
                table.skip(1);
            } else if (kind != NO_LOCATION) {
                line += kind - ONE_LINE;
                table.skip(2);
            }
        }
        return line;
    }

    private static int varint(Cursor table) {
        int value = 0;
        int next = VARINT_MORE;
        for (int shift = 0; (next & VARINT_MORE) != 0; shift += VARINT_BITS) {
            next = table.u8();
            value |= (next & (VARINT_MORE - 1)) << shift;
        }
        return value;
    }
}
