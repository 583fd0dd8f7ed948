package dev.glomers.runner;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every command that repeats a failure, pasted as it stands into a shell in the project, gives the same failure. */
@Tag("long")
final class PrintedCommandsIT {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Path NODES = PROJECT.resolve("bench/src/test/resources/nodes");
    private static final Pattern ON_A_PAGE = Pattern.compile("<pre(?: class=\"command\")?>(glomers .*?)</pre>");
    private static final Pattern LOOKS_INSIDE = Pattern.compile("glomers (logs|debug) ");
    private static final int INVALID = 1;

    private static final String ECHO = """
            question: Does it echo?
            workload: echo
            options: {node-count: 2, rate: 20, time-limit: 1}
            """;

    @TempDir
    private Path temporary = Path.of("");

    private Path start = Path.of("");
    private Path nodes = Path.of("");

    @BeforeEach
    void writeNodes() throws IOException {
        needs(Need.VIRTUAL_TIME);
        start = Files.createDirectories(temporary.toRealPath().resolve("it's my folder"));
        nodes = Files.createDirectories(start.resolve("my nodes"));
        handIn("wrong-echo.sh", nodes, "echo.sh");
    }

    private static void handIn(String node, Path folder, String name) throws IOException {
        Files.createDirectories(folder);
        Files.copy(NODES.resolve("node.sh"), folder.resolve("node.sh"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(NODES.resolve(node), folder.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
    }

    private record Ended(int exitCode, String said) {}

    private static Ended run(Path folder, Map<String, String> environment, List<String> command)
            throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().remove("GLOMERS_RESULTS");
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.waitFor(), said);
    }

    private Ended glomers(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(PROJECT.resolve("glomers").toString()));
        command.addAll(List.of(arguments));
        Ended ended = run(start, environment, command);
        assertEquals(INVALID, ended.exitCode(), ended.said());
        return ended;
    }

    private Ended paste(String command) throws IOException, InterruptedException {
        // shell: does what a reader of the page does
        return run(start, Map.of("PATH", PROJECT + ":" + System.getenv("PATH")), List.of("bash", "-c", command));
    }

    /** The files of this name, the newest last. */
    private static List<Path> find(Path folder, String name) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.endsWith(name))
                    .sorted((one, other) -> Long.compare(
                            one.toFile().lastModified(), other.toFile().lastModified()))
                    .toList();
        }
    }

    /** Pastes the commands for the bench. Those that repeat the test must give the history of the failure. */
    private void pasteAll(Path page, Path history, int count) throws IOException, InterruptedException {
        Map<Boolean, List<String>> byLooking = ON_A_PAGE
                .matcher(Files.readString(page))
                .results()
                .map(command -> command.group(1)
                        .replace("&lt;", "<")
                        .replace("&gt;", ">")
                        .replace("&#39;", "'")
                        .replace("&#34;", "\"")
                        .replace("&amp;", "&"))
                // Neither a daemon nor Maelstrom is needed for this test.
                .filter(command ->
                        !command.matches(".*(docker run |MAELSTROM_HOME|--engine (maelstrom|docker|local)).*"))
                .collect(Collectors.partitioningBy(LOOKS_INSIDE.asPredicate()));
        List<String> looking = byLooking.getOrDefault(true, List.of());
        assertEquals(2, looking.size(), looking::toString);
        for (String command : looking) {
            Ended ended = paste(command);
            assertEquals(0, ended.exitCode(), () -> command + "\n" + ended.said());
        }
        List<String> commands = byLooking.getOrDefault(false, List.of());
        assertEquals(count, commands.size(), commands::toString);
        String expected = Files.readString(history);
        for (String command : commands) {
            List<Path> before = find(start, "history.edn");
            Ended ended = paste(command);
            assertEquals(INVALID, ended.exitCode(), () -> command + "\n" + ended.said());
            List<Path> after = new ArrayList<>(find(start, "history.edn"));
            after.removeAll(before);
            assertFalse(after.isEmpty(), () -> command + "\n" + ended.said());
            assertEquals(expected, Files.readString(after.get(0)), command);
        }
    }

    @Test
    void thoseOfAFailedExperiment() throws IOException, InterruptedException {
        Path experiment = Files.createDirectories(start.resolve("sub")).resolve("echoes.yaml");
        Files.writeString(experiment, ECHO + "node: echo\nrepeats: 2\ncases: [{name: 1a}, {name: 1b}]\n");
        Ended ended = glomers(
                Map.of("GLOMERS_RESULTS", "all results"),
                "run",
                "sub/echoes.yaml",
                "--engine",
                "simulator",
                "--only",
                "*repeat=2*",
                "--seed",
                "7",
                "--node",
                "1b=my nodes/echo.sh");
        List<Path> pages = find(start.resolve("all results"), "cell.html");
        assertEquals(1, pages.size(), ended.said());
        pasteAll(pages.get(0), pages.get(0).resolveSibling("store/history.edn"), 2);
        assertEquals(2, find(start.resolve("all results"), "cell.html").size(), "the same archive has both");
    }

    @Test
    void thoseOfAFailedClass() throws IOException, InterruptedException {
        handIn("wrong-echo.sh", start.resolve("students/Zoë & Max"), "run");
        handIn("echo.sh", start.resolve("students/ann"), "run");
        Files.writeString(start.resolve("class.yaml"), ECHO + "nodes: {from: students/*/, command: ./run}\n");
        Ended ended = glomers(Map.of(), "run", "class.yaml", "--engine", "simulator");
        List<Path> histories = find(start.resolve("results"), "history.edn").stream()
                .filter(history -> !history.toString().contains("ann"))
                .toList();
        assertEquals(1, histories.size(), ended.said());
        Path run = find(start.resolve("results"), "run.json").get(0);
        try (Stream<Path> pages = Files.list(run.resolveSibling("nodes"))) {
            Path failed =
                    pages.filter(page -> !page.endsWith("ann.html")).findFirst().orElseThrow();
            pasteAll(failed, histories.get(0), 2);
        }
    }

    @Test
    void thoseOfAFailedHunt() throws IOException, InterruptedException {
        Files.writeString(start.resolve("echoes.yaml"), ECHO + "node: ./my nodes/echo.sh\n");
        Ended ended =
                glomers(Map.of(), "hunt", "echoes.yaml", "--failures", "1", "--jobs", "1", "--shrink-budget", "5s");
        Matcher next = Pattern.compile("(?m)^Next: (\\S*glomers replay results/(?:.*\\\\\n)*.*)$")
                .matcher(ended.said());
        assertTrue(next.find(), ended.said());
        // shell: does what the user does in the same terminal
        assertEquals(
                INVALID,
                run(start, Map.of(), List.of("bash", "-c", next.group(1))).exitCode());
        String report =
                Files.readString(find(start.resolve("results"), "report.md").get(0));
        List<String> commands = report.lines()
                .filter(line -> line.matches("glomers (replay|test) .*"))
                .toList();
        assertEquals(2, commands.size(), report);
        for (String command : commands) {
            Ended again = paste(command);
            assertEquals(INVALID, again.exitCode(), () -> command + "\n" + again.said());
        }
    }
}
