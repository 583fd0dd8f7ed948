package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.runner.experiment.ExperimentKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks the YAML blocks of the manual. The real readers must accept each whole experiment, workload and list of known
 * failures. The JSON Schema must accept these too, and each block that shows some keys of an experiment.
 */
final class YamlBlocksIT {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```yaml[^\\n]*\\n(.*?)^ *```$");
    private static final KeyTable EXPERIMENT = ExperimentKeys.all().get(0);

    @TestFactory
    List<DynamicTest> theManualShowsOnlyYamlThatGlomersAccepts(@TempDir Path directory) throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (Path page : pages()) {
            String text = Files.readString(page);
            for (Matcher block = BLOCK.matcher(text); block.find(); ) {
                String location =
                        page + ":" + (text.substring(0, block.start()).lines().count() + 1);
                String yaml = block.group(1);
                tests.add(dynamicTest(location, () -> {
                    ExampleProject project = new ExampleProject(Files.createTempDirectory(directory, "block"));
                    assertEquals(List.of(), problemsOf(yaml, project), location);
                }));
            }
        }
        assertTrue(tests.size() > 20, "The manual has more YAML blocks than " + tests.size());
        return tests;
    }

    private static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(Path.of("../README.md")));
        try (Stream<Path> files = Files.walk(Path.of("../docs"))) {
            files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(pages::add);
        }
        return pages;
    }

    private static List<String> problemsOf(String yaml, ExampleProject project)
            throws IOException, InterruptedException {
        JsonNode document = YamlJson.parse(yaml);
        List<String> problems = new ArrayList<>();
        if (document.has("question")) {
            problems.addAll(project.readExperiment(yaml));
            problems.addAll(ShippedSchema.EXPERIMENT.errorsIn(document));
        } else if (document.path("workload").has("requests")) {
            problems.addAll(project.readWorkload(yaml));
            problems.addAll(ShippedSchema.WORKLOAD.errorsIn(document));
        } else if (document.path(0).has("why")) {
            problems.addAll(project.readKnownFailures(yaml));
        } else if (document instanceof ObjectNode part && EXPERIMENT.names().containsAll(part.propertyNames())) {
            problems.addAll(ShippedSchema.EXPERIMENT.errorsIn(part.put("question", "Is this part valid?")));
        }
        return problems;
    }
}
