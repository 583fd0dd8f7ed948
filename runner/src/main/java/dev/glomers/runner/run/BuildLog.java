package dev.glomers.runner.run;

import dev.glomers.bench.process.os.HostCommands;
import dev.glomers.bench.process.os.ProcessFamily;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.commons.io.IOUtils;

/**
 * The processes of a build, and a log of their output. It can't fill the disk: it keeps only the beginning and the end.
 */
final class BuildLog {
    /** The size of each of the two parts. */
    static final int PART_BYTES = 1 << 20;

    private static final File NOTHING = new File("/dev/null");
    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final int LAST_BYTES = 4096;
    private static final int LAST_LINES = 3;
    private static final int MAX_SAID = 400;

    private final Path file;

    BuildLog(Path file) throws IOException {
        this.file = file;
        Files.createDirectories(file.getParent());
        Files.write(file, new byte[0]);
    }

    /**
     * Runs a process until it ends, or reaches the limit. Returns why it failed; empty if it didn't. It leaves no
     * processes behind.
     */
    Optional<String> run(ProcessBuilder process, String name, Duration limit, StopSwitch stopSwitch)
            throws InterruptedException, IOException {
        process.redirectErrorStream(true).redirectInput(NOTHING);
        ProcessFamily family = ProcessFamily.start(HostCommands.onHost(process));
        Thread reader = new Thread(() -> read(family.root()), "build");
        reader.setDaemon(true);
        reader.start();
        boolean ended;
        try {
            ended = stopSwitch.get(() -> family.root().waitFor(limit.toMillis(), TimeUnit.MILLISECONDS));
        } finally {
            // A successful build may leave processes, too, and they would disturb the cells.
            family.end();
            reader.join(GRACE.toMillis());
        }
        if (ended && family.root().exitValue() == 0) {
            return Optional.empty();
        }
        String how = ended
                ? " ended with exit code " + family.root().exitValue()
                : " was killed after " + Timing.show(limit) + " (build-timeout: sets the limit)";
        // The caller adds a full stop.
        String last = String.join(" / ", lastLines(LAST_LINES)).replaceFirst("[.\\s]+$", "");
        String said = last.length() <= MAX_SAID ? last : "..." + last.substring(last.length() - MAX_SAID);
        return Optional.of(
                "\"" + name + "\"" + how + (last.isEmpty() ? ", without output" : ", with the output: " + said));
    }

    private void read(Process process) {
        try {
            addAll(process.getInputStream());
        } catch (IOException e) {
            // The process was killed, or the disk is full, which the first cell will report.
        }
    }

    void addAll(InputStream in) throws IOException {
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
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

    List<String> lastLines(int max) {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(Math.max(0, in.length() - LAST_BYTES));
            byte[] last = new byte[(int) Math.min(in.length(), LAST_BYTES)];
            in.readFully(last);
            List<String> lines = new String(last, StandardCharsets.UTF_8)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .toList();
            return lines.subList(Math.max(0, lines.size() - max), lines.size());
        } catch (IOException e) {
            return List.of();
        }
    }
}
