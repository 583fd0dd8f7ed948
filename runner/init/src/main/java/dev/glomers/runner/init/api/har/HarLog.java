package dev.glomers.runner.init.api.har;

import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.init.api.Documents;
import dev.glomers.runner.init.api.Values;
import dev.glomers.runner.support.Unpacker;
import dev.glomers.runner.support.UserError;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import tools.jackson.databind.JsonNode;

/**
 * The entries of one file, which is a HAR file, has one entry in each line, or is a part of a Playwright trace.
 *
 * @param name for messages
 * @param directory has the bodies that Playwright keeps in files of their own
 */
record HarLog(String name, List<JsonNode> entries, Path directory) {
    static final int MAX_MEBIBYTES = 128;

    private static final int MAX_ENTRIES = 20_000;
    private static final int MAX_ZIPPED_MEBIBYTES = 1024;
    private static final int MAX_ZIPPED_FILES = 50_000;
    /** Playwright makes a directory for each test. */
    private static final int MAX_DEPTH = 3;

    /**
     * The logs of a file, a zip or a directory, the oldest first.
     *
     * @param scratch gets the files of zips
     */
    static List<HarLog> in(Path recording, TemporaryDirectory scratch) throws IOException {
        List<HarLog> logs = new ArrayList<>();
        for (Path file : Files.isDirectory(recording) ? files(recording, "har|zip") : List.of(recording)) {
            for (Path part : isZip(file) ? files(unpacked(file, scratch), "har|network") : List.of(file)) {
                logs.add(read(Documents.name(file), part));
                int count = logs.stream().mapToInt(log -> log.entries.size()).sum();
                UserError.require(
                        count <= MAX_ENTRIES,
                        Documents.name(recording),
                        Plural.of(count, "request"),
                        "at most " + UnitFormat.count(MAX_ENTRIES) + "; record fewer tests");
            }
        }
        UserError.require(
                !logs.isEmpty(),
                Documents.name(recording),
                "no recording in it",
                "a file *.har, or a trace of Playwright");
        logs.removeIf(log -> log.entries.isEmpty());
        logs.sort(Comparator.comparing(log -> Values.text(log.entries.get(0).path("startedDateTime"))));
        return logs;
    }

    private static List<Path> files(Path directory, String extensions) throws IOException {
        try (Stream<Path> files = Files.walk(directory, MAX_DEPTH)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> String.valueOf(file.getFileName()).matches("[^.].*\\.(" + extensions + ")"))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static boolean isZip(Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            return bytes.read() == 'P' && bytes.read() == 'K';
        }
    }

    private static Path unpacked(Path zip, TemporaryDirectory scratch) throws IOException {
        Path directory = Files.createTempDirectory(scratch.path(), "zip");
        try (InputStream bytes = new BufferedInputStream(Files.newInputStream(zip));
                ZipArchiveInputStream entries = new ZipArchiveInputStream(bytes, "UTF-8", true, true)) {
            new Unpacker((long) MAX_ZIPPED_MEBIBYTES << 20, MAX_ZIPPED_FILES).unpack(entries, directory);
        } catch (Unpacker.Refused e) {
            throw UserError.badValue(
                    Documents.name(zip),
                    "a zip beyond the limits",
                    "at most " + MAX_ZIPPED_MEBIBYTES + " MiB in " + Plural.of(MAX_ZIPPED_FILES, "file")
                            + ", with names that stay inside it");
        }
        return directory;
    }

    private static HarLog read(String name, Path file) {
        String text = Documents.text(file, MAX_MEBIBYTES);
        List<JsonNode> entries = new ArrayList<>();
        for (JsonNode value : Documents.jsonSequence(name, text)) {
            if (value.has("request") || value.has("snapshot")) {
                entries.add(value.has("request") ? value : value.get("snapshot"));
            } else {
                UserError.require(
                        value.at("/log/entries").isArray(),
                        name,
                        "no list log.entries",
                        "a HAR file, as a browser or Playwright writes it");
                value.at("/log/entries").forEach(entries::add);
            }
        }
        return new HarLog(name, entries, file.toAbsolutePath().resolveSibling(""));
    }

    /** The beginning of a body that is in a file of its own, as UTF-8. Empty if the content names no such file. */
    Optional<String> attachment(JsonNode content, int maxBytes) {
        if (!content.has("_file") && !content.has("_sha1")) {
            return Optional.empty();
        }
        String relative = content.has("_file")
                ? Values.text(content.get("_file"))
                : "resources/" + Values.text(content.get("_sha1"));
        String found = "a body in " + Documents.quoted(relative);
        try {
            Path file = directory.resolve(relative).toRealPath();
            UserError.require(
                    file.startsWith(directory.toRealPath()) && Files.isRegularFile(file),
                    name,
                    found,
                    "a file in the recording's directory");
            try (InputStream bytes = Files.newInputStream(file)) {
                return Optional.of(new String(bytes.readNBytes(maxBytes), StandardCharsets.UTF_8));
            }
        } catch (IOException | InvalidPathException e) {
            throw UserError.badValue(
                    name,
                    found + ", which cannot be read",
                    "that file beside the recording, where Playwright has saved it");
        }
    }
}
