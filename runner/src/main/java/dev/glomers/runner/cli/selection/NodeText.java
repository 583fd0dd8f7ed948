package dev.glomers.runner.cli.selection;

import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.files.InterpreterCommand;
import dev.glomers.runner.programs.jvm.Jar;
import dev.glomers.runner.programs.jvm.JavaCommand;
import dev.glomers.runner.programs.project.Projects;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Reads a value of {@code --node} into a command with absolute paths, since nodes run in another directory.
 *
 * @param text the whole value, for errors
 * @param isBuiltLater whether a command of the user will make the node's file, which then need not exist
 */
record NodeText(String text, boolean isBuiltLater) {
    /** @param command the name of a file or a directory, or a command line */
    NodeSpec.Command read(String command) {
        List<String> words = Files.exists(path(command))
                ? List.of(command)
                : ShellWords.split(command).orElse(List.of(command));
        String first = words.isEmpty() ? command : words.get(0);
        boolean isThere = Files.exists(path(first)) || !Projects.at(path(first)).isEmpty();
        if (words.size() <= 1) {
            return new NodeSpec.Command(program(isThere ? first : command), List.of());
        }
        List<String> arguments = words.subList(1, words.size());
        Optional<Path> interpreter =
                first.contains("/") || Files.isRegularFile(path(first)) ? Optional.empty() : installed(first);
        if (interpreter.isEmpty() && !isThere && (!isBuiltLater || Jar.isAt(path(command)))) {
            if (InterpreterCommand.isInterpreter(first) && !Jar.isAt(path(words.get(words.size() - 1)))) {
                throw missingInterpreter(first);
            }
            return new NodeSpec.Command(program(command), List.of());
        }
        Path program = interpreter.orElseGet(() -> program(first));
        if (Files.isDirectory(program)) {
            return new NodeSpec.Command(program, arguments);
        }
        Optional<JavaCommand> java = JavaCommand.of(program, arguments);
        if (java.isPresent()) {
            return new NodeSpec.Command(program, java.get().absolute(path("")).arguments());
        }
        return InterpreterCommand.of(program, arguments, Optional.of(path("")))
                .map(script -> interpreted(program, script))
                .orElseGet(() -> new NodeSpec.Command(program, arguments));
    }

    /** In our image, a command means what it means with the engine docker. */
    private static Optional<Path> installed(String name) {
        return SearchPath.ours().find(Home.find().isImage() ? InterpreterCommand.nameInImage(name) : name);
    }

    /** Python finds a module of the current directory only if the node runs there. */
    private NodeSpec.Command interpreted(Path program, InterpreterCommand command) {
        Optional<NodeSetup> here = command.module()
                .filter(module -> command.hasOwnModule())
                .map(module -> new NodeSetup(module, path(""), Collections.emptySortedMap(), Optional.empty()));
        return new NodeSpec.Command(program, command.absoluteArguments(), here);
    }

    private UserError missingInterpreter(String name) {
        String fix = Home.find().isImage()
                ? "build the image with glomers image build --languages, or with docker build --build-arg PACKAGES=NAME"
                : "install it; to run the script only in Docker, begin it with #!/usr/bin/env " + name
                        + ", and name it alone";
        return error(text, "no " + name + " in the PATH", "an installed interpreter", fix);
    }

    Path path(String path) {
        try {
            return Path.of("")
                    .toAbsolutePath()
                    .resolve(ShellWords.withHome(path))
                    .normalize();
        } catch (InvalidPathException e) {
            throw error(text, "no path", "the path of an executable", "");
        }
    }

    private Path program(String name) {
        Path path = path(name);
        if (name.isBlank()) {
            // An unset shell variable must not start the programs of the current directory.
            throw error(text, "an empty path", "an executable or a directory", "");
        }
        if (Projects.isIndirect(path) || (isBuiltLater && !Files.exists(path))) {
            return path;
        }
        if (!Files.exists(path)) {
            throw error(
                    text,
                    "no file at " + path,
                    "an executable",
                    ShellWords.fixForTilde(name).orElse("build it first if it is built"));
        }
        new ProgramFile(path).source().ifPresent(how -> {
            throw error(text, "no program", "an executable", how);
        });
        if (!Files.isExecutable(path)) {
            throw error(
                    text, "a file that may not be executed", "an executable", "chmod +x " + ShellWords.quoted(path));
        }
        return path;
    }

    /** The first line has the fix. */
    static UserError error(String text, String found, String expected, String fix) {
        return new UserError("--node " + (text.isEmpty() ? "\"\"" : text) + ": found " + found + "; "
                + (fix.isEmpty() ? "" : fix + "\n    ")
                + "expected " + expected);
    }
}
