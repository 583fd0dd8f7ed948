package dev.glomers.runner.archive;

import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.bench.support.json.Redaction;
import dev.glomers.wire.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The raw files in which a run or a hunt keeps what the {@link Redaction} has left out of its JSON files: absolute paths and
 * the checksums of secrets. That of {@code cells/ID/cell.json} is {@code store/cells/ID/cell.json.private}, because workflows
 * upload nothing below a directory {@code store}.
 */
final class PrivateFiles {
    /** The deepest file is {@code cells/ID/tries/N/cell.json}. */
    private static final int MAX_DEPTH = 5;

    private static final List<String> MANIFESTS = List.of(Archive.MANIFEST, HuntRecord.MANIFEST);

    private PrivateFiles() {}

    /** Writes the raw file for a file of the archive, and returns the content that the latter may have. */
    static ObjectNode redact(Path file, ObjectNode content, PrivatePaths paths) {
        Redaction redaction = Redaction.of(content, text -> paths.shorten(PrivateChecksums.published(text)));
        rawFileOf(file).ifPresent(raw -> {
            if (!redaction.originals().isEmpty()) {
                CellDirectory.create(raw.resolveSibling(""));
                AtomicFile.write(raw, Json.text(redaction.originals()) + "\n");
            } else if (Files.exists(raw)) {
                Removal.remove(raw);
            }
        });
        return redaction.published();
    }

    /** Completes the content of a file, if its raw file is there and can be read. */
    static ObjectNode restore(Path file, ObjectNode content) {
        return rawFileOf(file).map(raw -> Redaction.restore(content, raw)).orElse(content);
    }

    /** Empty for a file outside of runs and hunts. */
    private static Optional<Path> rawFileOf(Path file) {
        Path whole = file.toAbsolutePath().normalize();
        Path run = whole.getParent();
        boolean isManifest = MANIFESTS.stream().anyMatch(whole::endsWith);
        for (int depth = 1; run != null && depth <= MAX_DEPTH; depth++, run = run.getParent()) {
            if (isManifest || MANIFESTS.stream().map(run::resolve).anyMatch(Files::exists)) {
                return Optional.of(run.resolve(Archive.STORE).resolve(run.relativize(whole) + Redaction.ENDING));
            }
        }
        return Optional.empty();
    }
}
