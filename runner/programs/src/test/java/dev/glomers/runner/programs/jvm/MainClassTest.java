package dev.glomers.runner.programs.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MainClassTest {
    private static final int INDEX_OF_MAJOR_VERSION = 7;
    private static final byte JAVA_25 = 69;

    @ParameterizedTest
    @CsvSource({
        "class Node { void main() {} }, true",
        "class Node { Node(int id) {} static void main() {} }, true",
        "class Node { Node(int id) {} void main() {} }, false",
        "class Node { private Node() {} void main() {} }, false",
        "abstract class Node { void main() {} }, false"
    })
    void anInstanceMainNeedsAClassThatTheLauncherCanCreate(String source, boolean isMain, @TempDir Path folder)
            throws IOException {
        Path classes = new JavaSamples(folder).compile("classes", "Node", source);
        // The tests also run with JDK 17, which cannot compile for Java 25.
        byte[] compiled = Files.readAllBytes(classes.resolve("Node.class"));
        compiled[INDEX_OF_MAJOR_VERSION] = JAVA_25;
        Files.write(classes.resolve("Node.class"), compiled);

        assertEquals(isMain, MainClass.named("Node", classes).isPresent());
    }
}
