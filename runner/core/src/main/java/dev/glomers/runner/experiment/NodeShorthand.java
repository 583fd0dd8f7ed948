package dev.glomers.runner.experiment;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.runner.programs.jvm.JavaCommand;
import dev.glomers.runner.programs.project.Projects;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Expands the short forms of a node in an experiment: a jar, a line with {@code java}, and a project's directory. */
final class NodeShorthand {
    private static final String COMMAND = "command";
    private static final String BUILD = "build";

    private NodeShorthand() {}

    /** The node as a map. With {@code build: auto}, the command defaults to the project in the node's directory. */
    static Yaml.Mapping asMap(Yaml value) {
        if (!(value instanceof Yaml.Mapping node)) {
            return new Yaml.Mapping(value.position(), Map.of(COMMAND, new Yaml.Entry(value.position(), value)));
        }
        boolean isAuto =
                text(node, BUILD).filter(NodeSetup.NodeBuild.AUTO::equals).isPresent();
        return isAuto && !node.has(COMMAND) && !node.has("challenges") ? with(node, COMMAND, ".") : node;
    }

    /**
     * The value of {@code node} or of an entry of {@code nodes}, with {@code build: auto} if it names a project. The
     * directories that {@code from} finds are other people's code, so they are built only if the experiment says so.
     */
    static Yaml expanded(Yaml value, Path experimentDirectory) {
        if (value instanceof Yaml.Sequence) {
            return value;
        }
        Yaml.Mapping node = asMap(value);
        Path directory = text(node, "cwd")
                .flatMap(cwd -> CommandReader.path(experimentDirectory, cwd))
                .orElse(experimentDirectory);
        List<Yaml> commands = new ArrayList<>(node.get(COMMAND).stream().toList());
        if (node.get("challenges").orElse(null) instanceof Yaml.Mapping challenges) {
            challenges.entries().values().forEach(entry -> commands.add(entry.value()));
        }
        boolean namesProject = commands.stream()
                .map(NodeShorthand::firstWord)
                .filter(NodeShorthand::isPath)
                .flatMap(word -> CommandReader.path(directory, word).stream())
                .anyMatch(path -> !Projects.at(path).isEmpty());
        if (namesProject && !node.has(BUILD) && !node.has("program")) {
            return with(node, BUILD, NodeSetup.NodeBuild.AUTO);
        }
        return runsOnJvm(node) ? node : value;
    }

    /** Whether the first word of a command is a path, and not the name of an example node or of an installed program. */
    static boolean isPath(String word) {
        return word.contains("/") || word.endsWith(".jar") || word.equals(".") || word.equals("..");
    }

    static boolean runsOnJvm(Yaml.Mapping node) {
        String first = node.get(COMMAND).map(NodeShorthand::firstWord).orElse("");
        return first.endsWith(".jar") || isJava(first);
    }

    /** The words of a line that begins with {@code java}. Any other text is one path, which may have spaces. */
    static List<Yaml.Scalar> words(Yaml.Scalar line) {
        List<String> words = ShellWords.split(line.text()).orElse(List.of());
        return words.size() > 1 && isJava(words.get(0))
                ? words.stream()
                        .map(word -> new Yaml.Scalar(line.position(), word, Yaml.Kind.TEXT))
                        .toList()
                : List.of(line);
    }

    private static boolean isJava(String word) {
        return word.equals(JavaCommand.JAVA) || word.endsWith("/bin/" + JavaCommand.JAVA);
    }

    /** Empty if the command has a wrong type, which its reader reports. */
    private static String firstWord(Yaml command) {
        if (command instanceof Yaml.Sequence list && !list.items().isEmpty()) {
            return list.items().get(0) instanceof Yaml.Scalar first ? first.text() : "";
        }
        return command instanceof Yaml.Scalar line ? words(line).get(0).text() : "";
    }

    private static Optional<String> text(Yaml.Mapping node, String key) {
        return node.get(key).orElse(null) instanceof Yaml.Scalar value ? Optional.of(value.text()) : Optional.empty();
    }

    private static Yaml.Mapping with(Yaml.Mapping node, String key, String text) {
        Yaml value = new Yaml.Scalar(node.position(), text, Yaml.Kind.TEXT);
        return new Yaml.Mapping(node.position(), Map.of(key, new Yaml.Entry(node.position(), value))).over(node);
    }
}
