package dev.glomers.runner.programs.project;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What Maven says about a module, or Gradle about a source set.
 *
 * @param sourceSet {@link #MAIN}, or the name of another of Gradle's source sets
 * @param output the directory for all that the build makes
 * @param sources the directories of sources and resources
 * @param classes the directories into which these are compiled and copied
 * @param jar runs in place of the classes, if it is current. It may also contain libraries
 * @param mainClasses the names that the build declares
 * @param javaOptions what the build declares for the JVM
 * @param java that of the module's toolchain
 */
record JvmModule(
        Path directory,
        String sourceSet,
        Path output,
        List<Path> sources,
        List<Path> classes,
        Optional<Path> jar,
        List<Path> dependencies,
        List<String> mainClasses,
        List<String> javaOptions,
        Optional<Path> java) {
    static final String MAIN = "main";

    /** Whether the build has made all that is in the path. A project can also compile into its own sources. */
    boolean makes(Path path) {
        return path.startsWith(output)
                && !directory.startsWith(output)
                && sources.stream().noneMatch(path::equals);
    }

    List<Path> existingClasses() {
        return classes.stream().filter(Files::isDirectory).toList();
    }
}
