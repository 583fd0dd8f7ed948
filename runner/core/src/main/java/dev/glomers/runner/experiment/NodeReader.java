package dev.glomers.runner.experiment;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.protocol.Programs;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads a node that needs no directory of its own: a program's name, an executable's path from the experiment's
 * directory, or a map with {@code args}. {@link SubmissionReader} checks the keys of such a map first.
 */
record NodeReader(Path folder) {
    private static final String EXPECTED = ExperimentKeys.expected("node");

    Optional<Case.Node> read(Yaml value) {
        if (value instanceof Yaml.Mapping mapping) {
            return full(mapping);
        }
        if (value instanceof Yaml.Sequence) {
            return value.refuse(EXPECTED, "write it as {command: [./your-node, ...]}");
        }
        if (value.asText(EXPECTED).isEmpty() || !(value instanceof Yaml.Scalar scalar)) {
            return Optional.empty();
        }
        return scalar.text().contains("/")
                ? command(List.of(scalar), new TreeMap<>())
                : program(scalar, new TreeMap<>());
    }

    private Optional<Case.Node> full(Yaml.Mapping node) {
        Optional<Yaml> program = node.get("program");
        Optional<Yaml> command = node.get("command");
        SortedMap<String, Yaml.Scalar> arguments = arguments(node);
        if (program.isPresent() == command.isPresent()) {
            return node.position()
                    .refuseWhole(
                            program.isEmpty() ? "neither program nor command" : "both program and command",
                            "one of them; the example nodes are " + String.join(", ", Programs.names()),
                            program.isEmpty()
                                    ? "add program: with the name of an example node, or command: ./your-node"
                                    : "remove one of them: program names an example node, and command any executable");
        }
        if (program.isPresent()) {
            return program.filter(value -> value.asText("the name of a program").isPresent())
                    .flatMap(value -> program((Yaml.Scalar) value, arguments));
        }
        List<Yaml.Scalar> line = commandLine(command.orElseThrow());
        if (line.isEmpty()) {
            return Optional.empty();
        }
        NodeArgumentWarnings.warn(line.subList(1, line.size()), folder);
        NodeArgumentWarnings.warn(node.get("args"));
        return command(line, arguments);
    }

    /** The values below {@code args} by name, without dashes. */
    static SortedMap<String, Yaml.Scalar> arguments(Yaml.Mapping node) {
        SortedMap<String, Yaml.Scalar> arguments = new TreeMap<>();
        node.entries("args", "a map of arguments, without dashes, to values").forEach((name, entry) -> {
            if (name.startsWith("-")) {
                String fix = "write " + name.replaceFirst("^-+", "") + ": Glomers adds the --";
                entry.key().refuse("\"" + name + "\"", "a name", fix);
            }
            entry.value().asValue("a single value").ifPresent(value -> arguments.put(name, value));
        });
        return arguments;
    }

    static List<Yaml.Scalar> commandLine(Yaml value) {
        String expected = "a path, or a list of a path and arguments";
        if (value instanceof Yaml.Scalar scalar) {
            return value.asText(expected).isPresent() ? NodeShorthand.words(scalar) : List.of();
        }
        return CommandReader.words(value, expected);
    }

    private Optional<Case.Node> program(Yaml.Scalar name, SortedMap<String, Yaml.Scalar> arguments) {
        if (Programs.names().contains(name.text())) {
            return Optional.of(new Case.Node(name, new NodeSpec.Program(name.text(), List.of()), arguments));
        }
        String expected = "one of " + String.join(", ", Programs.names());
        return name.refuse("the unknown program \"" + name.text() + "\"", expected, fixForProgram(name.text()));
    }

    private Optional<Case.Node> command(List<Yaml.Scalar> line, SortedMap<String, Yaml.Scalar> arguments) {
        Yaml.Scalar first = line.get(0);
        List<String> fixed = words(line.subList(1, line.size()));
        return CommandReader.ofExperiment(folder)
                .executable(first, first.text())
                .map(file -> new Case.Node(first, new NodeSpec.Command(file, fixed), arguments));
    }

    /** Words of a command, in which ~/ is the home directory, as on a command line. */
    static List<String> words(List<Yaml.Scalar> line) {
        return line.stream().map(word -> ShellWords.withHome(word.text())).toList();
    }

    /** What to write instead of a text that is not the name of one of our programs. */
    private static String fixForProgram(String written) {
        List<String> words = CommandReader.split(written);
        String first = words.get(0);
        if (words.size() > 1 && Programs.names().contains(first)) {
            return "put arguments below args: {program: " + first + ", args: {...}}";
        }
        return CommandReader.fixForInstalledProgram(words)
                .or(() -> Nearest.to(written.strip(), Programs.names()).map(near -> "did you mean " + near + "?"))
                .orElse("for your own executable, write its path: ./" + first);
    }
}
