package dev.glomers.bench.input.compose;

import dev.glomers.bench.input.system.ComposeFiles;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.text.Secret;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Gives the simulator the services of Compose files. */
public final class ComposeReader implements ComposeFiles {
    @Override
    public ComposeSystem read(
            Yaml compose,
            Optional<Yaml> changes,
            Path directory,
            Map<String, String> shell,
            Function<Yaml.Mapping, List<String>> volumesOfImage) {
        return ComposeSystem.read(compose, changes, directory, shell, volumesOfImage);
    }

    @Override
    public List<Secret> secretsIn(Path envFile) {
        return DotEnv.secretsIn(envFile);
    }
}
