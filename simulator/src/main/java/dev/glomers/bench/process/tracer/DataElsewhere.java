package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.sim.NodeLife;
import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.checkers.text.Sentences;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Warns once if a node keeps data where the faults of its disk do not reach it. A sync shows that a file is meant to be
 * durable. A file that is only written may be a log, so it counts only if the storage directory is empty.
 */
final class DataElsewhere {
    private final Path storage;
    private final TemporaryDirectory temporary;
    private boolean mayWarn;
    private boolean isInImage;
    private List<String> sharedTargets = List.of();
    private @Nullable Runnable warnOfWrite;
    private Optional<String> firstFile = Optional.empty();

    DataElsewhere(Path storage, TemporaryDirectory temporary, boolean mayWarn) {
        this.storage = storage;
        this.temporary = temporary;
        this.mayWarn = mayWarn;
    }

    /** Lets the advice mention volumes. */
    void noteImage(List<String> targetsOfSharedVolumes) {
        isInImage = true;
        sharedTargets = targetsOfSharedVolumes;
    }

    void add(DiskReport.Elsewhere file, NodeLife life) {
        if (isInImage && file.path().startsWith("/run/")) {
            // Servers keep only locks and sockets there. PostgreSQL syncs its lock.
            return;
        }
        firstFile = firstFile.or(() -> Optional.of(temporary.withoutName(file.path())));
        if (sharedTargets.stream().anyMatch(target -> (file.path() + "/").startsWith(target + "/"))) {
            warnOfSharedFile(file, life);
        } else if (file.isSynced()) {
            warn(life, "synced", file);
        } else {
            warnOfWrite = () -> warn(life, "wrote", file);
        }
    }

    private void warnOfSharedFile(DiskReport.Elsewhere file, NodeLife life) {
        if (mayWarn) {
            mayWarn = false;
            life.warnEvenAfterEnd(
                    NodeProblem.Type.MISPLACED_DATA,
                    new Sentences(
                            "kept a file in a shared volume, where faults of its disk have no effect",
                            "to test whether the file survives them, mount its volume in only one node",
                            "The file: " + file.path()));
        }
    }

    /** Call this before a power failure, which could empty the directory. */
    void warnIfStorageIsEmpty() {
        if (warnOfWrite != null && isStorageEmpty()) {
            warnOfWrite.run();
        }
        warnOfWrite = null;
    }

    boolean isStorageEmpty() {
        String[] names = storage.toFile().list();
        return names != null && names.length == 0;
    }

    Optional<String> firstFile() {
        return firstFile;
    }

    private void warn(NodeLife life, String verb, DiskReport.Elsewhere file) {
        if (mayWarn) {
            mayWarn = false;
            life.warnEvenAfterEnd(
                    NodeProblem.Type.MISPLACED_DATA,
                    new Sentences(
                            verb + " a file outside the storage directory, where faults of the disk have no effect",
                            "keep the data in the directory that GLOMERS_STORAGE names, which is $STORAGE in a command"
                                    + (isInImage ? ", or add its directory to the service's volumes" : ""),
                            "The file: " + temporary.withoutName(file.path())));
        }
    }
}
