package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the checker of docs/workload-file.md. */
final class CheckerGuideIT {
    private static final Path MANUAL = Path.of("../docs/workload-file.md");

    @TempDir
    private Path folder = Path.of("");

    /** Does what the page says, with the class path of this test instead of the jar. */
    @Test
    void theCheckInJavaCompilesAndItsOwnSentenceComesFirst() throws IOException {
        Matcher example =
                Pattern.compile("(?s)```sh\n(javac .*?)\n(jar .*?)\n```").matcher(Files.readString(MANUAL));
        assertTrue(example.find());
        Files.copy(MANUAL.resolveSibling("examples/checkers/SoldOnce.java"), folder.resolve("SoldOnce.java"));
        run(example.group(1).replace("~/.local/lib/glomers/lib/glomers.jar", System.getProperty("java.class.path")));
        run(example.group(2));
        Files.writeString(folder.resolve("tickets.yaml"), """
                workload:
                  requests:
                    buy: {send: {type: generate}, reply: {id: any}, result: 7}
                  check: sold.jar:SoldOnce
                """);

        ByteArrayOutputStream console = new ByteArrayOutputStream();
        int exitCode = Bench.run(
                List.of("test", "-w", "tickets.yaml", "--program", "unique-ids", "--time-limit", "2"),
                folder,
                new PrintStream(console, true, StandardCharsets.UTF_8));

        String said = console.toString(StandardCharsets.UTF_8);
        assertEquals(1, exitCode, said);
        assertTrue(said.lines().skip(1).findFirst().orElse("").equals("Ticket 7 was sold twice."), said);
        assertTrue(said.contains("sold twice. See spacetime.html"), said);
        // The store's copy of the workload finds the jar, too.
        Path stored = folder.resolve("store/latest/tickets.yaml");
        assertTrue(
                WorkloadLoader.find(stored.toString(), Path.of("")).definition().isPresent());
    }

    /** Runs a tool of the JDK in the folder. */
    private void run(String command) {
        List<String> words = new ArrayList<>();
        for (String word : command.split(" ", -1)) {
            boolean isFile = word.matches("classes|.*[.]jar|.*[.]java") && !word.contains(":");
            words.add(isFile ? folder.resolve(word).toString() : word);
        }
        ToolProvider tool = ToolProvider.findFirst(words.get(0)).orElseThrow();
        assertEquals(
                0,
                tool.run(System.out, System.err, words.subList(1, words.size()).toArray(String[]::new)),
                command);
    }
}
