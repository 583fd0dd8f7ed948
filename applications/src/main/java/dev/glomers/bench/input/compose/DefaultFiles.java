package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.history.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the files that {@code docker compose} takes without the option {@code -f}. */
public final class DefaultFiles {
    private static final List<String> MAIN =
            List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");
    private static final List<String> OVERRIDE = List.of(
            "compose.override.yml",
            "compose.override.yaml",
            "docker-compose.override.yml",
            "docker-compose.override.yaml");

    private DefaultFiles() {}

    /** Empty if the directory has none. */
    public static List<Path> in(Path directory) {
        List<Path> named = namedInDotEnv(directory);
        if (!named.isEmpty()) {
            return named;
        }
        return first(MAIN, directory)
                .map(main -> Stream.concat(Stream.of(main), first(OVERRIDE, directory).stream())
                        .toList())
                .orElse(List.of());
    }

    private static Optional<Path> first(List<String> names, Path directory) {
        return names.stream()
                .map(directory::resolve)
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** The mistakes of the file are reported later, when the project is read. */
    private static List<Path> namedInDotEnv(Path directory) {
        try {
            String text = TextFile.read(directory.resolve(".env"), YamlReader.MAX_CHARACTERS);
            Variables none = new Variables(List.of(), Map.of(), new Notices(), new Expansion());
            Yaml.Scalar files =
                    EnvFile.parse(text, new Problems(".env"), none, false).get("COMPOSE_FILE");
            return Stream.of(files == null ? new String[0] : files.text().split(":", -1))
                    .filter(name -> !name.isEmpty())
                    .map(directory::resolve)
                    .toList();
        } catch (IOException | InvalidPathException | Expansion.LimitExceeded e) {
            return List.of();
        }
    }
}
