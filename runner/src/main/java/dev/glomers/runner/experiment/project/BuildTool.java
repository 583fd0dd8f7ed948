package dev.glomers.runner.experiment.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.commons.io.function.IOConsumer;

/** What Glomers knows about Maven, Gradle, Go or Cargo. */
interface BuildTool {
    /** The tool's name in the PATH. */
    String executable();

    /** The names of the files that make a directory a project, or a module of one. */
    List<String> buildFiles();

    default boolean isUsedIn(Path directory) {
        return buildFiles().stream().map(directory::resolve).anyMatch(Files::isRegularFile);
    }

    /** The directory in which the build of this module runs. */
    Path root(Path module);

    /** The name of the script with which the project brings its own version of the tool. */
    default Optional<String> wrapper(Path root) {
        return Optional.empty();
    }

    /** For each call of the tool, its arguments as a shell reads them. */
    List<String> calls(Project project);

    /** Writes and removes what the calls expect. */
    default void prepare(Project project) throws IOException {}

    /** The programs of a project that has been built. */
    List<Product> products(Project project) throws IOException;

    /**
     * A program that a build has made.
     *
     * @param name the name of its executable, which keeps the words that tell its challenge
     * @param origin the directory of its module or package, or its jar
     * @param installer writes the executable to the given file
     */
    record Product(String name, Path origin, IOConsumer<Path> installer) {}
}
