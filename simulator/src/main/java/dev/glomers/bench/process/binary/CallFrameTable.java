package dev.glomers.bench.process.binary;

import dev.glomers.bench.process.binary.ElfFile.Extent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The section {@code .eh_frame}, which says for each instruction how to find the caller. Stripped files keep it. It has
 * a frame description entry (FDE) for each function, which refers to a common information entry (CIE).
 */
final class CallFrameTable {
    private static final int DW_EH_PE_FORMAT = 0x0f;
    private static final int DW_EH_PE_PCREL = 0x10;

    private final Memory file;
    private final Extent section;
    private final Map<Long, Cie> cies = new LinkedHashMap<>();
    private final NavigableMap<Long, Fde> fdes = new TreeMap<>();

    /** The instructions of an entry lie between the offsets {@code start} and {@code end} in the file. */
    private record Cie(long codeFactor, long dataFactor, int encoding, boolean hasData, long start, long end) {}

    private record Fde(Cie cie, long codeSize, long start, long end) {}

    CallFrameTable(Memory file, Extent section) {
        this.file = file;
        this.section = section;
        try {
            long entry = section.offset();
            while (entry < section.offset() + section.size() && file.i32(entry) > 0) {
                long end = entry + Integer.BYTES + file.i32(entry);
                readEntry(entry, end);
                entry = end;
            }
        } catch (UnreadableException e) {
            // The remaining functions are unwound by their frame pointers.
        }
    }

    private void readEntry(long entry, long end) {
        Cursor cursor = new Cursor(file, entry + Integer.BYTES);
        long distanceToCie = cursor.unsigned(Integer.BYTES);
        if (distanceToCie == 0) {
            cies.put(entry, readCie(cursor, end));
            return;
        }
        Cie cie = cies.get(entry + Integer.BYTES - distanceToCie);
        if (cie != null) {
            long address = readPointer(cursor, cie.encoding);
            long codeSize = readPointer(cursor, cie.encoding & DW_EH_PE_FORMAT);
            cursor.skip(cie.hasData ? cursor.uleb128() : 0);
            fdes.put(address, new Fde(cie, codeSize, cursor.address(), end));
        }
    }

    private Cie readCie(Cursor cursor, long end) {
        cursor.skip(1); // The version.
        String augmentation = file.cString(cursor.address());
        cursor.skip(augmentation.length() + 1L);
        long codeFactor = cursor.uleb128();
        long dataFactor = cursor.sleb128();
        cursor.skip(1); // The register of the return address, which is fixed for a processor.
        boolean hasData = augmentation.startsWith("z");
        long dataBytes = hasData ? cursor.uleb128() : 0;
        long start = cursor.address() + dataBytes;
        int encoding = 0;
        for (int i = 0; i < augmentation.length(); i++) {
            switch (augmentation.charAt(i)) {
                case 'R' -> encoding = cursor.u8();
                case 'L' -> cursor.skip(1);
                case 'P' -> readPointer(cursor, cursor.u8());
                default -> {}
            }
        }
        return new Cie(codeFactor, dataFactor, encoding, hasData, start, end);
    }

    private long readPointer(Cursor cursor, int encoding) {
        long base = (encoding & DW_EH_PE_PCREL) == 0 ? 0 : cursor.address() - section.offset() + section.address();
        return base
                + switch (encoding & DW_EH_PE_FORMAT) {
                    case 0x00, 0x04, 0x0c -> cursor.unsigned(Long.BYTES);
                    case 0x01 -> cursor.uleb128();
                    case 0x03 -> cursor.unsigned(Integer.BYTES);
                    case 0x09 -> cursor.sleb128();
                    case 0x0b -> (int) cursor.unsigned(Integer.BYTES);
                    default -> throw new UnreadableException("a pointer has the unknown encoding " + encoding);
                };
    }

    /** Empty if the table does not describe this address. */
    Optional<CallFrameRules> rulesAt(long address) {
        Map.Entry<Long, Fde> entry = fdes.floorEntry(address);
        if (entry == null || address - entry.getKey() >= entry.getValue().codeSize) {
            return Optional.empty();
        }
        Fde fde = entry.getValue();
        CallFrameRules rules = new CallFrameRules(fde.cie.codeFactor, fde.cie.dataFactor);
        rules.execute(new Cursor(file, fde.cie.start), fde.cie.end, Long.MAX_VALUE);
        rules.keepAsInitial();
        rules.execute(new Cursor(file, fde.start), fde.end, address - entry.getKey());
        return Optional.of(rules);
    }
}
