package dev.glomers.runner.archive;

import java.nio.file.Path;
import java.util.List;

/**
 * One run of an experiment, as it was read from the archive.
 *
 * @param directory {@code results/<experiment>/<run-id>}
 * @param cells in planned order; those without a cell.json are {@link CellStatus#NOT_RUN}
 */
public record Run(Path directory, RunManifest manifest, List<CellRecord> cells) {}
