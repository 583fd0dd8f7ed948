package dev.glomers.bench.process.binary;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.os.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the functions and source lines of addresses, with {@code addr2line} from GNU Binutils. */
public record Addr2Line(String program) {
    public static final Addr2Line INSTALLED = new Addr2Line("addr2line");

    private static final int MAX_SECONDS = 10;
    private static final Pattern FILE_AND_LINE = Pattern.compile("(?<file>.+):(?<line>[1-9]\\d{0,8})\\b.*");

    /**
     * Without debug information, the file is empty, the line is 0, and the function is the nearest exported symbol,
     * which is often another function.
     */
    public record Source(String function, String file, int line) {}

    /** The program could not be started. */
    public static final class MissingException extends IOException {
        private static final long serialVersionUID = 1;

        private MissingException(IOException cause) {
            super(cause);
        }
    }

    /** Returns the functions that contain each address, the innermost first. There are several if some were inlined. */
    public Map<Long, List<Source>> lookUp(Path file, List<Long> addresses) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(program, "--addresses", "--functions", "--inlines", "--demangle", "--exe=" + file));
        addresses.forEach(address -> command.add("0x" + Long.toHexString(address)));
        List<String> lines = outputOf(command);
        Map<Long, List<Source>> sources = new LinkedHashMap<>();
        int index = -1;
        for (int i = 0; i + 1 < lines.size(); i++) {
            if (lines.get(i).startsWith("0x")) {
                index++;
            } else if (index >= 0 && index < addresses.size()) {
                String function = lines.get(i);
                Source source = parse(function, lines.get(++i));
                if (!function.equals("??")) {
                    sources.computeIfAbsent(addresses.get(index), first -> new ArrayList<>())
                            .add(source);
                }
            }
        }
        return sources;
    }

    private static Source parse(String function, String place) {
        Matcher known = FILE_AND_LINE.matcher(place);
        return known.matches()
                ? new Source(function, known.group("file"), Integer.parseInt(known.group("line")))
                : new Source(function, "", 0);
    }

    private static List<String> outputOf(List<String> command) throws IOException {
        try (TemporaryDirectory temporary = new TemporaryDirectory()) {
            Path output = temporary.privateFile("addr2line");
            Process process = start(command, output);
            try {
                if (!process.waitFor(MAX_SECONDS, TimeUnit.SECONDS)) {
                    throw new IOException("addr2line took more than " + MAX_SECONDS + " s");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("addr2line was interrupted", e);
            } finally {
                process.destroyForcibly();
            }
            return new String(Files.readAllBytes(output), UTF_8).lines().toList();
        }
    }

    private static Process start(List<String> command, Path output) throws MissingException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        // Otherwise, addr2line may download debug information.
        builder.environment().remove("DEBUGINFOD_URLS");
        try {
            return builder.start();
        } catch (IOException e) {
            throw new MissingException(e);
        }
    }
}
