package dev.glomers.bench.input.system;

import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlValues;
import dev.glomers.checkers.text.Secret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files of variables that services may load by themselves, as the dotenv libraries do. */
final class OwnEnvFiles {
    private static final Pattern NAME = Pattern.compile("\\.env.*|.*\\.env|\\.flaskenv");

    /** Such a file is committed, and has ordinary words in place of the values. */
    private static final Pattern TEMPLATE = Pattern.compile(".*\\b(example|sample|template|dist)\\b.*");

    private static final List<String> KEYS_WITH_PATHS = List.of("cwd", "command", "build", "volumes");

    private OwnEnvFiles() {}

    /** The values in the experiment's directory, in the directories that the services name, and in those in between. */
    static List<Secret> secretsOf(Yaml services, Path directory) {
        Set<Path> directories = new TreeSet<>(List.of(directory));
        Map<List<String>, Yaml.Scalar> values = YamlValues.values(services);
        values.forEach((path, value) -> {
            if (path.size() > 1 && KEYS_WITH_PATHS.contains(path.get(1))) {
                Path base = Optional.ofNullable(values.get(List.of(path.get(0), "cwd")))
                        .filter(any -> path.get(1).equals("command"))
                        .flatMap(cwd -> existing(directory, cwd.text()))
                        .orElse(directory);
                Stream.concat(Stream.of(value.text()), Stream.of(value.text().split("[\\s:=;]+", -1)))
                        .flatMap(word -> existing(base, word).stream())
                        .forEach(named -> directories.addAll(withParents(named, directory)));
            }
        });
        return directories.stream()
                .flatMap(each -> filesIn(each).stream())
                .flatMap(file -> ComposeFiles.installed().secretsIn(file).stream())
                .toList();
    }

    private static Optional<Path> existing(Path base, String word) {
        try {
            return Optional.of(base.resolve(word).normalize()).filter(Files::exists);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private static List<Path> withParents(Path named, Path top) {
        Path first = Files.isDirectory(named) ? named : named.resolveSibling("");
        return Stream.iterate(
                        first, each -> each != null && (each.equals(first) || each.startsWith(top)), Path::getParent)
                .toList();
    }

    private static List<Path> filesIn(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> isEnvFile(String.valueOf(file.getFileName())))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            // The service cannot search this directory either.
            return List.of();
        }
    }

    private static boolean isEnvFile(String name) {
        return NAME.matcher(name).matches() && !TEMPLATE.matcher(name).matches();
    }
}
