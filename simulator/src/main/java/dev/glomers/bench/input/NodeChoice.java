package dev.glomers.bench.input;

import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a user has named as the system under test. The arguments of its nodes are given separately. */
public sealed interface NodeChoice {
    /** One of the {@link BuiltInPrograms}. */
    record Program(String name) implements NodeChoice {}

    /**
     * A program of the user. A plain name is also looked up in the PATH.
     *
     * @param directory the working directory, in which a relative {@code file} then starts
     */
    record Executable(Path file, Optional<Path> directory, SortedMap<String, String> environment)
            implements NodeChoice {
        public Executable(Path file) {
            this(file, Optional.empty(), new TreeMap<>());
        }
    }

    /** The services of an experiment. */
    record Services(SystemFile file) implements NodeChoice {}
}
