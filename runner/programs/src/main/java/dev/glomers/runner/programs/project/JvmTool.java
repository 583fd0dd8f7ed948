package dev.glomers.runner.programs.project;

import dev.glomers.runner.programs.files.ContentDigest;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.jvm.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A tool that makes classes. */
interface JvmTool extends BuildTool {
    /** The modules that were built, and whether these are all of the project's. */
    record Compiled(List<JvmModule> modules, boolean isComplete) {}

    /** The usual name of a module's output directory, by which a path is known to belong to a project. */
    String output();

    /** The usual directory of a module's jars. */
    Path jars(Path module);

    /** Builds the project, unless the user's own command has, and returns what the tool says about it. */
    Compiled compile(Project project, Project.Shell shell) throws IOException, InterruptedException;

    /** A package manager upgrades a JDK in place, so its path is not enough. */
    @Override
    default String compiler(Project project) {
        try {
            Path java = JavaCommand.executable().toRealPath();
            return java + ContentDigest.statusOf(java);
        } catch (IOException e) {
            // The build will say that it cannot start Java.
            return "";
        }
    }

    @Override
    default List<Product> build(Project project, Project.Shell shell)
            throws IOException, InterruptedException, UnusableNodeException {
        BuildStamp stamp = new BuildStamp(this, project);
        if (!shell.buildsAnew() && stamp.isCurrent()) {
            return new JvmProducts(this, project, stamp.modules()).write();
        }
        Compiled compiled = compile(project, shell);
        if (compiled.isComplete()) {
            stamp.save(compiled.modules());
        }
        return new JvmProducts(this, project, compiled.modules()).write();
    }
}
