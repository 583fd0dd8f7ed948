package dev.glomers.runner.programs.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.programs.files.UnusableNodeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JavaCommandTest {
    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -jar -Xmx64m a.jar -cp b              | -jar -Xmx64m DIR/a.jar -cp b
            -cp classes:lib/*:/c.jar a.Main -p 80 | -cp DIR/classes:DIR/lib/*:/c.jar a.Main -p 80
            --class-path=a: Main my.conf no.conf  | --class-path=DIR/a:DIR Main DIR/my.conf no.conf
            --add-opens a/b=c -p mods -m a/b.Main | --add-opens a/b=c -p DIR/mods -m a/b.Main
            -javaagent:a.jar=x -Dc=my.conf -jar b | -javaagent:DIR/a.jar=x -Dc=DIR/my.conf -jar DIR/b
            @options Main @options                | -cp DIR/classes Main @options
            """)
    void onlyPathsBecomeAbsolute(String given, String expected) throws IOException {
        Files.writeString(folder.resolve("my.conf"), "");
        Files.writeString(folder.resolve("options"), "# It's a comment.\n-cp \"classes\"\n");

        JavaCommand command = new JavaCommand(List.of(given.split(" ", -1))).absolute(folder);

        assertEquals(expected.replace("DIR", folder.toString()), String.join(" ", command.arguments()));
    }

    @Test
    void aCommandReadsWhatTheManifestOfItsJarNames() throws IOException {
        JavaSamples samples = new JavaSamples(folder);
        Path classes = samples.compile("classes", "Echo", JavaSamples.echo());
        Path library = samples.jar("my libs/a.jar", classes);
        Path jar = samples.jar("node.jar", classes, "Main-Class: Echo", "Class-Path: my%20libs/a.jar missing.jar");
        JavaCommand command = new JavaCommand(List.of("-jar", "node.jar"));

        assertEquals(List.of(jar, library), command.files(folder));
        assertEquals(Optional.of(new MainClass("Echo", 17, false)), command.mainClass(folder));
    }

    @Test
    void aJarNeedsExactlyOneClassToStart() throws Exception {
        JavaSamples samples = new JavaSamples(folder);
        Path classes = samples.compile("classes", "Not", "class Not { void main(String[] words) {} }");
        assertRefused(samples.jar("none.jar", classes), "no class has a main method");
        samples.compile(
                "classes", "One", JavaSamples.mainClass("One", "long wide = 1L << 40; Runnable handle = () -> {};"));
        Path one = samples.jar("one.jar", classes);
        assertEquals(
                List.of("-cp", one.toString(), "One"), new Jar(one).command().arguments());
        samples.compile("classes", "Two", JavaSamples.mainClass("Two", ""));
        assertRefused(samples.jar("two.jar", classes), "as in One, Two");
        assertRefused(samples.write("text.jar", "no zip"), "can't be read");
        assertRefused(folder.resolve("missing.jar"), "no file");
    }

    private static void assertRefused(Path jar, String found) {
        String said =
                assertThrows(UnusableNodeException.class, new Jar(jar)::command).found();
        assertTrue(said.contains(found), said);
    }
}
