package dev.glomers.bench.process.volume;

import java.nio.file.Path;

/**
 * What the tracer mounts for a node.
 *
 * @param source the file or directory, in the form that its backing describes
 * @param isFilled whether a new, empty directory gets the image's files at the target
 */
record Mount(String target, Backing backing, Path source, boolean isReadOnly, boolean isFilled) {
    /** Where the files of a mount are. */
    enum Backing {
        /** In the node's storage. The source is relative, and begins with the name of a volume. */
        STORAGE,
        /** In a directory of the test, which other nodes mount too. The source has the same form. */
        SHARED,
        /** At the user's absolute path. The node's changes go to an overlay. */
        USER,
        /** In memory, until the node's life ends. The source is empty. */
        MEMORY
    }
}
