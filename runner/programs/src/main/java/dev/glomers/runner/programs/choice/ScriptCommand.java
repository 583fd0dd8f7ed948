package dev.glomers.runner.programs.choice;

import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.runner.programs.files.InterpreterCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a script that cannot start by itself. A zip file or a commit from Windows loses the permission to execute, and a
 * first line such as {@code #!/opt/homebrew/bin/python3} fits only its author's machine. Other scripts have no such line.
 *
 * @param options the words that follow the interpreter in the script's first line
 * @param module present if Python has to run the script as part of its package
 */
public record ScriptCommand(Path interpreter, List<String> options, Optional<PythonModule> module) {
    /** Empty unless the first line, or else the extension, names a well-known interpreter that this machine has. */
    static Optional<ScriptCommand> of(Path script, List<Path> filesOfDirectory) {
        ProgramFile file = new ProgramFile(script);
        String line =
                file.isProgram() ? firstLine(script) : file.usualFirstLine().orElse("");
        List<String> words = Stream.of(line.split("^#!\\s*|\\s+"))
                .dropWhile(word -> word.isEmpty() || word.endsWith("/env") || word.equals("-S"))
                .toList();
        if (words.isEmpty() || !InterpreterCommand.isInterpreter(InterpreterCommand.nameInImage(words.get(0)))) {
            return Optional.empty();
        }
        String named = words.get(0);
        Optional<Path> asNamed = named.contains("/")
                ? Optional.of(script.resolveSibling(named)).filter(Files::isExecutable)
                : SearchPath.ours().find(named);
        return asNamed.or(() -> SearchPath.ours().find(InterpreterCommand.nameInImage(named)))
                .map(interpreter -> new ScriptCommand(
                        interpreter, words.subList(1, words.size()), PythonModule.of(script, filesOfDirectory)));
    }

    private static String firstLine(Path script) {
        try (BufferedReader reader = Files.newBufferedReader(script, StandardCharsets.ISO_8859_1)) {
            return Optional.ofNullable(reader.readLine())
                    .filter(line -> line.matches("#![ -~\t]*"))
                    .orElse("");
        } catch (IOException e) {
            return "";
        }
    }

    /** The interpreter's arguments. */
    List<String> arguments(Path script) {
        List<String> target = module.map(its -> List.of("-m", its.name())).orElse(List.of(script.toString()));
        return Stream.concat(options.stream(), target.stream()).toList();
    }
}
