package dev.glomers.runner;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.manual.Tutorial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs the last commit into an empty Maven repository, with the commands of docs/java.md, and builds two projects
 * of other people against it.
 */
@Timeout(900)
@Tag("long")
@Tag("release")
final class InstalledLibraryIT {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern COMMANDS = Pattern.compile("```sh\n(git clone .*?)```", Pattern.DOTALL);
    private static final Pattern DEPENDENCIES = Pattern.compile("<dependencies>.*</dependencies>", Pattern.DOTALL);
    private static final String CHECKERS = """
            <dependencies>
                <dependency>
                  <groupId>dev.glomers</groupId>
                  <artifactId>checkers</artifactId>
                  <version>%s</version>
                </dependency>
              </dependencies>""";
    private static final String JUDGE = """
            import dev.glomers.checkers.UniqueIdsChecker;
            import dev.glomers.checkers.history.HistoryFile;
            import java.nio.file.Path;

            class Judge {
                public static void main(String[] files) throws Exception {
                    for (String file : files) {
                        System.out.println(new UniqueIdsChecker().check(HistoryFile.read(Path.of(file))).validity());
                    }
                }
            }
            """;

    @TempDir
    private Path folder = Path.of("");

    private PrivateMaven maven;

    @BeforeEach
    void prepareMaven() throws IOException {
        needs(Need.CLONE);
        maven = new PrivateMaven(folder);
    }

    private String run(Path where, String script) throws IOException, InterruptedException {
        PrivateMaven.Ended ended = maven.run(where, script);
        assertEquals(0, ended.exitCode(), ended.output());
        return ended.output();
    }

    private static void save(Path file, String text) {
        try {
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aNodeIsTestedAndAHistoryCheckedWithTheInstalledJars() throws IOException, InterruptedException {
        Matcher commands = COMMANDS.matcher(Files.readString(PROJECT.resolve("docs/java.md")));
        assertTrue(commands.find());
        run(
                folder,
                commands.group(1)
                        .replace("https://github.com/OWNER/glomers.git", "'file://" + PROJECT + "' glomers")
                        .replace("glomers/mvnw", "mvn"));

        Path members = folder.resolve("members");
        for (Tutorial.Step step :
                Tutorial.read("java.md#test-a-protocol-with-junit", "java").steps()) {
            if (step instanceof Tutorial.Edit edit) {
                edit.applyIn(members);
            }
        }
        String tests = run(members, "mvn test");
        assertTrue(tests.contains("Tests run: 21, Failures: 0"), tests);

        Path judge = folder.resolve("judge");
        String version = VersionTest.version();
        save(
                judge.resolve("pom.xml"),
                DEPENDENCIES
                        .matcher(Files.readString(members.resolve("pom.xml")))
                        .replaceFirst(CHECKERS.formatted(version)));
        save(judge.resolve("src/main/java/Judge.java"), JUDGE);
        run(judge, "mvn compile");
        String jar = "../repository/dev/glomers/checkers/%1$s/checkers-%1$s.jar".formatted(version);
        String histories = PROJECT + "/checkers/src/test/resources/reference/unique-ids/";
        assertEquals(
                "VALID\nINVALID\n",
                run(
                        judge,
                        "java -cp target/classes:%s Judge %2$sok/history.edn %2$sdup-across-nodes/history.edn"
                                .formatted(jar, histories)));
    }
}
