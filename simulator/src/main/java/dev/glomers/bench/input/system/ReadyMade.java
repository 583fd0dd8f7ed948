package dev.glomers.bench.input.system;

import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.NodeHost;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.text.WordTable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A service that Glomers describes itself, in {@code ready-made.yaml}. It runs this machine's programs, or in an image.
 *
 * @param keys the keys of a service
 * @param directory has its programs, if they are not in the PATH
 */
public record ReadyMade(Yaml.Mapping keys, Optional<Path> directory) {
    private static final String FILE = "ready-made.yaml";
    private static final String ON_MACHINE = "on-machine";
    private static final String IN_IMAGE = "in-image";
    private static final String ENV = "env";
    private static final String NEEDS = "needs";
    private static final String ALSO_IN = "also-in";

    private static Yaml.Mapping all() {
        return (Yaml.Mapping) new YamlReader(new Problems(FILE))
                .read(WordTable.text(ReadyMade.class, FILE))
                .orElseThrow();
    }

    public static List<String> names() {
        return List.copyOf(all().entries().keySet());
    }

    /** Finds the service that the value of {@code use} names. Reports it if there is none, or if it is not installed. */
    static Optional<ReadyMade> read(Yaml use) {
        return keysOf(use, ON_MACHINE).flatMap(keys -> installed(use, keys));
    }

    /** Like {@link #read}, for a service that has an image, and so needs no programs of this machine. */
    static Optional<ReadyMade> readForImage(Yaml use) {
        return keysOf(use, IN_IMAGE).map(keys -> new ReadyMade(keys, Optional.empty()));
    }

    /** The common keys of a service, with those of one variant over them. */
    private static Optional<Yaml.Mapping> keysOf(Yaml use, String variant) {
        String expected = "one of " + String.join(", ", names());
        Optional<String> name = use.asText(expected);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        if (!(all().get(name.get()).orElse(null) instanceof Yaml.Mapping common)) {
            return use.refuse(expected, Nearest.hint(name.get(), names()));
        }
        Yaml.Mapping special = mapAt(common, variant);
        Yaml.Entry variables =
                new Yaml.Entry(common.position(), mapAt(special, ENV).over(mapAt(common, ENV)));
        return Optional.of(new Yaml.Mapping(common.position(), Map.of(ENV, variables))
                .over(special)
                .over(common.without(ON_MACHINE).without(IN_IMAGE)));
    }

    private static Yaml.Mapping mapAt(Yaml.Mapping map, String key) {
        return new Yaml.Mapping(map.position(), map.entries(key, "a map"));
    }

    private static Optional<ReadyMade> installed(Yaml use, Yaml.Mapping keys) {
        if (NodeHost.here().needsContainer()) {
            return use.refuse(
                    "a ready-made service without an image",
                    "an image, since tests cannot run the programs of macOS",
                    "add the key image with its official image");
        }
        Yaml.Mapping needs = mapAt(keys, NEEDS);
        List<String> programs = texts(needs, "programs");
        Optional<Path> directory = texts(keys, ALSO_IN).stream()
                .flatMap(pattern -> matches(pattern).stream())
                .filter(candidate -> programs.stream().allMatch(each -> Files.isExecutable(candidate.resolve(each))))
                .reduce((earlier, later) -> later);
        boolean isInPath =
                programs.stream().allMatch(each -> SearchPath.ours().find(each).isPresent());
        if (!isInPath && directory.isEmpty()) {
            String install = needs.text("package", "")
                    .map(debian -> "install it, on Debian with apt-get install " + debian)
                    .or(() -> needs.text("install", ""))
                    .orElseThrow();
            return use.refuse(
                    use.asText("").orElseThrow() + ", which is not installed",
                    String.join(" and ", programs) + " in the PATH",
                    install + "; or add the key image with its official image");
        }
        return Optional.of(new ReadyMade(keys.without(NEEDS).without(ALSO_IN), directory.filter(any -> !isInPath)));
    }

    private static List<String> texts(Yaml.Mapping map, String key) {
        return map.get(key).stream()
                .flatMap(list -> list.asList("").stream())
                .map(item -> item.asText("").orElseThrow())
                .toList();
    }

    /** The directories that match a pattern whose last but one name may have a star, the highest version last. */
    private static List<Path> matches(String pattern) {
        Path whole = Path.of(pattern);
        Path versioned = whole.resolveSibling("");
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> versions =
                Files.newDirectoryStream(versioned.resolveSibling(""), String.valueOf(versioned.getFileName()))) {
            versions.forEach(version -> found.add(version.resolve(whole.getFileName())));
        } catch (IOException e) {
            return List.of();
        }
        found.sort(Comparator.comparing((Path path) -> path.toString().length()).thenComparing(Path::toString));
        return found;
    }
}
