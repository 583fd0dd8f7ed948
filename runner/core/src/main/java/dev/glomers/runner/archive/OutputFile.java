package dev.glomers.runner.archive;

import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/**
 * The kinds of files that Glomers writes where the user may have files too. An output replaces only an empty file, or an
 * earlier output of its kind, and therefore never an input. Released versions put no mark into their outputs, so a kind
 * is recognized by what all versions of it contain.
 */
public enum OutputFile {
    JUNIT("a JUnit report", "\\A<\\?xml.*<testsuites.*\\n.*\\n<properties><property name=\"question\""),
    SUMMARY("a summary", "\\A### [✓⊗✗?] .+: "),
    INDEX("an index", "^<title>Glomers: all runs</title>"),
    COMPARISON(
            "a comparison",
            "^(# |<title>).*: runs compared",
            "^base.*: .*\\nrun: ",
            "\\A(base-run,|\\[\\n\\{\"baseRun\")",
            "\\A- Maelstrom: ",
            "\\A<svg class=\"drawn\""),
    /** The user chooses the columns, so only the layout is known: JSON, a table with its count, or CSV. */
    QUERY("the result of a query", "\\A\\[\\n[{\\]]", "^[\\d,]+ rows?\\n\\z", "\\A[\\w\"][^\\s,]*,\\S");

    /** A longer file is recognized by its beginning and its end. */
    private static final int EXCERPT_BYTES = 32 * 1024;

    private final String noun;
    private final Pattern content;

    OutputFile(String noun, String... formats) {
        this.noun = noun;
        this.content = Pattern.compile(String.join("|", formats), Pattern.MULTILINE);
    }

    /** Checks, before the work begins, that the file that a flag names can take this output. */
    public void check(String flag, Path file) {
        Path directory = file.toAbsolutePath().resolveSibling("");
        String given = flag + " " + file;
        String expected = "a file in an existing directory";
        UserError.require(!Files.isDirectory(file), given, "a directory", expected);
        UserError.require(Files.isDirectory(directory), given, "no directory " + directory, expected);
        if (!mayWrite(file)) {
            throw new UserError(given + ": found a file that is not " + noun + " by Glomers, and would be overwritten"
                    + "\n    name another file, or delete this one");
        }
    }

    /** Whether writing this output to the file loses nothing of the user's. */
    public boolean mayWrite(Path file) {
        if (!Files.isRegularFile(file) || isShared(file)) {
            return true;
        }
        if (file.endsWith(Archive.TABLE) && Files.exists(file.resolveSibling(Archive.MANIFEST))) {
            return false;
        }
        // A table with one column has no layout by which to know it.
        if (this == QUERY && file.toString().endsWith(".csv")) {
            return true;
        }
        try {
            String excerpt = excerpt(file);
            return excerpt.isBlank() || content.matcher(excerpt).find();
        } catch (IOException e) {
            return false;
        }
    }

    /** Replaces a file that has been checked, or appends to one that other programs also write to. */
    public static void write(Path file, String text) {
        if (isShared(file)) {
            ArchiveException.writing(
                    file, () -> Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
        } else {
            AtomicFile.write(file, text);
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

    private static String excerpt(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String beginning = new String(in.readNBytes(EXCERPT_BYTES), StandardCharsets.UTF_8);
            in.skipNBytes(Files.size(file) - 2L * EXCERPT_BYTES);
            return beginning + new String(in.readNBytes(EXCERPT_BYTES), StandardCharsets.UTF_8);
        }
    }
}
