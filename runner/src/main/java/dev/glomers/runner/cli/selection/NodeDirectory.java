package dev.glomers.runner.cli.selection;

import dev.glomers.bench.process.os.DryRun;
import dev.glomers.bench.process.tracer.NodeInputs;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Challenges;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.OwnNodes.Variant;
import dev.glomers.runner.programs.choice.Candidate;
import dev.glomers.runner.programs.choice.Candidates;
import dev.glomers.runner.programs.choice.Challenge;
import dev.glomers.runner.programs.choice.Choice;
import dev.glomers.runner.programs.choice.NoNode;
import dev.glomers.runner.programs.choice.Probes;
import dev.glomers.runner.programs.choice.PythonModule;
import dev.glomers.runner.programs.fate.Fate;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.project.Projects;
import dev.glomers.runner.run.CellInputs;
import dev.glomers.runner.support.DisplayWidth;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * {@code --node DIRECTORY}: finds the program for each challenge, and tells the user the fate of each.
 *
 * @param text the flag's value, as the user wrote it
 * @param directory can also be a file that a project makes
 * @param out takes lines for the user
 */
public record NodeDirectory(String text, Path directory, Candidates candidates, Probes probes, Consumer<String> out) {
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
        return !Files.isDirectory(directory) && candidates.possibleNodes().size() == 1;
    }

    /** The only program, or the best one for a workload. */
    NodeSpec.Command only(NodeSpec.Command named, Optional<String> workload) {
        requireNodes();
        List<Candidate> best = candidates.possibleNodes();
        if (best.stream().anyMatch(program -> program.kind() == Candidate.Kind.UNBUILT)) {
            throw error("programs that were not built; repair them, or name the one to test", List.of());
        }
        if (best.size() > 1 && workload.isPresent()) {
            Challenge asked = Challenge.ofCase("", workload.get());
            best = choose(List.of(asked), List.of(asked)).narrowed().of(asked);
        } else if (best.stream().anyMatch(program -> program.kind() != Candidate.Kind.AUXILIARY)) {
            best = best.stream()
                    .filter(program -> program.kind() != Candidate.Kind.AUXILIARY)
                    .toList();
        }
        if (best.size() == 1) {
            if (!best.get(0).canStart()) {
                throw error("no Maelstrom node that can run", remarks(best));
            }
            return named.running(best.get(0));
        }
        String found = (best.isEmpty() ? "no program" : "several programs")
                + workload.map(name -> " for " + name).orElse("");
        List<Candidate> offered = best.isEmpty() ? candidates.possibleNodes() : best;
        throw error(
                found + "; name the one to test:",
                offered.stream()
                        .map(program -> "--node " + shown(program.file()))
                        .toList());
    }

    private void requireNodes() {
        if (candidates.possibleNodes().isEmpty()) {
            UnusableNodeException none = NoNode.inDirectory(directory);
            List<String> details = new ArrayList<>(
                    List.of(
                            "You can also give each challenge its command, as in --node \"1=tsx echo.ts\" --node 3=./broadcast.sh."));
            details.addAll(remarks(candidates.all()));
            throw error(none.found() + "; " + none.fix(), details);
        }
        if (candidates.startable().isEmpty()) {
            throw error("no Maelstrom node that can run", remarks(candidates.possibleNodes()));
        }
    }

    private List<String> remarks(List<Candidate> some) {
        return some.stream()
                .limit(MAX_LISTED)
                .map(each -> relative(each.file()) + ": " + each.remark())
                .toList();
    }

    /** What another machine needs in order to probe and test these programs. */
    NodeInputs inputs(NodeSpec.Command named) {
        List<NodeSpec.Command> nodes = candidates.all().stream()
                .filter(Candidate::canStart)
                .map(named::running)
                .toList();
        return CellInputs.ofNodes(nodes).and(NodeInputs.ofFiles(List.of(directory)));
    }

    /** Chooses the programs for the wanted cells, and prints their fates. */
    Choice assign(List<Cell> wanted, List<Cell> all) {
        requireNodes();
        Choice choice = choose(Challenges.of(all), Challenges.of(wanted));
        if (DryRun.isActive()) {
            out.accept("A dry run starts no program and goes by their names, so a real run may choose differently.");
        }
        FateTable.lines(choice.fates("", directory)).forEach(out);
        howToFindModules(choice).or(() -> howToSelectWorkload(choice)).ifPresent(out);
        List<Challenge> open = Challenges.of(wanted).stream()
                .filter(each -> choice.of(each).isEmpty())
                .toList();
        if (!open.isEmpty()) {
            String labels = open.stream().map(Challenge::label).distinct().collect(Collectors.joining(","));
            String flag =
                    "--node " + (open.get(0).id().isEmpty() ? "" : open.get(0).id() + "=") + "PATH";
            if (open.size() == choice.programs().size()) {
                throw error(
                        "no program for " + labels,
                        List.of("To test a program anyway, and to see how it fails, name it: " + flag));
            }
            out.accept("No program for " + labels + ". To name one, add " + flag + ".");
        }
        return choice;
    }

    /** Python finds only the modules beside a script that starts by itself, so its author must have set a variable. */
    private Optional<String> howToFindModules(Choice choice) {
        return candidates.all().stream()
                .filter(program -> program.canStart() && program.script().isEmpty())
                .filter(program -> choice.findingOf(program).fate() == Fate.BROKEN)
                .flatMap(program -> PythonModule.searchPathOf(program.file(), directory)
                        .map(root -> relative(program.file())
                                + " imports a module of another directory. If Python does not find it, run: export PYTHONPATH="
                                + ShellWords.quoted(root))
                        .stream())
                .findFirst();
    }

    /** Some solvers have one program for all challenges, which does nothing until it is told its workload. */
    private Optional<String> howToSelectWorkload(Choice choice) {
        List<Candidate> nodes = candidates.all().stream()
                .filter(program ->
                        program.canStart() && choice.findingOf(program).fate() != Fate.NO_NODE)
                .toList();
        if (nodes.size() != 1 || choice.findingOf(nodes.get(0)).fate() != Fate.BROKEN) {
            return Optional.empty();
        }
        return Optional.of("If an argument selects the workload, pass it as in --node \"3=" + command(nodes.get(0))
                + " broadcast\".");
    }

    private static String command(Candidate program) {
        String target = program.module().map(module -> "-m " + module.name()).orElse(shown(program.file()));
        return program.script().isEmpty() ? target : program.executable().getFileName() + " " + target;
    }

    /** Programs that fit equally well are all tested, since choosing one could hide a broken solution. */
    List<Variant> variants(NodeSpec.Command named, List<Candidate> programs) {
        if (programs.size() == 1) {
            return Variant.only(nodeOf(named, programs.get(0)));
        }
        List<String> names = distinctNames(
                programs.stream().map(each -> relative(each.file())).toList());
        return IntStream.range(0, programs.size())
                .mapToObj(i -> new Variant(names.get(i), nodeOf(named, programs.get(i))))
                .toList();
    }

    /** The last part in which all paths differ, such as the directories of a/main.py and b/main.py, or else the paths. */
    private static List<String> distinctNames(List<String> paths) {
        List<String[]> parts = paths.stream().map(path -> path.split("/")).toList();
        int depth = parts.stream().mapToInt(path -> path.length).min().orElse(0);
        return IntStream.rangeClosed(1, depth)
                .mapToObj(fromEnd ->
                        parts.stream().map(path -> path[path.length - fromEnd]).toList())
                .filter(names -> Set.copyOf(names).size() == paths.size())
                .findFirst()
                .orElse(paths);
    }

    private static NodeSpec nodeOf(NodeSpec.Command named, Candidate program) {
        return program.canStart()
                ? named.running(program)
                : new NodeSpec.Missing(CellStatus.NOT_BUILT, shown(program.file()) + " is broken. " + program.remark());
    }

    private Choice choose(List<Challenge> all, List<Challenge> wanted) {
        try {
            return Choice.among(candidates, all, wanted, probes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError("--node " + text + ": the search for programs was interrupted");
        }
    }

    private String relative(Path file) {
        return file.startsWith(directory) && !file.equals(directory)
                ? directory.relativize(Projects.plainPath(file)).toString()
                : shown(file);
    }

    /** A path as the user can type it. */
    private static String shown(Path program) {
        Path file = Projects.plainPath(program);
        Path here = Path.of("").toAbsolutePath();
        return ShellWords.quoted(file.startsWith(here) ? "./" + here.relativize(file) : file.toString());
    }

    private UserError error(String found, List<String> details) {
        return new UserError("--node " + text + ": found " + found
                + details.stream().map(line -> "\n    " + line).collect(Collectors.joining()));
    }
}
