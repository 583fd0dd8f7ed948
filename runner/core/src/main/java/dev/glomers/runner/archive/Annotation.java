package dev.glomers.runner.archive;

import dev.glomers.bench.support.PrivatePaths;
import java.nio.file.Path;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** The user's own words for a run. They are facts of its provenance, and the only ones that can change after its end. */
public enum Annotation implements Labeled {
    /** A short name, by which commands find the run. */
    LABEL,
    /** A text of any length, such as what the user has decided. */
    NOTE;

    /** Empty if the run has none. */
    public String in(Map<String, String> provenance) {
        return provenance.getOrDefault(label(), "");
    }

    /**
     * Changes these annotations of a run in one step, and nothing else. A blank text removes its annotation.
     *
     * @throws ArchiveException if the run is damaged, or if a process is writing it and would undo the change
     */
    public static void write(Path runDir, Map<Annotation, String> texts) {
        PrivatePaths paths = Archive.manifest(runDir).privatePaths();
        WriteLock.checkFree(runDir);
        ArchiveJson.edit(runDir.resolve(Archive.MANIFEST), run -> {
            ObjectNode provenance = run.withObjectProperty("provenance");
            texts.forEach((annotation, text) -> {
                if (text.isBlank()) {
                    provenance.remove(annotation.label());
                } else {
                    provenance.put(annotation.label(), paths.shorten(text.strip()));
                }
            });
        });
    }
}
