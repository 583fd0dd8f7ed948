package dev.glomers.runner.archive;

import dev.glomers.bench.result.TestEvidence;
import dev.glomers.checkers.edn.Edn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Up to version 1.7.0, a record did not say why its test was unknown. The simulator's results.edn has the gaps in the
 * evidence, but Maelstrom's does not, so such a test of Maelstrom stays undecided.
 */
final class FormerBlame {
    private FormerBlame() {}

    /** The record, with what the results.edn beside it shows about its nodes. */
    static CellRecord addTo(CellRecord cell, Path results) {
        if (cell.status() != CellStatus.UNKNOWN || cell.areNodesToBlame() != null) {
            return cell;
        }
        return IfReadable.get(() -> PackedCells.has(results) ? PackedCells.read(results) : text(results))
                .filter(text -> TestEvidence.blamesNodesIn(Edn.readOrNull(text)))
                .map(any -> cell.withBlame(true))
                .orElse(cell);
    }

    private static String text(Path file) throws IOException {
        return new String(ArchiveJson.Input.bytes(file), StandardCharsets.UTF_8);
    }
}
