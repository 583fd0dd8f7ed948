package dev.glomers.runner.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.junit.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Programs that users wrote by the manual of the latest release still work: as they were compiled then, and compiled anew.
 */
class ReleasedProgramsIT {
    /** Further seeds would call the same methods. */
    private static final int MAX_SEEDS = 2;

    private static final Path HISTORY =
            Path.of("..", "checkers", "src", "test", "resources", "reference", "broadcast", "ok", "history.edn");

    @TempDir
    Path project;

    @ParameterizedTest
    @MethodSource(Release.LATEST)
    void classFilesRun(Release release) throws Exception {
        release.unpackProject(project);
        run(project.resolve("classes"));
    }

    @ParameterizedTest
    @MethodSource(Release.LATEST)
    void sourcesCompileAndRun(Release release, @TempDir Path compiled) throws Exception {
        release.unpackProject(project);
        List<String> arguments = Stream.concat(
                        Stream.of("-nowarn", "-proc:none", "-d", compiled.toString()),
                        sources().stream().map(Path::toString))
                .toList();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments.toArray(String[]::new));
        assertEquals(0, exitCode, errors.toString(StandardCharsets.UTF_8));
        run(compiled);
    }

    private List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.list(project.resolve("my"))) {
            return files.sorted().toList();
        }
    }

    private void run(Path classes) throws Exception {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, ReleasedProgramsIT.class.getClassLoader())) {
            assertEquals("VALID", printed(loader.loadClass("my.Judge"), HISTORY.toString()));
            assertEquals("Illegal", printed(loader.loadClass("my.Order")));
            int tests = 0;
            for (Path source : sources()) {
                String name = source.getFileName().toString().replace(".java", "");
                if (name.endsWith("Test")) {
                    tests += test(loader.loadClass("my." + name));
                }
            }
            assertTrue(tests >= MAX_SEEDS, tests + " tests ran");
        }
    }

    private static String printed(Class<?> program, String... arguments) throws Exception {
        PrintStream console = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            program.getMethod("main", String[].class).invoke(null, (Object) arguments);
        } finally {
            System.setOut(console);
        }
        return output.toString(StandardCharsets.UTF_8).strip();
    }

    /** Runs the methods of a test class as JUnit does, and returns how many tests these are. */
    private static int test(Class<?> tests) throws Exception {
        int count = 0;
        for (Method method : tests.getDeclaredMethods()) {
            method.setAccessible(true);
            Seeds seeds = method.getAnnotation(Seeds.class);
            int runs =
                    seeds != null ? Math.min(seeds.value(), MAX_SEEDS) : method.isAnnotationPresent(Test.class) ? 1 : 0;
            for (long seed = 1; seed <= runs; seed++) {
                var constructor = tests.getDeclaredConstructor();
                constructor.setAccessible(true);
                method.invoke(constructor.newInstance(), seeds == null ? new Object[0] : new Object[] {seed});
            }
            count += runs;
        }
        return count;
    }
}
