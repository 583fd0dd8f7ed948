package dev.glomers.runner.programs.project;

import dev.glomers.bench.process.volume.GlomersFiles;
import dev.glomers.runner.programs.files.ContentDigest;
import dev.glomers.runner.programs.files.SharedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds the changes that Cargo overlooks. It compares only the times of files, so it misses an older version of a source that
 * {@code mv} has put back. It also misses a variable that a macro or a build script reads without declaring it.
 */
final class CargoStamp {
    /**
     * The content of the stamp's file.
     *
     * @param sources the status of each file by its relative path
     */
    record Saved(String variables, SortedMap<String, String> sources) {}

    private final Path root;
    private final Path file;
    private final Saved now;

    /** Looks at the project before its build. */
    CargoStamp(Project project) throws IOException {
        this.root = project.root();
        this.file = project.file(".cargo.json");
        SortedMap<String, String> sources = new TreeMap<>();
        for (Path source : SourceTree.files(root, CargoStamp::mayHaveSources).toList()) {
            sources.put(root.relativize(source).toString(), ContentDigest.statusOf(source));
        }
        this.now = new Saved(project.settings().digestOfVariables(), sources);
    }

    private static boolean mayHaveSources(Path directory) {
        return (Projects.isOwn(directory) && !GlomersFiles.areIn(directory)) || directory.endsWith("vendor");
    }

    boolean hasHiddenChange() {
        Optional<Saved> saved = SourceTree.json(file, Saved.class);
        if (saved.isEmpty() || !saved.get().variables().equals(now.variables())) {
            return true;
        }
        long lastBuild = file.toFile().lastModified();
        for (Map.Entry<String, String> source : now.sources().entrySet()) {
            boolean hasChanged = !source.getValue().equals(saved.get().sources().get(source.getKey()));
            if (hasChanged && root.resolve(source.getKey()).toFile().lastModified() <= lastBuild) {
                return true;
            }
        }
        return false;
    }

    /** Call this after the build, since the time of the file stands for the build's. */
    void save() throws IOException {
        Files.deleteIfExists(file);
        SharedFiles.write(file, JsonMapper.shared().writeValueAsBytes(now));
    }
}
