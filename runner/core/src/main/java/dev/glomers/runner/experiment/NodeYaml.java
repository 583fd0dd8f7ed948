package dev.glomers.runner.experiment;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a node as a line that the user can paste into an experiment. */
public final class NodeYaml {
    /** Words that YAML reads as they are, also inside a list. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./=+-][A-Za-z0-9_./=+@%-]*");

    private NodeYaml() {}

    /** For example {@code node: {program: broadcast, args: {strategy: star}}}. */
    public static String of(NodeSpec node) {
        if (node instanceof NodeSpec.Services) {
            return named(node.arguments()).entrySet().stream()
                    .map(each -> word("args." + each.getKey()) + ": [" + word(each.getValue()) + "]")
                    .collect(Collectors.joining(", ", "matrix: {", "}"));
        }
        return node instanceof NodeSpec.Command command ? ofCommand(command) : ofProgram(node);
    }

    private static String ofProgram(NodeSpec program) {
        Map<String, String> named = named(program.arguments());
        return "node: {program: " + program.label() + (named.isEmpty() ? "" : ", args: " + map(named)) + "}";
    }

    private static Map<String, String> named(List<String> arguments) {
        Map<String, String> named = new LinkedHashMap<>();
        for (int i = 0; i + 1 < arguments.size(); i += 2) {
            named.put(arguments.get(i).replaceFirst("^--", ""), arguments.get(i + 1));
        }
        return named;
    }

    private static String ofCommand(NodeSpec.Command command) {
        List<String> words = new ArrayList<>(List.of(word(command.executable().toString())));
        command.arguments().forEach(argument -> words.add(word(argument)));
        String entries = "command: [" + String.join(", ", words) + "]";
        if (command.workplace().isEmpty()) {
            return "node: {" + entries + "}";
        }
        NodeSetup setup = command.workplace().get();
        entries += ", cwd: " + word(setup.folder().toString());
        if (!setup.environment().isEmpty()) {
            entries += ", env: " + map(setup.environment());
        }
        entries += setup.user().map(user -> ", user: " + word(user)).orElse("");
        return setup.node().equals(NodeSetup.UNNAMED)
                ? "node: {" + entries + "}"
                : "nodes: {" + word(setup.node()) + ": {" + entries + "}}";
    }

    private static String map(Map<String, String> entries) {
        return entries.entrySet().stream()
                .map(each -> word(each.getKey()) + ": " + word(each.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String word(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "''") + "'";
    }
}
