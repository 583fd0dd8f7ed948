package dev.glomers.runner.programs.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.ShellWords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;

/** Writes the sources, classes and jars of small nodes below a directory. */
public record JavaSamples(Path directory) {
    /** The class {@code Echo}, which answers each message with its own body. */
    public static String echo() throws IOException {
        return IOUtils.resourceToString("/projects/Echo.java", StandardCharsets.UTF_8);
    }

    /** The same as a library, whose method is {@code Echo.serve}. */
    public static String library() throws IOException {
        return echo().replace("void main(", "void serve(");
    }

    public static String mainClass(String name, String body) {
        return "public class " + name + " { public static void main(String[] args) { " + body + " } }\n";
    }

    public Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Compiles a class into a directory. It can use the classes that were compiled before it. */
    public Path compile(String classes, String name, String source) throws IOException {
        Path file = write("sources/" + name + ".java", source);
        Path output = directory.resolve(classes);
        run(
                "javac",
                "--release",
                17,
                "-proc:none",
                "-implicit:none",
                "-cp",
                directory.resolve("sources"),
                "-d",
                output,
                file);
        return output;
    }

    /** @param manifest lines such as {@code Main-Class: Echo} */
    public Path jar(String name, Path classes, String... manifest) throws IOException {
        Path jar = write(name, "");
        run(
                "jar",
                "-c",
                "-f",
                jar,
                "-m",
                write("sources/manifest", String.join("\n", manifest) + "\n"),
                "-C",
                classes,
                ".");
        return jar;
    }

    private static void run(String tool, Object... arguments) {
        String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, words));
    }

    /** A Maven project whose module {@code app} needs its sibling and a library from a repository. No jar has a Main-Class. */
    public void mavenProject() throws IOException {
        String parent = "<groupId>sample</groupId><artifactId>all</artifactId><version>1</version>";
        write("pom.xml", """
                <project>
                  <modelVersion>4.0.0</modelVersion>%s<packaging>pom</packaging>
                  <modules><module>core</module><module>app</module></modules>
                  <properties>
                    <maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target>
                  </properties>
                </project>
                """.formatted(parent));
        String module = "<project><modelVersion>4.0.0</modelVersion><parent>" + parent
                + "</parent><artifactId>%s</artifactId>%s</project>";
        write("core/pom.xml", module.formatted("core", ""));
        write("app/pom.xml", module.formatted("app", """
                <dependencies>
                  <dependency><groupId>sample</groupId><artifactId>core</artifactId><version>1</version></dependency>
                  <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
                </dependencies>
                """));
        write("core/src/main/java/Echo.java", library());
        write(
                "app/src/main/java/Node.java",
                mainClass("Node", "org.jspecify.annotations.Nullable.class.getName(); Echo.serve(args);"));
    }

    /** The least that Maven says about a module, with further elements of its {@code build}. */
    public static String effectivePom(String more) {
        return "<project><build><directory>target</directory><outputDirectory>target/classes</outputDirectory>" + more
                + "</build></project>";
    }

    /** A Maven project whose wrapper only calls {@code javac}, and adds a line to {@code target/builds.log}. */
    public void projectWithFakeWrapper() throws IOException {
        write("pom.xml", effectivePom(""));
        write(".mvn/wrapper/maven-wrapper.properties", "");
        Path wrapper = write(
                "mvnw", """
                #!/bin/sh
                case $* in *effective-pom*) exec cp pom.xml .glomers/effective-pom.xml ;; esac
                mkdir -p target && echo "$*" >>target/builds.log
                %s -J-XX:TieredStopAtLevel=1 --release 17 -d target/classes src/*.java
                """.formatted(ShellWords.quoted(Path.of(System.getProperty("java.home"), "bin", "javac"))));
        assertTrue(wrapper.toFile().setExecutable(true));
        write("src/Echo.java", echo());
    }
}
