package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.yaml.Problems;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InitCommandTest {
    private final StringWriter output = new StringWriter();

    private int glomers(String... arguments) {
        return Main.run(List.of(arguments), new PrintWriter(output, true), new PrintWriter(output, true));
    }

    @ParameterizedTest
    @CsvSource({"--node", "--service"})
    void theReaderAcceptsWhatItWritesAndASecondCallKeepsTheFile(String kind, @TempDir Path directory)
            throws IOException {
        Path file = directory.resolve("first.yaml");
        assertEquals(0, glomers("init", file.toString(), kind, "sh -c 'echo \"a: [b]\" # c' true"), output::toString);
        String text = Files.readString(file);
        assertTrue(text.contains("[sh, -c, \"echo \\\"a: [b]\\\" # c\", \"true\"]"), text);

        assertEquals(2, glomers("init", file.toString(), kind, "sh"));
        assertEquals(text, Files.readString(file));
    }

    @Test
    void clientsOfAComposeFileUseTheServiceThatIsBuilt(@TempDir Path directory) throws IOException {
        Path compose = Files.writeString(directory.resolve("compose.yaml"), """
                services:
                  db: {build: ., ports: ["5432:5432"]}
                  adminer: {image: adminer, ports: ["8080:8080"]}
                  shop: {build: ., ports: ["80:3000"]}
                """);
        String text = new FirstExperiment(directory)
                .ofCompose(List.of(compose), Optional.empty(), new Problems("first.yaml"));
        assertTrue(
                text.contains("compose: compose.yaml\n")
                        && text.contains("shop: {serves-clients: true}")
                        && text.contains("port: 3000\n"),
                text);
    }
}
