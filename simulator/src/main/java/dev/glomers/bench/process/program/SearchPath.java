package dev.glomers.bench.process.program;

import dev.glomers.bench.support.Nearest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The directories of the environment variable PATH. */
public final class SearchPath {
    /** The system property that replaces {@link #installAdvice} inside a container. */
    public static final String INSTALL_ADVICE_PROPERTY = "glomers.install";

    private static final int SHORTEST_WITH_TYPO = 4;

    private final List<Path> directories;

    /** @param directories separated by colons */
    public SearchPath(String directories) {
        this.directories = Stream.of(directories.split(":", -1))
                .filter(directory -> !directory.isEmpty())
                .map(Path::of)
                .toList();
    }

    /** The PATH of this process and its children. */
    public static SearchPath ours() {
        return new SearchPath(Objects.requireNonNullElse(System.getenv("PATH"), ""));
    }

    public boolean contains(Path file) {
        return directories.contains(file.getParent());
    }

    public Optional<Path> find(String name) {
        return directories.stream()
                .map(directory -> directory.resolve(name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    Optional<Path> findNear(String name) {
        SortedSet<String> names = new TreeSet<>();
        for (Path directory : directories) {
            try (Stream<Path> files = Files.list(directory)) {
                files.map(file -> String.valueOf(file.getFileName())).forEach(names::add);
            } catch (IOException e) {
                // The directory does not exist, or is not readable.
            }
        }
        // Short names are one letter away from unrelated programs: bb, which is Babashka, from bc.
        List<String> similar = name.length() < SHORTEST_WITH_TYPO ? List.of() : NearNames.of(name, names);
        return Stream.concat(Stream.of(name + "3"), similar.stream())
                .flatMap(near -> find(near).stream())
                .findFirst();
    }

    public static final class NearNames {
        private NearNames() {}

        /**
         * The similar names, the most similar first. One letter in four may be wrong, and the extension may differ
         * completely.
         */
        public static List<String> of(String name, Collection<String> known) {
            int tolerance = Math.max(1, name.length() / 4);
            return known.stream()
                    .filter(each ->
                            stem(name).equalsIgnoreCase(stem(each)) || Nearest.distance(name, each) <= tolerance)
                    .sorted(Comparator.<String>comparingInt(each -> Nearest.distance(name, each))
                            .thenComparing(each -> each))
                    .toList();
        }

        private static String stem(String name) {
            int dot = name.lastIndexOf('.');
            return dot > 0 ? name.substring(0, dot) : name;
        }
    }

    /** Says how to get a missing interpreter, on this machine or in the container. */
    public static String installAdvice() {
        return System.getProperty(INSTALL_ADVICE_PROPERTY, "install it, or use another one");
    }
}
