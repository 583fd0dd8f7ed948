package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Generates the table of experiments/hunts/servers/README.md from the system.json of each server. */
final class ServersPageTest {
    private static final Path SERVERS = Path.of("../experiments/hunts/servers");

    @Test
    void thePageListsEverySystemOfTheCorpus() throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (Path directory : systems()) {
            String name = directory.getFileName().toString();
            JsonNode system = new JsonMapper().readTree(directory.resolve("system.json"));
            rows.add(List.of(
                    "[%s](%s/%s.yaml)".formatted(system.required("title").asString(), name, name),
                    system.required("version").asString(),
                    system.required("language").asString()));
        }
        List<String> header = List.of("system", "version", "language");
        GeneratedSection.check(
                "../experiments/hunts/servers/README.md", "servers", GeneratedSection.table(header, rows));
    }

    @Test
    void everySystemIsTestedWithPartitionsAndKills() throws IOException {
        for (Path directory : systems()) {
            Path file = directory.resolve(directory.getFileName() + ".yaml");
            JsonNode experiment = YamlJson.parse(Files.readString(file));
            String nemesis = experiment.path("options").path("nemesis").asString("");
            Collection<String> faults =
                    experiment.has("faults") ? experiment.path("faults").propertyNames() : List.of(nemesis.split(","));
            assertTrue(faults.containsAll(List.of("partition", "kill")), file::toString);
            assertEquals(
                    List.of(),
                    Stream.of("matrix", "cases").filter(experiment::has).toList(),
                    file + " must have a single configuration");
        }
    }

    private static List<Path> systems() throws IOException {
        try (Stream<Path> directories = Files.list(SERVERS)) {
            List<Path> systems = directories
                    .filter(directory -> Files.exists(directory.resolve("system.json")))
                    .sorted()
                    .toList();
            assertFalse(systems.isEmpty());
            return systems;
        }
    }
}
