package dev.glomers.runner.run.imports;

import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.history.StoreFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/** The store of a test, and its path for messages, which differs if the store was unpacked from an archive. */
public record FoundStore(Path folder, Path shown) {
    /** A directory with one of these files is a store. */
    static final List<String> FILES = List.of("results.edn", "history.edn", "jepsen.log", "test.jepsen");

    private static final String STORE = "store";
    /** {@code 20240126T112202.775+0530}, or with a {@code Z}. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS[XX][X]", Locale.ROOT);

    /** A date, perhaps with a time, and perhaps with a label. */
    private static final Pattern DATED = Pattern.compile("(?<date>\\d{4}-?\\d\\d-?\\d\\d)"
            + "(?:[T_-](?<time>\\d{6})(?:\\.\\d{3})?(?<offset>Z|[+-]\\d{4})?)?(?:[ _-](?<label>.+))?");
    /** {@code 3b}, {@code 5a-kafka} or {@code challenge-4}. A number without a letter may be that of a student. */
    private static final Pattern CHALLENGE = Pattern.compile("(challenge[_-]?0?[1-6][a-e]?|0?[1-6][a-e])([_-].*)?");

    /** The time at which the test began, unless somebody renamed the directory. */
    String name() {
        return String.valueOf(shown.getFileName());
    }

    /** The name of the test, below which Jepsen stores it. Empty if the directory above may mean something else. */
    String testName() {
        boolean isInStore = start().isPresent() && above(above(shown)).endsWith(STORE);
        return isInStore || isBelowTask() ? String.valueOf(above(shown).getFileName()) : "";
    }

    /** Whether the directory above is named after a workload or a challenge, and so not after a person. */
    private boolean isBelowTask() {
        String above = String.valueOf(above(shown).getFileName()).toLowerCase(Locale.ROOT);
        return CHALLENGE.matcher(above).matches()
                || Workloads.names().stream()
                        .anyMatch(workload -> above.equals(workload) || above.startsWith(workload + "-"));
    }

    /** What the user has written after a time in the directory's name: {@code star} in {@code 20250301T120000-star}. */
    String label() {
        Matcher dated = DATED.matcher(name());
        return start().isEmpty() && dated.matches() ? Objects.requireNonNullElse(dated.group("label"), "") : "";
    }

    /** The time with which the name of a renamed directory begins. Without an offset, it counts as UTC. */
    Optional<Instant> timeInName() {
        Matcher dated = DATED.matcher(name());
        if (!dated.matches()) {
            return Optional.empty();
        }
        String time = Objects.requireNonNullElse(dated.group("time"), "000000");
        String offset = Objects.requireNonNullElse(dated.group("offset"), "Z");
        return startOf(Path.of(dated.group("date").replace("-", "") + "T" + time + ".000" + offset));
    }

    /** When the test began; empty if the directory was renamed. */
    Optional<Instant> start() {
        return startOf(shown);
    }

    /** Reads the time from the name of a directory. */
    static Optional<Instant> startOf(Path directory) {
        try {
            return Optional.of(OffsetDateTime.parse(String.valueOf(directory.getFileName()), TIME)
                    .toInstant());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** The directory where Maelstrom was started, which identifies the owner of the store. */
    Path home() {
        Path above = above(shown);
        // If the directory was renamed or moved, the directories above it may have any meaning.
        return homeOf(start().isPresent() || isBelowTask() ? above(above) : above);
    }

    /** The home of {@code store/} or of a directory in it. Any other directory is a home itself. */
    static Path homeOf(Path directory) {
        Path store = above(directory).endsWith(STORE) ? above(directory) : directory;
        return store.endsWith(STORE) ? above(store) : store;
    }

    private static Path above(Path directory) {
        return Objects.requireNonNullElse(directory.getParent(), directory);
    }

    /** The first file that is a symbolic link. Links from other people could lead anywhere. */
    Optional<String> link() {
        return FILES.stream()
                .flatMap(file -> Stream.of(file, file + StoreFile.PACKED))
                .filter(file -> Files.isSymbolicLink(folder.resolve(file)))
                .findFirst();
    }

    /** Whether both stores have the same owner and the same test. */
    boolean isCopyOf(FoundStore other) {
        if (!home().equals(other.home())) {
            return false;
        }
        try {
            for (String name : FILES) {
                Optional<Path> ours = StoreFile.find(folder.resolve(name));
                Optional<Path> theirs = StoreFile.find(other.folder.resolve(name));
                if (ours.isPresent() != theirs.isPresent()
                        || ours.isPresent() && Files.mismatch(ours.get(), theirs.orElseThrow()) >= 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The size of the unpacked file. */
    private static long size(Path file) throws IOException {
        if (!file.toString().endsWith(StoreFile.PACKED)) {
            return Files.size(file);
        }
        try (InputStream in = StoreFile.open(file)) {
            return in.transferTo(OutputStream.nullOutputStream());
        }
    }

    /** Identifies a test: the SHA-256 of the directory's name and its main files. */
    String sha256() throws IOException {
        MessageDigest digest = DigestUtils.getSha256Digest();
        digest.update((name() + "\n").getBytes(StandardCharsets.UTF_8));
        for (String name : FILES) {
            Optional<Path> file = StoreFile.find(folder.resolve(name));
            if (file.isPresent()) {
                digest.update((name + " " + size(file.get()) + "\n").getBytes(StandardCharsets.UTF_8));
                try (InputStream in = StoreFile.open(file.get())) {
                    DigestUtils.updateDigest(digest, in);
                }
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
