package dev.glomers.runner.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * {@code cells.zip}, which a published run has in place of its directory {@code cells}. Readers name a packed file by
 * the path that it would have in that directory.
 */
public final class PackedCells {
    public static final String FILE = "cells.zip";

    /** All other entries are ignored. */
    private static final List<String> FILES_OF_CELL = List.of(Archive.CELL, Archive.DETAIL, "results.edn");

    private PackedCells() {}

    public static boolean areIn(Path runDir) {
        return Files.isRegularFile(runDir.resolve(FILE), LinkOption.NOFOLLOW_LINKS);
    }

    /** The names of a cell's packed files; none if this is not the directory of a packed cell. */
    public static List<String> names(Path cellDirectory) {
        Path cell = cellDirectory.toAbsolutePath().normalize();
        Optional<Path> packed = zipOf(cell);
        if (packed.isEmpty()) {
            return List.of();
        }
        try (ZipFile zip = new ZipFile(packed.get().toFile())) {
            return FILES_OF_CELL.stream()
                    .filter(name -> zip.getEntry(entryName(cell.resolve(name))) != null)
                    .toList();
        } catch (IOException e) {
            throw damaged(packed.get(), e);
        }
    }

    public static boolean has(Path file) {
        return names(file.resolveSibling("")).contains(String.valueOf(file.getFileName()));
    }

    /** The content of a file that the zip {@link #has}. */
    public static String read(Path file) {
        Path whole = file.toAbsolutePath().normalize();
        Path packed = zipOf(whole.resolveSibling("")).orElseThrow();
        try (ZipFile zip = new ZipFile(packed.toFile())) {
            return new String(bytes(zip, entryName(whole)), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw damaged(packed, e);
        }
    }

    /** Copies the files of a cell into its directory, for a page that links to them. Readers still use the zip. */
    public static void extract(Path cellDirectory) {
        CellDirectory.create(cellDirectory);
        for (String name : names(cellDirectory)) {
            Path file = cellDirectory.resolve(name);
            // AtomicFile would write through a symbolic link.
            Removal.remove(file);
            AtomicFile.write(file, read(file));
        }
    }

    /** Refuses a packed run, for a command that would change or move its cells. */
    static void checkUnpacked(Path runDir) {
        if (areIn(runDir)) {
            String fix = "Unzip " + FILE + " in that directory, and delete the zip";
            throw new ArchiveException(runDir, "has packed tests, which can only be read", fix, null);
        }
    }

    private static byte[] bytes(ZipFile zip, String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new NoSuchFileException(name);
        }
        try (InputStream in = zip.getInputStream(entry)) {
            byte[] bytes = in.readNBytes(ArchiveJson.Input.MAX_BYTES);
            // ZipFile does not verify checksums.
            CRC32 checksum = new CRC32();
            checksum.update(bytes);
            if (checksum.getValue() != entry.getCrc()) {
                throw new ZipException(name + " is damaged or too large");
            }
            return bytes;
        }
    }

    private static Optional<Path> zipOf(Path cell) {
        return Optional.ofNullable(cell.getParent())
                .filter(cells -> cells.endsWith(Archive.CELLS))
                .map(Path::getParent)
                .filter(PackedCells::areIn)
                .map(run -> run.resolve(FILE));
    }

    /** {@code cells/<cell-id>/<name>} */
    private static String entryName(Path file) {
        return Archive.CELLS + "/" + file.resolveSibling("").getFileName() + "/" + file.getFileName();
    }

    private static ArchiveException damaged(Path zip, IOException cause) {
        return new ArchiveException(zip, "can't be read (" + cause.getMessage() + ")", "Restore it", cause);
    }
}
