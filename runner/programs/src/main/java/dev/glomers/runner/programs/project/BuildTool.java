package dev.glomers.runner.programs.project;

import dev.glomers.runner.programs.files.UnusableNodeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What Glomers knows about Maven, Gradle, Go or Cargo. */
interface BuildTool {
    /** The tool's name in the PATH. */
    String executable();

    /** The names of the files that make a directory a project, or a module of one. */
    List<String> buildFiles();

    /** Where Glomers looks for programs, to be read after "looked at". */
    String searchedLocations();

    default boolean isUsedIn(Path directory) {
        return buildFiles().stream().map(directory::resolve).anyMatch(Files::isRegularFile);
    }

    /** The directory in which the tool runs for this module. A dry run needs it, so finding it only reads files. */
    Path root(Path module);

    /** A text that changes with each upgrade of the compiler that the tool uses for this project. */
    String compiler(Project project);

    /** The name of the script with which the project brings its own version of the tool. */
    default Optional<String> wrapper(Path root) {
        return Optional.empty();
    }

    /** Asks the tool for the project's programs, builds those that the user wants, and writes their executables. */
    List<Product> build(Project project, Project.Shell shell)
            throws IOException, InterruptedException, UnusableNodeException;
}
