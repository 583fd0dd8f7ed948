package dev.glomers.runner.cli.selection;

import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.process.program.ShellSecrets;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.choice.Challenge;
import dev.glomers.runner.programs.project.Projects;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;

/** Writes the nodes of a command line as an experiment for the current directory, with which nothing is guessed. */
final class KeptChoice {
    private static final String HEAD = """
            # The program for each challenge. Edit and commit this file, and run it with: glomers run %s
            # A program with arguments is written as node: {command: [./my-node, broadcast]}
            cases:
            """.formatted(ProgramFates.EXPERIMENT);

    private final Path here = Path.of("").toAbsolutePath();
    private final String build;
    private final Map<NodeSpec.Command, Set<Challenge>> challenges = new LinkedHashMap<>();

    /** @param build the command of {@code --build}; may be empty */
    KeptChoice(String build) {
        this.build = build;
    }

    void add(NodeSpec.Command node, List<Challenge> its) {
        its.forEach(challenge ->
                challenges.computeIfAbsent(node, key -> new LinkedHashSet<>()).add(challenge));
    }

    /** Empty unless all tests are challenges of Gossip Glomers, which an experiment can name by their ids. */
    Optional<String> text() {
        if (!challenges.values().stream().allMatch(Challenge.OF_GOSSIP_GLOMERS::containsAll)) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>();
        Set<Challenge> taken = new LinkedHashSet<>();
        challenges.forEach((node, its) -> {
            List<String> ids = its.stream().map(Challenge::id).toList();
            // Two cases for one challenge need different names.
            String prefix = ids.size() == 1 ? ids.get(0) + "-" : "";
            String name = Collections.disjoint(taken, its) ? "" : ", name: " + prefix + "program" + (lines.size() + 1);
            taken.addAll(its);
            lines.add("  - {challenge: " + oneOrList(ids) + name + ", node: " + yaml(node) + "}\n");
        });
        return Optional.of(HEAD + String.join("", lines));
    }

    private String yaml(NodeSpec.Command node) {
        Path folder = node.workplace().map(NodeSetup::folder).orElse(here);
        Path program = Projects.plainPath(node.program());
        boolean isInstalled = !program.startsWith(here) && SearchPath.ours().contains(program);
        List<String> words = new ArrayList<>(List.of(isInstalled ? node.label() : from(folder, program)));
        node.arguments().forEach(word -> words.add(word.startsWith("/") ? from(folder, Path.of(word)) : word));
        words.replaceAll(KeptChoice::quoted);
        String keys = "";
        // Without a directory, an executable would not find the files among its arguments.
        if (!folder.equals(here)
                || (!isInstalled && node.arguments().stream().anyMatch(word -> word.startsWith("/")))) {
            keys += ", cwd: " + quoted(from(here, folder));
        }
        if (!build.isEmpty()) {
            String back = folder.equals(here) ? "" : "cd " + ShellWords.quoted(folder.relativize(here)) + " && ";
            keys += ", build: "
                    + quoted(back + ShellSecrets.hide(List.of(build)).get(0));
        }
        return keys.isEmpty() && words.size() == 1 && !isInstalled
                ? words.get(0)
                : "{command: [" + String.join(", ", words) + "]" + keys + "}";
    }

    private static String from(Path folder, Path file) {
        return file.startsWith(folder)
                ? "./" + folder.relativize(file)
                : PrivatePaths.around(folder).shorten(file.toString());
    }

    private static String oneOrList(List<String> words) {
        return words.size() == 1 ? words.get(0) : "[" + String.join(", ", words) + "]";
    }

    /** A string of JSON is one of YAML too. */
    private static String quoted(String word) {
        return word.matches("(?!null$)(\\./|/|-?[a-z])[\\w./-]*")
                ? word
                : JsonMapper.shared().writeValueAsString(word);
    }
}
