package dev.glomers.runner.experiment;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.runner.programs.files.InterpreterCommand;
import dev.glomers.runner.programs.jvm.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the script that an interpreter cannot find. Any other word of a command may be code, a URL, a pattern or an output
 * file, so nothing is said about it.
 */
final class ScriptArgument {
    private static final Pattern SHELL = Pattern.compile("(ba|da|z)?sh");

    /** A plain path, without variables, wildcards, assignments or a URL's colon. */
    private static final Pattern SCRIPT =
            Pattern.compile("(?![-@])[^$*?=:]*\\.(bash|cjs|clj|exs?|jar|jl|js|lua|mjs|php|pl|py|rb|sh|ts)");

    /** After these options, the program is not a script: they take code, a module or a library. */
    private static final Pattern WITHOUT_SCRIPT =
            Pattern.compile("-[A-Za-z]?[cmepr]|eval|--(eval|print|require|import|module)");

    private static final Pattern SHELL_CODE = Pattern.compile("-[a-z]*c[a-z]*");

    private ScriptArgument() {}

    /** Returns the index of the word that names a missing script, or a class path of which no part exists. */
    static OptionalInt missingIn(List<String> words, Path directory) {
        String interpreter = "";
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (interpreter.isEmpty()) {
                // A program such as env or nice may come first.
                interpreter = InterpreterCommand.isInterpreter(word) ? word : "";
            } else if (JavaCommand.CLASS_PATH.contains(words.get(i - 1))) {
                boolean isMissing = Stream.of(word.split(":", -1)).allMatch(part -> isMissing(part, directory));
                return isMissing ? OptionalInt.of(i) : OptionalInt.empty();
            } else if (isMissing(word, directory)) {
                return OptionalInt.of(i);
            } else if (isProgram(word, directory) || takesCode(interpreter, word)) {
                break;
            }
        }
        return OptionalInt.empty();
    }

    private static boolean takesCode(String interpreter, String word) {
        boolean isShell = SHELL.matcher(interpreter).matches();
        boolean isOfJava = interpreter.equals("java") && !word.equals("-m");
        return !isOfJava
                && !JavaCommand.CLASS_PATH.contains(word)
                && (isShell ? SHELL_CODE : WITHOUT_SCRIPT).matcher(word).matches();
    }

    /** The words after the program are its own arguments. A directory may be the program, or where to look for it. */
    private static boolean isProgram(String word, Path directory) {
        return exists(word, directory) || word.contains("$") || word.contains("://");
    }

    private static boolean isMissing(String word, Path directory) {
        return SCRIPT.matcher(word).matches() && !exists(word, directory);
    }

    private static boolean exists(String word, Path directory) {
        return CommandReader.path(directory, word).filter(Files::exists).isPresent();
    }
}
