package dev.glomers.runner.cli.selection;

import dev.glomers.bench.process.os.DryRun;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.OwnNodes.Variant;
import dev.glomers.runner.experiment.discovery.Assignment;
import dev.glomers.runner.experiment.discovery.Challenge;
import dev.glomers.runner.experiment.discovery.NoNode;
import dev.glomers.runner.experiment.discovery.NodeFiles;
import dev.glomers.runner.experiment.discovery.Probes;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.support.DisplayWidth;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * {@code --node DIRECTORY}: finds the program for each challenge, and tells the user what it starts and what it chose.
 *
 * @param text the flag's value, as the user wrote it
 * @param directory can also be a file that a project makes
 * @param out takes lines for the user
 */
public record NodeDirectory(String text, Path directory, NodeFiles files, Probes probes, Consumer<String> out) {
    private static final int MAX_LISTED = 5;

    /** Prints lines so that they keep their indentation when they are folded. */
    public static Consumer<String> printer(Terminal terminal) {
        return line -> {
            String words = line.stripLeading();
            String indent = line.substring(0, line.length() - words.length());
            boolean fits = DisplayWidth.width(line) <= terminal.width().orElse(Integer.MAX_VALUE);
            (fits ? List.of(Terminal.printable(line)) : terminal.folded(Terminal.printable(words), indent))
                    .forEach(terminal::println);
        };
    }

    /** Whether the user has named one program, which then takes all cells. */
    boolean isOneFile() {
        return !Files.isDirectory(directory) && files.nodes().size() == 1;
    }

    /** The only program, or the best one for a workload. */
    NodeSpec.Command only(NodeSpec.Command named, Optional<String> workload) {
        requireNodes();
        if (!files.unbuilt().isEmpty()) {
            throw error("programs that were not built; repair them, or name the one to test", List.of());
        }
        List<Path> best = files.nodes();
        if (best.size() > 1 && workload.isPresent()) {
            List<Challenge> asked = List.of(new Challenge("", workload.get(), List.of()));
            best =
                    choose(new Assignment(directory, files, asked, probes), asked)
                            .getOrDefault(asked.get(0), List.of())
                            .stream()
                            .filter(files.nodes()::contains)
                            .toList();
        }
        if (best.size() == 1) {
            return files.command(named, best.get(0));
        }
        String found = (best.isEmpty() ? "no program" : "several programs")
                + workload.map(name -> " for " + name).orElse("");
        throw error(
                found + "; name the one to test:",
                (best.isEmpty() ? files.nodes() : best)
                        .stream().map(program -> flag("", shown(program))).toList());
    }

    private void requireNodes() {
        if (files.nodes().isEmpty()) {
            UnusableNodeException none = NoNode.inDirectory(directory);
            throw error(
                    files.unusable().isEmpty() ? none.found() + "; " + none.fix() : "no Maelstrom node that can run",
                    notStarted());
        }
    }

    /** Returns the nodes by the ids of the cells. A cell without a program is missing. */
    Map<String, List<Variant>> assign(NodeSpec.Command named, List<Cell> wanted, List<Cell> all) {
        requireNodes();
        out.accept("Found " + Plural.of(files.nodes().size(), "node program") + " in " + shown(directory)
                + (DryRun.isActive()
                        ? ". A dry run starts none of them and goes by their names, so a real run may choose differently:"
                        : ". To see which workloads they support, Glomers may start each briefly:"));
        out.accept("  " + files.nodes().stream().map(this::relative).collect(Collectors.joining(", ")));
        if (!files.interpreted().isEmpty()) {
            out.accept("These scripts cannot start by themselves, so Glomers passes them to their interpreter: "
                    + files.interpreted().keySet().stream().map(this::relative).collect(Collectors.joining(", "))
                    + ".");
        }
        notStarted().forEach(out);
        List<Challenge> challenges = Challenge.of(all);
        List<Challenge> asked = challenges.stream()
                .filter(challenge -> challenge.cells().stream().anyMatch(wanted::contains))
                .toList();
        Assignment assignment = new Assignment(directory, files, challenges, probes);
        Map<Challenge, List<Path>> chosen = choose(assignment, asked);
        probes.timedOut().stream()
                .filter(files.nodes()::contains)
                .forEach(program -> out.accept("A probe of " + relative(program) + " did not end within "
                        + probes.limits() + ", so the program may support more workloads than were found."));
        Map<String, List<Variant>> byCell = new LinkedHashMap<>();
        Map<Challenge, List<Path>> decided = new LinkedHashMap<>(chosen);
        chosen.forEach((challenge, programs) -> {
            if (!programs.isEmpty()) {
                List<Variant> nodes = variants(named, programs);
                challenge.cells().forEach(cell -> byCell.put(cell.id(), nodes));
            } else {
                assignment.undecided(challenge).ifPresent(missing -> {
                    challenge.cells().forEach(cell -> byCell.put(cell.id(), Variant.only(missing)));
                    decided.remove(challenge);
                });
            }
        });
        if (!decided.isEmpty()) {
            print(decided);
        }
        files.nodes().stream().filter(probes::hasAnsweredNothing).findFirst().ifPresent(this::printHowToSelectWorkload);
        return byCell;
    }

    /** Some solvers have one program for all challenges, which does nothing until it is told its workload. */
    private void printHowToSelectWorkload(Path program) {
        out.accept(relative(program) + " answered no workload. If an argument selects its workload, pass it as in "
                + "--node \"3=" + shown(program)
                + " broadcast\". If an option of the compiler does, add --build COMMAND.");
    }

    /** Programs that fit equally well are all tested, since choosing one could hide a broken solution. */
    private List<Variant> variants(NodeSpec.Command named, List<Path> programs) {
        if (programs.size() == 1) {
            return Variant.only(nodeOf(named, programs.get(0)));
        }
        boolean namesDiffer =
                programs.stream().map(Path::getFileName).distinct().count() == programs.size();
        return programs.stream()
                .map(program -> new Variant(
                        namesDiffer ? String.valueOf(program.getFileName()) : relative(program),
                        nodeOf(named, program)))
                .toList();
    }

    private NodeSpec nodeOf(NodeSpec.Command named, Path program) {
        return files.problem(program)
                .<NodeSpec>map(why -> new NodeSpec.Missing(CellStatus.NOT_BUILT, shown(program) + " " + why + "."))
                .orElseGet(() -> files.command(named, program));
    }

    private Map<Challenge, List<Path>> choose(Assignment assignment, List<Challenge> asked) {
        try {
            return assignment.choose(asked);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError("--node " + text + ": the search for programs was interrupted");
        }
    }

    private List<String> notStarted() {
        List<String> lines = new ArrayList<>();
        files.unusable().entrySet().stream()
                .limit(MAX_LISTED)
                .forEach(file -> lines.add(
                        relative(file.getKey()) + " looks like a node, but can't run: " + file.getValue() + "."));
        if (files.unusable().size() > MAX_LISTED) {
            lines.add("... and " + (files.unusable().size() - MAX_LISTED) + " more that can't run.");
        }
        List<Path> others = files.passedOver();
        if (!others.isEmpty()) {
            String some = others.stream().limit(MAX_LISTED).map(this::relative).collect(Collectors.joining(", "));
            lines.add("Not started, because nothing shows that they are nodes: " + some
                    + (others.size() > MAX_LISTED ? " and " + (others.size() - MAX_LISTED) + " more." : "."));
        }
        return lines;
    }

    private void print(Map<Challenge, List<Path>> chosen) {
        Map<List<Path>, String> labels = labels(chosen);
        String missing = labels.remove(List.of());
        if (labels.isEmpty()) {
            throw error(
                    "no program for " + missing,
                    List.of("To test a program anyway, and to see how it fails, name it: "
                            + flag(firstId(chosen), "PATH")));
        }
        int width = labels.values().stream().mapToInt(String::length).max().orElse(0);
        out.accept("The programs for the challenges:");
        labels.forEach((programs, label) -> out.accept("  " + label + " ".repeat(width - label.length() + 2)
                + programs.stream().map(this::relative).collect(Collectors.joining(" and "))));
        if (missing != null) {
            out.accept("Skipped, because no program was found for them: " + missing + ". To name one, add "
                    + flag(firstId(chosen), "PATH") + ".");
        }
    }

    private static String firstId(Map<Challenge, List<Path>> chosen) {
        return chosen.entrySet().stream()
                .filter(each -> each.getValue().isEmpty())
                .map(each -> each.getKey().id())
                .findFirst()
                .orElse("");
    }

    /** The challenges that have the same programs, as a list such as {@code 3a,3b}. */
    private static Map<List<Path>, String> labels(Map<Challenge, List<Path>> chosen) {
        Map<List<Path>, String> labels = new LinkedHashMap<>();
        chosen.forEach(
                (challenge, programs) -> labels.merge(programs, challenge.label(), (one, next) -> one + "," + next));
        return labels;
    }

    private static String flag(String challenges, String path) {
        return "--node " + (challenges.isEmpty() ? "" : challenges + "=") + path;
    }

    private String relative(Path file) {
        return file.startsWith(directory) && !file.equals(directory)
                ? directory.relativize(file).toString()
                : shown(file);
    }

    /** A path as the user can type it. */
    private static String shown(Path file) {
        Path here = Path.of("").toAbsolutePath();
        return ShellWords.quoted(file.startsWith(here) ? "./" + here.relativize(file) : file.toString());
    }

    private UserError error(String found, List<String> details) {
        return new UserError("--node " + text + ": found " + found
                + details.stream().map(line -> "\n    " + line).collect(Collectors.joining()));
    }
}
