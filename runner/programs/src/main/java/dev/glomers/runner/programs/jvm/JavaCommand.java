package dev.glomers.runner.programs.jvm;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The arguments of {@code java}. It knows which of them are paths, so that the command can run in another directory. */
public record JavaCommand(List<String> arguments) {
    public static final String JAVA = "java";
    public static final List<String> CLASS_PATH = List.of("-cp", "-classpath", "--class-path");

    private static final String JAR = "-jar";
    private static final List<String> MODULE_PATH = List.of("-p", "--module-path", "--upgrade-module-path");
    /** The other options whose value is the next word. */
    private static final Pattern WITH_VALUE = Pattern.compile(
            "--(add-(modules|opens|exports|reads)|limit-modules|patch-module|enable-native-access|source)");

    private static final Pattern WITH_PATHS = Pattern.compile(
            "(--(?:class|module|upgrade-module)-path=|-Xbootclasspath/a:|-Djava\\.library\\.path=)(.*)");
    private static final Pattern AGENT = Pattern.compile("(-javaagent:|-agentpath:)([^=]+)(.*)");
    /** A word, or the value of an option or a property, with a dot or a slash. */
    private static final Pattern PERHAPS_FILE = Pattern.compile("(-[^=]+=|(?!-))(.*[./].*)");

    public JavaCommand {
        arguments = List.copyOf(arguments);
    }

    /** Empty if the program is not {@code java}. */
    public static Optional<JavaCommand> of(Path program, List<String> arguments) {
        return program.endsWith(JAVA) && !arguments.isEmpty()
                ? Optional.of(new JavaCommand(arguments))
                : Optional.empty();
    }

    /** The {@code java} that Maven and Gradle use too: that of JAVA_HOME, or else that of the PATH. */
    public static Path executable() {
        return Optional.ofNullable(System.getenv("JAVA_HOME"))
                .map(home -> Path.of(home, "bin", JAVA))
                .filter(java -> java.isAbsolute() && Files.isExecutable(java))
                .or(() -> SearchPath.ours().find(JAVA))
                .orElse(Path.of(System.getProperty("java.home"), "bin", JAVA));
    }

    /** The command that does in any directory what this one does in the given directory. */
    public JavaCommand absolute(Path directory) {
        List<String> words = new ArrayList<>();
        for (String word : arguments) {
            boolean isForLauncher = new JavaCommand(words).mainIndex() == words.size();
            words.addAll(isForLauncher && word.startsWith("@") ? argumentFile(word, directory) : List.of(word));
        }
        if (new JavaCommand(words).usesDefaultClassPath()) {
            words.addAll(0, List.of("-cp", Objects.requireNonNullElse(System.getenv("CLASSPATH"), ".")));
        }
        return new JavaCommand(words).withPaths(directory, UnaryOperator.identity());
    }

    /** The words of an {@code @file}. If it can't be read, the word stays, and {@code java} reports it. */
    private static List<String> argumentFile(String word, Path directory) {
        try {
            String text = Files.readString(directory.resolve(word.substring(1)));
            return ShellWords.split(text.replaceAll("(?m)(^|\\s)#.*|\\\\\\R\\s*", ""))
                    .orElse(List.of(word));
        } catch (IOException | InvalidPathException e) {
            return List.of(word);
        }
    }

    private boolean usesDefaultClassPath() {
        int main = mainIndex();
        return main < arguments.size()
                && !arguments.get(main).endsWith(".java")
                && arguments.subList(0, main).stream()
                        .map(option -> option.split("=", 2)[0])
                        .noneMatch(option -> option.equals(JAR) || takesPaths(option));
    }

    private static boolean takesPaths(String option) {
        return CLASS_PATH.contains(option) || MODULE_PATH.contains(option);
    }

    /** The index of the main class, jar, module or source file, after which the program's own arguments follow. */
    private int mainIndex() {
        int index = 0;
        while (index < arguments.size() && arguments.get(index).startsWith("-")) {
            String option = arguments.get(index);
            index += takesPaths(option) || WITH_VALUE.matcher(option).matches() ? 2 : 1;
        }
        return Math.min(index, arguments.size());
    }

    private boolean runsJar() {
        return arguments.subList(0, mainIndex()).contains(JAR);
    }

    /**
     * Replaces each path. A word that need not be a path counts only if it names a file.
     *
     * @param directory the base of relative paths
     * @param change gets absolute paths
     */
    public JavaCommand withPaths(Path directory, UnaryOperator<Path> change) {
        UnaryOperator<String> one = text -> CommandReader.path(directory, text)
                .map(change)
                .map(Path::toString)
                .orElse(text);
        UnaryOperator<String> several =
                text -> Stream.of(text.split(":", -1)).map(one).collect(Collectors.joining(":"));
        int main = mainIndex();
        List<String> words = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i);
            Matcher paths = WITH_PATHS.matcher(word);
            Matcher agent = AGENT.matcher(word);
            Matcher file = PERHAPS_FILE.matcher(word);
            if (i > 0 && i < main && takesPaths(arguments.get(i - 1))) {
                words.add(several.apply(word));
            } else if (i < main && paths.matches()) {
                words.add(paths.group(1) + several.apply(paths.group(2)));
            } else if (i < main && agent.matches()) {
                words.add(agent.group(1) + one.apply(agent.group(2)) + agent.group(3));
            } else if (i == main && runsJar()) {
                words.add(one.apply(word));
            } else if (file.matches()
                    && CommandReader.path(directory, file.group(2))
                            .filter(Files::isRegularFile)
                            .isPresent()) {
                words.add(file.group(1) + one.apply(file.group(2)));
            } else {
                words.add(word);
            }
        }
        return new JavaCommand(words);
    }

    /** The absolute paths that the command names, in order. {@code lib/*} counts as its directory. */
    public List<Path> paths(Path directory) {
        Set<Path> paths = new LinkedHashSet<>();
        JavaCommand unused = withPaths(directory, path -> {
            paths.add(path.endsWith("*") ? path.resolveSibling("") : path);
            return path;
        });
        return List.copyOf(paths);
    }

    /** The existing files and directories that the command reads, including those that its jars refer to. */
    public List<Path> files(Path directory) {
        return paths(directory).stream()
                .flatMap(path -> Stream.concat(Stream.of(path), new Jar(path).declaredClassPath().stream()))
                .filter(Files::exists)
                .distinct()
                .toList();
    }

    /** The class that the command starts; empty if that can't be found. */
    public Optional<MainClass> mainClass(Path directory) {
        if (mainIndex() == arguments.size()) {
            return Optional.empty();
        }
        String main = arguments.get(mainIndex());
        return files(directory).stream()
                .flatMap(entry -> Stream.concat(Stream.of(entry), Jar.allIn(entry).stream()))
                .flatMap(entry -> mainClassIn(entry, main, directory).stream())
                .findFirst();
    }

    private Optional<MainClass> mainClassIn(Path entry, String main, Path directory) {
        try {
            if (!runsJar()) {
                return MainClass.named(main, entry);
            }
            return entry.equals(directory.resolve(main).normalize())
                    ? new Jar(entry).mainClasses().stream().findFirst()
                    : Optional.empty();
        } catch (IOException | InvalidPathException e) {
            // This file is no jar.
            return Optional.empty();
        }
    }
}
