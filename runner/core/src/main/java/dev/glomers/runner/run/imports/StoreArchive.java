package dev.glomers.runner.run.imports;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.support.Unpacker;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.compress.archivers.ArchiveException;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.ArchiveStreamFactory;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.UnsupportedZipFeatureException;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.compressors.CompressorException;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/** Unpacks a zip or tar with stores. Recognizes the format by the content, not by the name. */
final class StoreArchive {
    private static final long MAX_BYTES = 16L << 30;
    private static final int MAX_FILES = 1_000_000;
    /** Programs for formats that the Java library can't decompress. */
    private static final Map<String, String> PROGRAMS =
            Map.of(CompressorStreamFactory.XZ, "xz", CompressorStreamFactory.ZSTANDARD, "zstd");

    private static final String EXPECTED =
            "a directory with a test, a directory that contains such directories, or a zip or tar of it";
    private static final String UNPACK_IT = "unpack it yourself, and import the directory";

    private StoreArchive() {}

    /** Unpacks as much as possible, and returns a warning if the end of the archive is missing. */
    static Optional<String> unpack(Path packed, Path target) {
        if (!Files.isReadable(packed)) {
            throw StoreSource.unusable(
                    packed,
                    "a file that you may not read",
                    "one that you may: allow it with chmod +r " + ShellWords.quoted(packed));
        }
        try (InputStream plain = decompressed(packed);
                ArchiveInputStream<?> entries = entries(packed, plain)) {
            long room = Files.getFileStore(target).getUsableSpace() / 2;
            new Unpacker(Math.min(MAX_BYTES, room), MAX_FILES).unpack(entries, target);
            return Optional.empty();
        } catch (Unpacker.Refused e) {
            throw StoreSource.unusable(packed, e.getMessage() + "; nothing was imported", "only tests: " + UNPACK_IT);
        } catch (UnsupportedZipFeatureException e) {
            boolean isSecret = e.getFeature() == UnsupportedZipFeatureException.Feature.ENCRYPTION;
            throw StoreSource.unusable(
                    packed,
                    "\"" + e.getEntry().getName() + (isSecret ? "\" encrypted" : "\" compressed in an unusual way"),
                    (isSecret ? "a zip without a password: " : "a zip with the usual compression: ") + UNPACK_IT);
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of(packed + ": is cut off or damaged ("
                    + Objects.requireNonNullElse(e.getMessage(), "it ends too early")
                    + "), so tests at its end are missing: copy it again, or " + UNPACK_IT);
        }
    }

    private static InputStream decompressed(Path packed) throws IOException {
        InputStream file = new BufferedInputStream(Files.newInputStream(packed));
        String format;
        try {
            format = CompressorStreamFactory.detect(file);
        } catch (CompressorException e) {
            return file;
        }
        if (PROGRAMS.containsKey(format)) {
            file.close();
            return new BufferedInputStream(new ProgramOutput(start(packed, PROGRAMS.get(format))));
        }
        try {
            return new BufferedInputStream(new CompressorStreamFactory(true).createCompressorInputStream(format, file));
        } catch (CompressorException e) {
            file.close();
            throw StoreSource.unusable(packed, "a file compressed with " + format, "gzip, or none: " + UNPACK_IT);
        }
    }

    private static Process start(Path packed, String program) {
        try {
            return new ProcessBuilder(program, "-dcq")
                    .redirectInput(packed.toFile())
                    .start();
        } catch (IOException e) {
            throw StoreSource.unusable(
                    packed,
                    "a file compressed with " + program + ", which is not installed here",
                    "the program " + program + ": install it, or " + UNPACK_IT);
        }
    }

    /** The output of a program. If the program fails, reading the end throws an exception. */
    private static final class ProgramOutput extends FilterInputStream {
        private final Process program;

        ProgramOutput(Process program) {
            super(program.getInputStream());
            this.program = program;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int read = super.read(buffer, offset, length);
            if (read < 0 && program.onExit().join().exitValue() != 0) {
                throw new IOException(
                        new String(program.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip());
            }
            return read;
        }

        @Override
        public void close() throws IOException {
            program.destroy();
            super.close();
        }
    }

    private static ArchiveInputStream<?> entries(Path packed, InputStream plain) throws IOException {
        String format;
        try {
            format = ArchiveStreamFactory.detect(plain);
        } catch (ArchiveException e) {
            if (e.getCause() instanceof IOException damage) {
                throw damage;
            }
            throw StoreSource.unusable(packed, "no test by Maelstrom in it", EXPECTED);
        }
        return switch (format) {
            case ArchiveStreamFactory.ZIP -> new ZipArchiveInputStream(plain, "UTF-8", true, true);
            case ArchiveStreamFactory.TAR -> new TarArchiveInputStream(plain, "UTF-8");
            default ->
                throw StoreSource.unusable(packed, "an archive of the kind " + format, "a zip or tar: " + UNPACK_IT);
        };
    }
}
