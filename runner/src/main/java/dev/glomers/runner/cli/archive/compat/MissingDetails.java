package dev.glomers.runner.cli.archive.compat;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.engine.store.StoreReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Earlier releases wrote no {@code detail.json}, or one without the impacts of faults. */
public final class MissingDetails {
    private MissingDetails() {}

    /** Writes the details that a run lacks, as far as its stores still exist. */
    public static void addTo(Run run) {
        for (CellRecord cell : run.cells()) {
            Path files = Archive.cellFolder(run.directory(), cell.id());
            Optional<Path> store = Optional.of(files.resolve("store")).filter(Files::isDirectory);
            Optional<CellDetail> known = store.flatMap(any -> Archive.detail(run.directory(), cell.id()));
            if (store.isPresent() && known.map(CellDetail::lacksImpacts).orElse(true)) {
                StoreReader reader = new StoreReader(store, files.resolve("console.txt"));
                CellDetail read = reader.left().detail();
                Archive.addDetail(
                        run.directory(),
                        cell.id(),
                        known.map(it -> it.withImpacts(read.impacts())).orElse(read));
            }
        }
    }
}
