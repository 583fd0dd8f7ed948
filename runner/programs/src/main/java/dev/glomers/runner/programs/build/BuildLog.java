package dev.glomers.runner.programs.build;

import dev.glomers.bench.process.os.HostCommands;
import dev.glomers.bench.process.os.ProcessFamily;
import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.Cut;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.io.IOUtils;

/**
 * The processes of a build, and a log of their output. It can't fill the disk: it keeps only the beginning and the end.
 */
public final class BuildLog {
    /** The size of each of the two parts. */
    public static final int PART_BYTES = 1 << 20;

    private static final File NOTHING = new File("/dev/null");
    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final int SAID_LINES = 3;
    private static final int EXCERPT_LINES = 20;
    private static final int MAX_LINE = 1000;
    /** Where Maven, Gradle, javac, kotlinc and rustc begin to describe an error. It only chooses the lines to show. */
    private static final Pattern DIAGNOSTIC =
            Pattern.compile("^\\[ERROR] \\S|^\\* What went wrong|:\\d+: error|^e: |^error\\[");

    private static final int MAX_SAID = 400;

    private final Path file;
    private boolean isCreated;
    private boolean hasFailed;
    /** Where the output of the last process begins. */
    private long start;

    /** The first process creates the file. */
    public BuildLog(Path file) {
        this.file = file;
    }

    /**
     * Runs a process until it ends, or reaches the limit. Returns why it failed; empty if it didn't. It leaves no
     * processes behind.
     */
    Optional<String> run(ProcessBuilder process, String name, Duration limit, BuildOwner owner)
            throws InterruptedException, IOException {
        if (!isCreated) {
            Files.createDirectories(file.getParent());
            Files.write(file, new byte[0]);
            isCreated = true;
        }
        start = Files.size(file);
        process.redirectErrorStream(true).redirectInput(NOTHING);
        ProcessFamily family = ProcessFamily.start(HostCommands.onHost(process));
        Thread reader = new Thread(() -> read(family.root()), "build");
        reader.setDaemon(true);
        reader.start();
        BuildGuard guard = new BuildGuard(family, owner);
        boolean ended;
        try (guard) {
            guard.start();
            ended = owner.await(family.root(), limit);
        } finally {
            reader.join(GRACE.toMillis());
        }
        hasFailed = !ended || family.root().exitValue() != 0;
        if (!hasFailed) {
            return Optional.empty();
        }
        String how = ended
                ? " ended with exit code " + family.root().exitValue()
                : " was killed after " + owner.describe(limit);
        return Optional.of("\"" + name + "\"" + how);
    }

    /** The end of a sentence that quotes the last process if it failed, without a full stop. */
    String lastWords() {
        if (!hasFailed) {
            return "";
        }
        String last = excerpt(SAID_LINES).stream()
                .map(String::strip)
                .collect(Collectors.joining(" / "))
                .replaceFirst("[.\\s]+$", "");
        String said = last.length() <= MAX_SAID ? last : "..." + last.substring(last.length() - MAX_SAID);
        return last.isEmpty() ? ", without output" : ", with the output: " + said;
    }

    private void read(Process process) {
        try {
            addAll(process.getInputStream());
        } catch (IOException e) {
            // The process was killed, or the disk is full, which the first cell will report.
        }
    }

    void addAll(InputStream in) throws IOException {
        try (OutputStream out = new MaskedLines(Files.newOutputStream(file, StandardOpenOption.APPEND))) {
            IOUtils.copyLarge(in, out, 0, PART_BYTES);
            byte[] end = {};
            long skipped = 0;
            for (byte[] next = in.readNBytes(PART_BYTES); next.length > 0; next = in.readNBytes(PART_BYTES)) {
                int kept = Math.min(end.length, PART_BYTES - next.length);
                skipped += end.length - kept;
                end = ByteBuffer.allocate(kept + next.length)
                        .put(end, end.length - kept, kept)
                        .put(next)
                        .array();
            }
            String gap = skipped > 0 ? "\n[" + skipped + " bytes skipped]\n" : "";
            out.write(gap.getBytes(StandardCharsets.UTF_8));
            out.write(end);
        }
    }

    /** The output of the last process as it is, or as much of it as fits on a screen. */
    List<String> excerpt() {
        return excerpt(EXCERPT_LINES);
    }

    /** The last lines, unless a compiler's first error comes before them: build tools end with general advice. */
    private List<String> excerpt(int max) {
        List<String> lines = isCreated ? lastOutput() : List.of();
        int first = 0;
        while (first < lines.size() - max
                && !DIAGNOSTIC.matcher(lines.get(first)).find()) {
            first++;
        }
        return lines.subList(first, Math.min(lines.size(), first + max));
    }

    private List<String> lastOutput() {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(start);
            return ControlCharacters.withoutColours(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(line -> Cut.at(line.replace("\t", " "), MAX_LINE))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
