package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.support.store.SyscallRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.commons.io.function.Uncheck;

/**
 * How the tracer watches a node for endless loops and for nondeterminism, and what it records.
 *
 * @param computeLimit the CPU time that the node may use while no virtual time passes
 * @param records where the node's syscalls are recorded; empty if they are not
 * @param usedFiles where the paths that the node uses are listed; empty if they are not
 */
public record Monitoring(
        String nodeId, Duration computeLimit, Optional<SyscallRecords> records, Optional<Path> usedFiles) {

    /** In the list of used files, this entry says that the real clock or the machine may have decided the result. */
    public static final String CHANCE = "!";

    /** The letter of a path that a node has only looked up. */
    private static final String LOOKED_UP = "a";

    /** Returns the tracer's options for the next life of the node. */
    List<String> tracerFlags(TemporaryDirectory temporary) throws IOException {
        // shell: -c is an option of the tracer here, and no shell is started.
        List<String> flags = new ArrayList<>(List.of("-N", "-c", Long.toString(computeLimit.toSeconds())));
        if (records.isPresent()) {
            Collections.addAll(
                    flags,
                    "-R",
                    records.get().createNext(nodeId).toAbsolutePath().toString());
            // The names of these two directories differ between runs.
            Collections.addAll(flags, "-M", String.valueOf(records.get().store().getFileName()));
            Collections.addAll(flags, "-M", String.valueOf(temporary.path().getFileName()));
        }
        usedFiles.ifPresent(list -> Collections.addAll(flags, "-L", list.toString()));
        return flags;
    }

    void noteChance() {
        append(CHANCE);
    }

    /** The tracer starts in this directory, and so never sees the links in its path. */
    void noteWorkingDirectory(Path directory) {
        append(LOOKED_UP + directory.toAbsolutePath());
    }

    /** Tracers may be writing to the list meanwhile. */
    private void append(String entry) {
        usedFiles.ifPresent(list -> Uncheck.run(
                () -> Files.writeString(list, entry + '\0', StandardOpenOption.CREATE, StandardOpenOption.APPEND)));
    }
}
