package dev.glomers.runner.support;

import dev.glomers.bench.process.os.DryRun;
import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.program.ProgramFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.io.IOUtils;

/**
 * Unpacks untrusted archives, from containers or from other people. Writes only files and directories inside the
 * target, and limits the number of bytes and entries. Hard links become copies. Skips symbolic links such as
 * {@code store/latest}, devices and pipes.
 */
public final class Unpacker {
    /** The directory that macOS adds to a zip. */
    public static final String OF_MACOS = "__MACOSX";

    private static final long MAX_ZIP_BYTES = 4L << 30;
    private static final int MAX_ZIP_FILES = 200_000;
    private static final int MAX_NAME_LENGTH = 1000;
    private final long maxBytes;
    private final int maxEntries;

    public Unpacker(long maxBytes, int maxEntries) {
        this.maxBytes = maxBytes;
        this.maxEntries = maxEntries;
    }

    /** The archive is too large, or contains forbidden entries. */
    public static final class Refused extends IOException {
        private static final long serialVersionUID = 1L;

        private Refused(String message) {
            super(message);
        }
    }

    /**
     * @param stream a zip or a tar that reads names as UTF-8
     * @throws Refused at the first forbidden entry; the entries before it are unpacked
     */
    public void unpack(ArchiveInputStream<?> stream, Path target) throws IOException {
        long left = maxBytes;
        int entries = 0;
        for (ArchiveEntry entry = stream.getNextEntry(); entry != null; entry = stream.getNextEntry()) {
            entries++;
            if (entries > maxEntries) {
                throw new Refused("more than " + maxEntries + " files in the store");
            }
            String name = name(entry);
            Path file = inside(name, target);
            if (entry.isDirectory() || name.endsWith("/")) {
                Files.createDirectories(file);
            } else if (entry instanceof TarArchiveEntry link && link.isLink()) {
                left -= copy(inside(withSlashes(link.getLinkName()), target), file, left);
            } else if (!(entry instanceof TarArchiveEntry tarred)
                    // In a zip stream, links can't be distinguished from files. They become small files that contain a
                    // path.
                    || !tarred.isSymbolicLink()
                            && !tarred.isCharacterDevice()
                            && !tarred.isBlockDevice()
                            && !tarred.isFIFO()) {
                left -= write(stream, file, left);
            }
        }
    }

    /** The stream puts a question mark for bytes that are not UTF-8, which would merge Möller's directory with Müller's. */
    private static String name(ArchiveEntry entry) throws Refused {
        String name = withSlashes(entry.getName());
        if (name.substring(0, name.lastIndexOf('/') + 1).contains("?")) {
            throw new Refused(
                    "\"" + name + "\" has a question mark or another encoding than UTF-8 in a directory's name");
        }
        return name;
    }

    /** Some tools of Windows separate names with backslashes. */
    private static String withSlashes(String name) {
        return name.replace('\\', '/');
    }

    /** Like unzip and GNU tar, ignores "/" and "../" at the beginning. */
    private static Path inside(String name, Path target) throws Refused {
        if (name.length() > MAX_NAME_LENGTH || name.contains("\0")) {
            throw new Refused("\"" + name + "\" in the store is not the name of a file");
        }
        Path file = target;
        for (String part : name.split("/", -1)) {
            if (part.equals("..") && !file.equals(target)) {
                throw new Refused("\"" + name + "\" in the store is not a name that stays inside it");
            }
            if (!part.isEmpty() && !part.equals(".") && !part.equals("..")) {
                file = resolve(file, part);
            }
        }
        return file;
    }

    private static Path resolve(Path directory, String part) {
        try {
            return directory.resolve(part);
        } catch (InvalidPathException e) {
            // With LC_ALL=C, the JVM supports only ASCII in names.
            return directory.resolve(URLEncoder.encode(part, StandardCharsets.UTF_8));
        }
    }

    /** Copies a file that is already unpacked, for a hard link. Skips it if the archive doesn't have the original. */
    private long copy(Path original, Path file, long left) throws IOException {
        if (original.equals(file) || !Files.isRegularFile(original)) {
            return 0;
        }
        try (InputStream from = Files.newInputStream(original)) {
            return write(from, file, left);
        }
    }

    /** Returns the size on the disk. A sparse file is larger there than in the archive. */
    private long write(InputStream from, Path file, long left) throws IOException {
        Files.createDirectories(file.getParent());
        try (OutputStream to = Files.newOutputStream(file)) {
            long written = IOUtils.copyLarge(from, to, 0, left + 1);
            if (written > left) {
                throw new Refused("the store is larger than " + maxBytes + " bytes");
            }
            return written;
        }
    }

    /**
     * Unpacks {@code students.zip}, with a directory for each student, to the directory {@code students} beside it,
     * unless that exists. Programs can be executed again, which a zip from Windows does not say. If this fails, there
     * is no directory. A dry run unpacks it into a temporary directory instead.
     */
    public static Path unpackZip(Path zip) throws IOException {
        String name = String.valueOf(zip.getFileName());
        Path directory = zip.resolveSibling(name.substring(0, name.length() - ".zip".length()));
        if (Files.isDirectory(directory)) {
            return directory;
        }
        if (DryRun.isActive()) {
            Path temporary = OwnedDirectories.untilExit(OwnedDirectories.create(OwnedDirectories.Purpose.RUN));
            return unpackZip(zip, temporary.resolve(directory.getFileName()));
        }
        return unpackZip(zip, directory);
    }

    private static Path unpackZip(Path zip, Path directory) throws IOException {
        Path scratch = OwnedDirectories.create(
                directory.toAbsolutePath().resolveSibling(""), OwnedDirectories.Purpose.UNPACKING);
        try {
            Path aside = Files.createDirectory(
                    scratch.resolve("files"),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            try (InputStream bytes = new BufferedInputStream(Files.newInputStream(zip));
                    ZipArchiveInputStream entries = new ZipArchiveInputStream(bytes, "UTF-8", true, true)) {
                new Unpacker(MAX_ZIP_BYTES, MAX_ZIP_FILES).unpack(entries, aside);
            }
            try (Stream<Path> files = Files.walk(aside)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (new ProgramFile(file).isProgram() && !file.toFile().setExecutable(true, false)) {
                        throw new IOException(file + " can't be made executable");
                    }
                }
            }
            Files.setPosixFilePermissions(
                    aside, Files.getPosixFilePermissions(zip.toAbsolutePath().getParent()));
            return Files.move(aside, directory);
        } finally {
            TemporaryDirectory.delete(scratch);
        }
    }
}
