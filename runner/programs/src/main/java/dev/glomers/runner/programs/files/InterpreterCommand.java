package dev.glomers.runner.programs.files;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.process.program.SearchPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A command in which an installed program runs the user's script: {@code python3 -u x.py}, or {@code env ruby x.rb}. An
 * interpreter works only beside its libraries, so an image runs its own, and needs only the user's files.
 *
 * @param words the program and its arguments
 * @param directory where relative paths begin; empty if only absolute paths name files
 */
public record InterpreterCommand(List<String> words, Optional<Path> directory) {
    private static final Pattern INTERPRETER = Pattern.compile("(ba|da|z)?sh|(python|pypy|ruby|perl|php|lua)[0-9.]*"
            + "|luajit|node|nodejs|deno|bun|tsx|ts-node|uv|julia|elixir|bb|clj|clojure|java");
    private static final Pattern PYTHON = Pattern.compile("(python|pypy)[0-9.]*");
    private static final Pattern SCRIPT =
            Pattern.compile(".*\\.(bash|cjs|clj|exs?|jar|jl|js|lua|mjs|php|pl|py|rb|sh|ts)");
    private static final Pattern MODULE = Pattern.compile("\\w+(\\.\\w+)*");

    public InterpreterCommand {
        words = List.copyOf(words);
    }

    /** Empty for the user's own executable, which may well be called {@code node}, and for {@code java}, whose paths have more forms. */
    public static Optional<InterpreterCommand> of(Path program, List<String> arguments, Optional<Path> directory) {
        if (arguments.isEmpty() || program.endsWith("java")) {
            return Optional.empty();
        }
        InterpreterCommand command = new InterpreterCommand(
                Stream.concat(Stream.of(program.toString()), arguments.stream()).toList(), directory);
        String name = name(program.toString());
        boolean isInstalled = program.getParent() == null
                || ProgramDirectories.isOne(program.getParent())
                || SearchPath.ours().contains(program);
        // Without the PATH, only its script tells an interpreter, such as that of a virtual environment.
        boolean isInterpreter = isInstalled
                ? command.interpreterIndex() >= 0
                        || command.script().filter(Files::isRegularFile).isPresent()
                : PYTHON.matcher(name).matches()
                        || (isInterpreter(name)
                                && arguments.stream()
                                        .anyMatch(word -> SCRIPT.matcher(word).matches()));
        return Optional.of(command).filter(any -> isInterpreter);
    }

    /** Whether this is the name of a well-known interpreter. */
    public static boolean isInterpreter(String name) {
        return INTERPRETER.matcher(name).matches();
    }

    public static boolean isPython(String program) {
        return PYTHON.matcher(name(program)).matches();
    }

    private static String name(String word) {
        return word.substring(word.lastIndexOf('/') + 1);
    }

    /** A program such as env or nice may come first. Negative if no word before the first file is a known interpreter. */
    private int interpreterIndex() {
        for (int i = 0; i < words.size(); i++) {
            boolean isFile = i > 0 && path(i).filter(Files::isRegularFile).isPresent();
            boolean isPath = i > 0 && words.get(i).contains("/");
            // After env, ./node is the user's executable, and .venv/bin/python is not.
            if (isPath ? isInterpreterAt(i) : isInterpreter(name(words.get(i)))) {
                return i;
            }
            if (isFile) {
                break;
            }
        }
        return -1;
    }

    private boolean isInterpreterAt(int index) {
        return isInterpreter(name(words.get(index)))
                && path(index)
                        .flatMap(program -> of(program, words.subList(index + 1, words.size()), directory))
                        .isPresent();
    }

    /** A word without a dot or a slash is as likely a subcommand or a setting, as in {@code uv run}. */
    private Optional<Path> path(int index) {
        String word = words.get(index);
        return !word.matches(".*[./].*") || word.startsWith("-") || (directory.isEmpty() && !word.startsWith("/"))
                ? Optional.empty()
                : CommandReader.path(directory.orElse(Path.of("/")), word);
    }

    /** The names of the programs that an image needs: the first word, and the interpreter if that comes later. */
    public List<String> programs() {
        return IntStream.of(0, Math.max(0, interpreterIndex()))
                .distinct()
                .mapToObj(index -> nameInImage(words.get(index)))
                .toList();
    }

    /** A virtual environment has {@code python}, but Debian has only {@code python3}. */
    public static String nameInImage(String program) {
        String name = name(program);
        return name.equals("python") ? "python3" : name;
    }

    /** The index of the first file, or of a directory that is no option's value. Negative without a script. */
    private int scriptIndex() {
        if (module().isPresent()) {
            return -1;
        }
        return IntStream.range(Math.max(0, interpreterIndex()) + 1, words.size())
                .filter(i -> path(i).filter(path -> Files.isRegularFile(path)
                                || (Files.isDirectory(path) && !words.get(i - 1).startsWith("-")))
                        .isPresent())
                .findFirst()
                .orElse(-1);
    }

    /** The file or the directory that the interpreter runs. Empty for a module, and for code in the command itself. */
    public Optional<Path> script() {
        int index = scriptIndex();
        return index < 0 ? Optional.empty() : path(index);
    }

    /** The package or module that Python runs with {@code -m}, up to its first dot. */
    public Optional<String> module() {
        int python = interpreterIndex();
        if (python < 0 || !PYTHON.matcher(name(words.get(python))).matches()) {
            return Optional.empty();
        }
        for (int i = python + 1; i + 1 < words.size(); i++) {
            if (!words.get(i).startsWith("-") && !words.get(i - 1).matches("-[WX]")) {
                break;
            }
            if (words.get(i).matches("-[A-Za-z]*m")) {
                return Optional.of(words.get(i + 1))
                        .filter(module -> MODULE.matcher(module).matches())
                        .map(module -> module.split("\\.", 2)[0]);
            }
        }
        return Optional.empty();
    }

    /** Whether the {@link #module} is in the directory, where Python looks first. */
    public boolean hasOwnModule() {
        return module().flatMap(module -> directory.filter(
                        here -> Files.isDirectory(here.resolve(module)) || Files.exists(here.resolve(module + ".py"))))
                .isPresent();
    }

    /**
     * The user's files by the indexes of their words. Before the script, a directory is a library, as in
     * {@code ruby -I ./lib}. After the script, it may be where the node wants to write.
     */
    private SortedMap<Integer, Path> paths() {
        SortedMap<Integer, Path> paths = new TreeMap<>();
        int script = scriptIndex();
        for (int i = Math.max(0, interpreterIndex()) + 1; i < words.size(); i++) {
            Optional<Path> path = path(i);
            if (path.isPresent() && (i <= script ? Files.exists(path.get()) : Files.isRegularFile(path.get()))) {
                paths.put(i, path.get());
            }
        }
        return paths;
    }

    /** The files and directories that the command reads. A script may import others beside it. */
    public List<Path> files() {
        Stream<Path> beside = script().filter(Files::isRegularFile).map(file -> file.resolveSibling("")).stream();
        return Stream.concat(beside, paths().values().stream()).toList();
    }

    /** The arguments that name the same files in any directory. */
    public List<String> absoluteArguments() {
        List<String> changed = new ArrayList<>(words);
        paths().forEach((index, path) -> changed.set(index, path.toString()));
        int interpreter = interpreterIndex();
        if (interpreter > 0 && words.get(interpreter).contains("/")) {
            path(interpreter).ifPresent(path -> changed.set(interpreter, path.toString()));
        }
        return changed.subList(1, changed.size());
    }

    /**
     * The words for an image, with the names of its own programs. Relative paths stay.
     *
     * @param seen where the container sees a path of this machine
     */
    public List<String> inImage(UnaryOperator<Path> seen) {
        List<String> changed = new ArrayList<>(words);
        paths().forEach((index, path) -> {
            if (words.get(index).startsWith("/")) {
                changed.set(index, seen.apply(path).toString());
            }
        });
        IntStream.of(0, Math.max(0, interpreterIndex()))
                .forEach(index -> changed.set(index, nameInImage(words.get(index))));
        return changed;
    }
}
