package dev.glomers.runner.experiment.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A tool whose build leaves a file with the class path in the output directory of each module. */
interface JvmTool extends BuildTool {
    String CLASS_PATH_FILE = "glomers.classpath";

    /** The name of a module's output directory. */
    String output();

    /** The directory that has the jars of a module. */
    Path jars(Path module);

    /** The module's own classes, as a directory or a jar, followed by its dependencies. */
    List<Path> classPath(Path module);

    default Path classPathFile(Path module) {
        return module.resolve(output()).resolve(CLASS_PATH_FILE);
    }

    /** The entries of the {@link #classPathFile}. */
    default Stream<Path> listedPaths(Path module) {
        return Stream.of(SourceTree.text(classPathFile(module)).strip().split(":", -1))
                .filter(entry -> !entry.isEmpty())
                .map(module::resolve);
    }

    /** The modules that the last build has reached. */
    default List<Path> modules(Path root) {
        return SourceTree.directories(
                        root, directory -> !SourceTree.name(directory).startsWith("."))
                .filter(directory -> Files.isRegularFile(classPathFile(directory)))
                .filter(directory -> root(directory).equals(root))
                .toList();
    }

    /** A module that has left the project must not keep its programs. */
    @Override
    default void prepare(Project project) throws IOException {
        for (Path module : modules(project.root())) {
            Files.deleteIfExists(classPathFile(module));
        }
    }

    @Override
    default List<Product> products(Project project) throws IOException {
        return new JvmProducts(this, project).all();
    }
}
