package dev.glomers.runner.archive;

import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The kinds of files that Glomers writes where the user may have files too. An output replaces only an empty file, or an
 * earlier output that nobody has edited. {@link WrittenOutputs} knows those of this user. An output from another machine or
 * an earlier version is recognized by how it begins, if its kind has such a beginning.
 */
public enum OutputFile {
    JUNIT("a JUnit report", "<\\?xml.*<testsuites.*\\n.*\\n<properties><property name=\"question\""),
    SUMMARY("a summary", "### [✓⊗✗?] .+: "),
    INDEX("an index", "<!DOCTYPE html>(?s:.*)\\n<title>Glomers: all runs</title>"),
    COMPARISON(
            "a comparison",
            "# .*: runs compared",
            "<!DOCTYPE html>(?s:.*)\\n<title>.*: runs compared",
            "base-run,run,",
            "\\[\\n\\{\"baseRun\"",
            "<svg class=\"drawn\""),
    /** The user chooses the columns, so a result looks like any other table. */
    QUERY("the result of a query");

    private static final int HEAD_BYTES = 32 * 1024;

    private final String noun;
    private final List<String> beginnings;

    OutputFile(String noun, String... beginnings) {
        this.noun = noun;
        this.beginnings = List.of(beginnings);
    }

    /** Checks, before the work begins, that the file that a flag names can take this output. */
    public void check(String flag, Path file) {
        Path directory = file.toAbsolutePath().resolveSibling("");
        String given = flag + " " + file;
        String expected = "a file in an existing directory";
        UserError.require(!Files.isDirectory(file), given, "a directory", expected);
        UserError.require(Files.isDirectory(directory), given, "no directory " + directory, expected);
        if (!mayWrite(file)) {
            throw new UserError(given + ": found a file that is not " + noun + " by Glomers, or has been edited, and"
                    + " would be overwritten\n    name another file, or delete this one");
        }
    }

    /** Whether writing this output to the file loses nothing of the user's. */
    public boolean mayWrite(Path file) {
        if (!Files.isRegularFile(file) || isShared(file)) {
            return true;
        }
        Optional<String> head = IfReadable.get(() -> head(file));
        if (head.isEmpty()) {
            return false;
        }
        if (head.get().isBlank() && file.toFile().length() <= HEAD_BYTES) {
            return true;
        }
        boolean isRecognized = beginnings.stream()
                .anyMatch(beginning ->
                        Pattern.compile(beginning).matcher(head.get()).lookingAt());
        // People do not edit a JUnit report, but the tools of a CI server do.
        return this == JUNIT ? isRecognized : WrittenOutputs.isUnchanged(file).orElse(isRecognized);
    }

    /** Replaces a file that has been checked, or appends to one that other programs also write to. */
    public static void write(Path file, String text) {
        if (isShared(file)) {
            ArchiveException.writing(
                    file, () -> Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
        } else {
            AtomicFile.write(file, text);
            remember(file);
        }
    }

    /** Lets a later command replace what has just been written to this file. */
    public static void remember(Path file) {
        if (Files.isRegularFile(file) && !isShared(file)) {
            WrittenOutputs.add(file);
        }
    }

    /** Whether the file is GitHub's summary of a step, or an open descriptor, which may lead to a log. */
    public static boolean isShared(Path file) {
        Path whole = file.toAbsolutePath().normalize();
        String stepSummary = System.getenv("GITHUB_STEP_SUMMARY");
        return whole.toString().matches("/dev/(stdout|stderr|fd/\\d+)|/proc/\\w+/fd/\\d+")
                || stepSummary != null
                        && whole.equals(Path.of(stepSummary).toAbsolutePath().normalize());
    }

    private static String head(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8);
        }
    }
}
