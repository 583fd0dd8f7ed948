package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.bench.support.yaml.YamlValues;
import dev.glomers.checkers.text.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EnvironmentValuesTest {
    private final Problems problems = new Problems("workload.yaml");

    @TempDir
    private Path directory;

    @AfterEach
    void forget() {
        Secrets.clear();
    }

    private List<String> filled(String workload) {
        Yaml.Mapping map =
                (Yaml.Mapping) new YamlReader(problems).read(workload).orElseThrow();
        Yaml result = new EnvironmentValues(Map.of("A", "made$up&1"), directory.resolve(".env")).fillIn(map);
        return YamlValues.values(result).values().stream()
                .map(Yaml.Scalar::text)
                .toList();
    }

    @Test
    void theEnvironmentOverridesTheFileAndEachPlaceGetsItsEscapes() throws IOException {
        Files.writeString(directory.resolve(".env"), "A=old\nB=filed\n");

        assertEquals(
                List.of("GET /in?a=made%24up%261", "made$$up&1", "$$env.A", "Bearer filed", "made$up&1"), filled("""
            login: [{http: "GET /in?a=$env.A", send: [$env.A, $$env.A]}]
            headers: {Authorization: "Bearer ${env.B}"}
            databases: {db: {password: $env.A}}
            """));
        assertEquals("[secret:A]", Secrets.maskOutput("made$up&1"));
    }

    @Test
    void aMissingVariableIsRefused() {
        assertEquals(1, filled("login: {send: $env.B}").size());
        assertTrue(problems.inOrder().get(0).toString().contains("export B"));
    }

    @Test
    void aCaptureWithTheSameNameKeepsItsMeaning() {
        assertEquals(List.of("$reply", "$env.A"), filled("{setup: {capture: {env: $reply}}, headers: {A: $env.A}}"));
    }
}
