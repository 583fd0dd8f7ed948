package dev.glomers.runner.archive;

import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.text.WordTable;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;
import org.apache.commons.io.function.IOBiConsumer;

/**
 * Packs the large files of a store. Pages unpack themselves in the browser. Unpacking restores the original bytes.
 *
 * <p>Few people open the files of a valid test, and compression shrinks a run to about a tenth of its size. The store
 * of a failed test stays uncompressed, because somebody will read it.
 */
public final class PackedStore {
    private static final String PAGE = ".html";
    private static final String PICTURE = ".svg";
    /** People and programs read results.edn. The other files are already compressed. */
    private static final Pattern KEPT = Pattern.compile("results\\.edn|.*\\.(gz|png)");

    private static final List<String> DIRECTORIES = List.of("", "node-logs", "net-journal");
    private static final long SMALL = 32 << 10;
    /** Marks our files, since {@link #unpack} leaves those of others alone. */
    private static final String COMMENT = "packed by glomers";
    /** Takes half the time of the default level, for files that are a seventh larger. */
    private static final int LEVEL = 4;

    private PackedStore() {}

    /** Whether to pack the store right after the test. If anything went wrong, people want to open its files. */
    public static boolean isFor(CellRecord cell) {
        return cell.status() == CellStatus.VALID
                && cell.grade() != Grade.MISSED
                && CellWarning.texts(cell.warnings()).stream().noneMatch(FileToRead::isNamedIn);
    }

    /** Packs a store. Each file always exists in one of its forms, so this can be repeated after an interruption. */
    public static void pack(Path store) throws IOException {
        for (Path file : files(store)) {
            String name = String.valueOf(file.getFileName());
            boolean isPicture = name.endsWith(PICTURE);
            boolean isPage = isPicture || name.endsWith(PAGE);
            if (Files.size(file) < SMALL || KEPT.matcher(name).matches() || isPage && PackedPage.is(file)) {
                continue;
            }
            replace(
                    file,
                    name + (isPicture ? PAGE : isPage ? "" : StoreFile.PACKED),
                    Files.newInputStream(file),
                    isPage ? PackedPage::write : PackedStore::gzip);
        }
    }

    /** Unpacks only files that {@link #pack} packed. */
    public static void unpack(Path store) throws IOException {
        for (Path file : files(store)) {
            String name = String.valueOf(file.getFileName());
            if (name.endsWith(StoreFile.PACKED) && isOurs(file)) {
                replace(file, withoutEnding(name), StoreFile.open(file), InputStream::transferTo);
            } else if (name.endsWith(PAGE) && PackedPage.is(file)) {
                String original = name.endsWith(PICTURE + PAGE) ? withoutEnding(name) : name;
                replace(file, original, PackedPage.open(file), InputStream::transferTo);
            }
        }
    }

    private static String withoutEnding(String name) {
        return name.substring(0, name.lastIndexOf('.'));
    }

    private static List<Path> files(Path store) {
        // Skip temporary files of an interrupted call.
        return files(store, "[!.]*");
    }

    /** The files that packing or unpacking is writing, or has left if it was killed. */
    static List<Path> temporaryFiles(Path store) {
        return files(store, ".?*.tmp");
    }

    private static List<Path> files(Path store, String glob) {
        return DIRECTORIES.stream()
                .map(store::resolve)
                .filter(directory -> Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS))
                .flatMap(directory -> CellDirectory.list(directory, glob).stream())
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /**
     * Replaces a file with its packed or unpacked form, which may have another name. If that name is taken by a
     * file with other content, such as a copy in which the user has made notes, both stay.
     */
    private static void replace(
            Path file, String name, InputStream content, IOBiConsumer<InputStream, OutputStream> conversion)
            throws IOException {
        Path other = file.resolveSibling(name);
        Path aside = file.resolveSibling("." + name + ".tmp");
        try {
            try (content;
                    OutputStream out = new BufferedOutputStream(Files.newOutputStream(aside))) {
                conversion.accept(content, out);
            }
            if (!other.equals(file) && Files.exists(other) && !isRemnant(other, aside)) {
                return;
            }
            Files.move(aside, other, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(aside);
        }
        if (!other.equals(file)) {
            Files.delete(file);
        }
    }

    /** Whether an interruption may have left this file in place of the complete one. */
    private static boolean isRemnant(Path file, Path complete) throws IOException {
        long firstDifference = Files.mismatch(file, complete);
        if (firstDifference < 0 || firstDifference == Files.size(file)) {
            return true;
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] signature = in.readNBytes(2);
            return file.toString().endsWith(StoreFile.PACKED)
                    && !GzipCompressorInputStream.matches(signature, signature.length);
        }
    }

    static void gzip(InputStream original, OutputStream packed) throws IOException {
        GzipParameters parameters = new GzipParameters();
        parameters.setCompressionLevel(LEVEL);
        parameters.setBufferSize(1 << 16);
        parameters.setComment(COMMENT);
        GzipCompressorOutputStream out = new GzipCompressorOutputStream(packed, parameters);
        original.transferTo(out);
        out.finish();
    }

    private static boolean isOurs(Path file) throws IOException {
        try (GzipCompressorInputStream in = GzipCompressorInputStream.builder()
                .setInputStream(new BufferedInputStream(Files.newInputStream(file)))
                .get()) {
            return COMMENT.equals(in.getMetaData().getComment());
        }
    }

    /** A packed page or picture that unpacks itself in the browser, also without a server. */
    public static final class PackedPage {
        private static final String[] PAGE =
                WordTable.text(PackedPage.class, "packed.html").split("\\$packed", -1);
        private static final byte[] HEAD = PAGE[0].getBytes(StandardCharsets.UTF_8);
        private static final byte[] TAIL = PAGE[1].getBytes(StandardCharsets.UTF_8);

        private PackedPage() {}

        public static boolean is(Path file) throws IOException {
            try (InputStream in = Files.newInputStream(file)) {
                return Arrays.equals(in.readNBytes(HEAD.length), HEAD);
            }
        }

        /** The original of a packed page. */
        public static InputStream open(Path page) throws IOException {
            byte[] bytes = Files.readAllBytes(page);
            byte[] packed = Arrays.copyOfRange(bytes, HEAD.length, bytes.length - TAIL.length);
            return new GZIPInputStream(
                    new ByteArrayInputStream(Base64.getDecoder().decode(packed)));
        }

        static void write(InputStream original, OutputStream page) throws IOException {
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            PackedStore.gzip(original, packed);
            page.write(HEAD);
            page.write(Base64.getEncoder().encode(packed.toByteArray()));
            page.write(TAIL);
        }
    }
}
