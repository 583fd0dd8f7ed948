package dev.glomers.runner.archive;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** {@code results/<experiment>/baselines.json}. It has the ids of runs, not paths, so the archive can be moved. */
public record Baselines(Path file) {
    public static final String DEFAULT = "default";

    private record Content(SortedMap<String, String> baselines) {}

    public static Baselines beside(Path runDir) {
        return new Baselines(runDir.toAbsolutePath().normalize().resolveSibling("baselines.json"));
    }

    /** Run ids by name. */
    public SortedMap<String, String> all() {
        return Files.notExists(file)
                ? Collections.emptySortedMap()
                : ArchiveJson.read(file, Content.class, "Fix or remove it, and set the baselines again")
                        .baselines();
    }

    /** The directory of the baseline with this name. The run may have been deleted. */
    public Optional<Path> folder(String name) {
        return Optional.ofNullable(all().get(name)).map(file::resolveSibling);
    }

    /** Whether the run is a baseline. */
    public boolean name(Path runDir) {
        return all().containsValue(idOf(runDir));
    }

    /**
     * Gives a run this name, which consists of letters, digits and {@code ._=,+@~%-}, and takes it from the run that
     * had it.
     */
    public void set(String name, Path runDir) {
        SortedMap<String, String> changed = new TreeMap<>(all());
        changed.put(DirectoryName.check("baseline", name), idOf(runDir));
        ArchiveJson.write(file, new Content(changed));
    }

    private static String idOf(Path runDir) {
        return String.valueOf(runDir.toAbsolutePath().normalize().getFileName());
    }
}
