package dev.glomers.runner.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The directory {@code .known} of an archive, which says what need not run again. It has a file for each key of a {@link TestRecord}, with a line
 * for each answer. It may be deleted or damaged at any time, so no error in it is ever reported.
 */
public record KnownFiles(Archive archive) {
    private static final String DIRECTORY = ".known";

    /** Enough for the versions of a node between which somebody switches. */
    private static final int MAX_ANSWERS = 12;

    /** An answer may lead to a run that is deleted later, as those of {@code watch} are, so the one before it stays. */
    private static final int MAX_ANSWERS_FOR_SAME_INPUTS = 2;

    /**
     * @param inputs all on which the answer depends
     * @param value a record as JSON
     */
    public record Answer(TestRecord inputs, String value) {
        public static Answer of(TestRecord inputs, Record value) {
            return new Answer(inputs, textOf(value));
        }

        public <T extends Record> Optional<T> as(Class<T> type) {
            return read(value, type);
        }
    }

    /** A record as JSON. This masks secrets, as the other files of the archive do. */
    public static String textOf(Record value) {
        return ArchiveJson.withSchema(value).toString();
    }

    /** The opposite of {@link #textOf}. Empty if the text is damaged. */
    public static <T extends Record> Optional<T> read(String text, Class<T> type) {
        return ArchiveJson.readLine(text, type);
    }

    /** Whether this directory is an archive in which tests have run. */
    public static boolean areIn(Path directory) {
        return Files.isDirectory(directory.resolve(DIRECTORY));
    }

    Path directory() {
        // The answers have absolute paths and checksums of secrets. Workflows upload no directory of this name.
        return archive.folder().resolve(DIRECTORY).resolve(Archive.STORE);
    }

    /** Makes the directory before any node runs, since a node may list the one in which the archive is. */
    public void create() {
        archive.create();
        Path ignored = directory().resolve(Archive.GITIGNORE);
        try {
            if (Files.notExists(ignored)) {
                Files.createDirectories(directory());
                Files.writeString(ignored, "*\n");
            }
        } catch (IOException e) {
            // The run reports an archive that cannot be written.
        }
    }

    /** The newest comes first. */
    public List<Answer> answers(String key) {
        return IfReadable.get(() -> Files.readAllLines(directory().resolve(key))).orElse(List.of()).stream()
                .flatMap(line -> ArchiveJson.readLine(line, Answer.class).stream())
                .filter(answer -> answer.inputs() != null && answer.value() != null)
                .toList();
    }

    /** If two processes add an answer at once, one may be lost. */
    public void add(String key, Answer newest) {
        List<Answer> kept = new ArrayList<>(List.of(newest));
        for (Answer earlier : answers(key)) {
            long alike = kept.stream()
                    .filter(answer -> answer.inputs().equals(earlier.inputs()))
                    .count();
            if (alike < MAX_ANSWERS_FOR_SAME_INPUTS && kept.size() < MAX_ANSWERS) {
                kept.add(earlier);
            }
        }
        try {
            AtomicFile.write(
                    directory().resolve(key),
                    String.join("", kept.stream().map(ArchiveJson::line).toList()));
        } catch (ArchiveException e) {
            // The test runs again next time.
        }
    }

    /** What {@link #keep} has got for this key. */
    public <T extends Record> Optional<T> kept(String key, Class<T> type) {
        return IfReadable.get(() -> Files.readString(directory().resolve(key))).flatMap(text -> read(text, type));
    }

    /** Keeps something that can be computed again, if tests have run in this archive. */
    public void keep(String key, Record value) {
        try {
            if (Files.isDirectory(directory())) {
                AtomicFile.write(directory().resolve(key), ArchiveJson.line(value));
            }
        } catch (ArchiveException e) {
            // It is computed again next time.
        }
    }

    /** Deletes the keys whose last answer is older than any run that is left. */
    public void removeOlderThanAllRuns() {
        Instant time = archive.runs().stream()
                .flatMap(run -> IfReadable.get(() -> RunSummary.read(run).start()).stream())
                .min(Comparator.naturalOrder())
                .orElseGet(Instant::now);
        CellDirectory.list(directory(), "*").stream()
                .filter(file -> String.valueOf(file.getFileName()).matches("[0-9a-f]{64}"))
                .filter(file -> file.toFile().lastModified() < time.toEpochMilli())
                .forEach(Removal::remove);
    }
}
