package dev.glomers.runner.released;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.cli.GlomersInDirectory;
import dev.glomers.runner.cli.Printed;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The stored failures of each release still reproduce, and the commands of the latest release still work. */
class ReleasedCommandsIT {
    private static final Path BENCH = Path.of("..", "bench", "bin", "bench").toAbsolutePath();
    private static final List<String> JVM_OPTIONS = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    @TempDir
    Path project;

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void everyCommandLineEndsAsItDid(Release release, @TempDir Path scratch) throws Exception {
        needs(Need.NAMESPACES, Need.PYTHON, Need.REDIS);
        release.unpackProject(project);
        List<String> breaks = new ArrayList<>();
        try (GlomersInDirectory glomers = new GlomersInDirectory(project, scratch, JVM_OPTIONS)) {
            for (String line : release.lines("commands.txt")) {
                String[] commandAndOutput = line.split(" # prints ", 2);
                List<String> words = expand(commandAndOutput[0]);
                List<String> arguments = words.subList(2, words.size());
                Printed printed = words.get(1).equals("bench") ? bench(arguments) : glomers.run(arguments);
                String output = printed.out() + printed.err();
                boolean hasOutput = commandAndOutput.length == 1 || output.contains(commandAndOutput[1]);
                if (printed.exitCode() != Integer.parseInt(words.get(0)) || !hasOutput) {
                    breaks.add(line + "\nended with " + printed.exitCode() + ", and printed:\n" + output.indent(4));
                }
            }
        }
        release.assertNoBreaks(breaks);
    }

    /** Lets a shell resolve the quotes and the patterns of file names. */
    private List<String> expand(String line) throws Exception {
        Printed words = run(List.of("sh", "-c", "printf '%s\\n' " + line));
        assertEquals(0, words.exitCode(), words::toString);
        return words.out().lines().toList();
    }

    private Printed bench(List<String> arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(BENCH.toString()));
        command.addAll(arguments);
        return run(command);
    }

    private Printed run(List<String> command) throws Exception {
        Process process = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Printed(process.waitFor(), output, "");
    }
}
