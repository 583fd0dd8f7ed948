package dev.glomers.bench.input.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.process.image.Image;
import dev.glomers.bench.process.image.ImageConfig;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ImageKeysTest {
    private static final ImageKeys IMAGE = new ImageKeys(
            new Image("app", "sha256:" + "0".repeat(64), Optional.empty()),
            new ImageConfig(
                    List.of("E"), List.of("C"), new TreeMap<>(), "/", "", List.of(), List.of(), Duration.ZERO, ""),
            Path.of("/"));

    /** The expected words are those of the containers that Docker Compose 5.5 creates. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                               | [E, C]
            {command: []}                    | [E, C]
            {command: [""]}                  | [E, ]
            {command: [y]}                   | [E, y]
            {entrypoint: []}                 | [C]
            {entrypoint: [], command: []}    | [C]
            {entrypoint: [], command: [y]}   | [y]
            {entrypoint: [""]}               | []
            {entrypoint: [""], command: [y]} | [y]
            {entrypoint: [x]}                | [x]
            {entrypoint: [x], command: [y]}  | [x, y]
            """)
    void entrypointAndCommandReplaceThoseOfTheImageAsInDocker(String service, String expected) {
        Yaml keys = new YamlReader(new Problems("test.yaml")).read(service).orElseThrow();

        assertEquals(expected, IMAGE.command((Yaml.Mapping) keys).toString());
    }
}
