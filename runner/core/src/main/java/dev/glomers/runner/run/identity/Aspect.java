package dev.glomers.runner.run.identity;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * An input that is not the content of a file. A record names it like a file below the path that it is about, as in {@code
 * debug.py/<time>}, so that it moves with its project.
 *
 * @param names further names, whose meaning depends on the kind
 */
record Aspect(Path subject, Kind kind, List<String> names) {
    enum Kind {
        /** The entries of a directory, apart from the names, which the nodes themselves have written. */
        ENTRIES(FileStates.ALL_ENTRIES),
        /** The same for only the entries that Python could import. */
        PYTHON_MODULES("*.py"),
        /** The time of modification. The one name tells copies of the subject apart, since each has its own time. */
        TIME("<time>"),
        /** Whether the subject is newer than the one name, which is a path relative to the subject's directory. */
        ORDER("<newer>"),
        /** The nodes have found the subject, but it was missing after the test. */
        GONE("<gone>");

        private final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    private static final String SEPARATOR = " ";

    Aspect(Path subject, Kind kind) {
        this(subject, kind, List.of());
    }

    /** Empty for the path of a file. */
    static Optional<Aspect> of(Path input) {
        List<String> words = List.of(String.valueOf(input.getFileName()).split(SEPARATOR, -1));
        for (Kind kind : Kind.values()) {
            if (kind.word.equals(words.get(0))) {
                List<String> names = words.stream().skip(1).map(Aspect::decoded).toList();
                return Optional.of(new Aspect(input.resolveSibling(""), kind, names));
            }
        }
        return Optional.empty();
    }

    Path asInput() {
        StringBuilder name = new StringBuilder(kind.word);
        names.forEach(each -> name.append(SEPARATOR).append(encoded(each)));
        return subject.resolve(name.toString());
    }

    private static String encoded(String name) {
        return name.replace("%", "%25").replace("/", "%2F").replace(SEPARATOR, "%20");
    }

    private static String decoded(String word) {
        return word.replace("%20", SEPARATOR).replace("%2F", "/").replace("%25", "%");
    }
}
