package dev.glomers.runner.init;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnusualExampleTest {
    @ParameterizedTest(name = "{index}")
    @ValueSource(strings = {"It\u00e2\u0080\u0099s here", "a\u0000\u007f\u0085\u2028\uffff"})
    void anExampleOfADescriptionIsReadBackFromTheExperiment(String example) {
        Yaml read = new YamlReader(new Problems("experiment.yaml"))
                .read(YamlText.flow(Map.of("body", example)))
                .orElseThrow();

        assertEquals(Optional.of(example), ((Yaml.Mapping) read).text("body", "a string"));
    }
}
