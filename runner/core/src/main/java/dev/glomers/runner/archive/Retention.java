package dev.glomers.runner.archive;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Decides which runs or hunts of one experiment {@code glomers clean --keep} deletes. */
public final class Retention {
    private Retention() {}

    private record Stored(Path directory, String engine, boolean isFinished) {}

    /**
     * The newest {@code keep} finished ones stay, and the last one of each engine. An unfinished one stays while it is
     * among the newest {@code keep} of all, so that it can be resumed. With 0, none stays.
     */
    public static List<Path> surplus(List<Path> newestFirst, int keep) {
        if (keep == 0) {
            return newestFirst;
        }
        List<Stored> readable = newestFirst.stream()
                .flatMap(directory -> IfReadable.get(() -> read(directory)).stream())
                .toList();
        Set<Path> kept = new TreeSet<>(newestFirst.stream().limit(keep).toList());
        readable.stream().filter(Stored::isFinished).limit(keep).forEach(run -> kept.add(run.directory()));
        for (List<Stored> ofEngine : CellGroup.by(readable, Stored::engine).values()) {
            kept.add(ofEngine.stream()
                    .filter(Stored::isFinished)
                    .findFirst()
                    .orElse(ofEngine.get(0))
                    .directory());
        }
        return newestFirst.stream()
                .filter(directory -> !kept.contains(directory))
                .toList();
    }

    private static Stored read(Path directory) {
        if (HuntRecord.isHunt(directory)) {
            HuntManifest hunt = HuntRecord.manifest(directory);
            HuntManifest.HuntOutcome outcome = hunt.outcome();
            return new Stored(
                    directory,
                    hunt.run().engine(),
                    outcome != null && outcome.stop() != HuntManifest.HuntStop.INTERRUPTED);
        }
        RunManifest run = Archive.manifest(directory);
        return new Stored(directory, run.engine(), !Archive.isUnfinished(directory, run));
    }
}
