package dev.glomers.bench.input;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.bench.support.json.JsonLayout;
import dev.glomers.bench.support.json.RecordWriter;
import dev.glomers.bench.support.json.Redaction;
import dev.glomers.checkers.history.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes scenario files together with the test that they describe. Paths are relative to the file. */
public final class ScenarioFile {
    private static final List<String> FLAGS_WITH_FILES =
            List.of("--bin", "--system", "--cwd", "--env", "--nodes-file", "-w", "--workload", SecretNames.FLAG);

    /** A larger file is a recording, which is not worth reading twice. */
    private static final int MAX_COMMENTED_BYTES = 16 << 20;

    private ScenarioFile() {}

    /** The flags of a scenario's {@code test} line with usable paths, and warnings about how files were found. */
    record Flags(List<String> words, List<String> notes) {}

    /**
     * Reads a scenario. A relative name starts in the working directory.
     *
     * @throws InvalidTestException if the file is empty or can't be read
     * @throws ScenarioException if a line of the file is wrong
     */
    public static Scenario read(String name, Path workingDirectory) {
        String found;
        try {
            Scenario scenario = Scenario.read(name, workingDirectory.resolve(name));
            List<List<?>> parts = List.of(scenario.flags(), scenario.events(), scenario.messages());
            if (scenario.seed().isPresent()
                    || scenario.plan().isPresent()
                    || parts.stream().anyMatch(part -> !part.isEmpty())) {
                return scenario;
            }
            found = "it is empty";
        } catch (IOException e) {
            found = FileErrors.reason(e);
        }
        throw new InvalidTestException("Failed to read \"--scenario " + name + "\": " + found);
    }

    /** The text, with its comments, of the file from which a scenario was read. Empty for any other scenario. */
    public static String textOf(Scenario scenario) {
        return textOf(scenario, Path.of(""));
    }

    /** The same for a scenario whose name starts in this directory. */
    static String textOf(Scenario scenario, Path workingDirectory) {
        try {
            Path file = workingDirectory.resolve(scenario.name());
            if (!Files.isRegularFile(file) || Files.size(file) > MAX_COMMENTED_BYTES) {
                return "";
            }
            String text = TextFile.read(file, MAX_COMMENTED_BYTES);
            // A relative name may start in another directory, and then belong to another file here.
            return Scenario.read(scenario.name(), text).events().equals(scenario.events()) ? text : "";
        } catch (InvalidPathException | ScenarioException e) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces a file at once, so that a process that is killed leaves either the old scenario or the new one. */
    public static void write(Path file, TestPlan plan, Scenario scenario) throws IOException {
        write(file, plan, scenario, Optional.empty());
    }

    /** The same for a scenario that may have been shrunk from a whole test. */
    public static void write(Path file, TestPlan plan, Scenario scenario, Optional<UnshrunkTest> unshrunk)
            throws IOException {
        String text = text(file, plan, scenario) + "\n"
                + unshrunk.map(test -> test.line() + "\n").orElse("") + ScenarioFormat.line() + "\n"
                + WrittenBy.line() + "\n";
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            // A link or a device, such as /dev/stdout, must stay what it is.
            Files.writeString(file, text);
            return;
        }
        Path temporary = file.resolveSibling("." + file.getFileName() + ".tmp");
        Files.createDirectories(ProjectRoot.directoryOf(file));
        Files.writeString(temporary, text);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * The text that {@link #write} writes before its last comments. It has flags if they can express the plan,
     * and the plan's JSON otherwise. Nodes that are Java objects without a name can't be described at all.
     */
    public static String text(Path file, TestPlan plan, Scenario scenario) {
        PathWriter paths = new PathWriter(file);
        // Flags cannot say how a node is built, which a regression test that is made from this file has to know.
        boolean isBuilt =
                plan.origin().filter(origin -> !origin.build().isEmpty()).isPresent();
        Optional<List<String>> flags = PlanFlags.canExpress(plan) && !isBuilt
                ? Optional.of(PlanFlags.forScenario(plan, paths))
                : Optional.empty();
        boolean hasUnnamedNodes = plan.roles().stream()
                .anyMatch(role -> role.launch() instanceof Launch.InThisJvm java
                        && java.command().isEmpty());
        if (flags.isPresent() || hasUnnamedNodes) {
            return scenario.withPlan(Optional.empty())
                    .withFlags(flags.orElse(List.of()))
                    .text();
        }
        ObjectNode json = RecordWriter.write(SavedPlan.forScenario(plan));
        json.remove(Fingerprint.KEY);
        StoredSecrets.hide(json, plan);
        PlanPaths.makeRelative(json, paths);
        InstalledPrograms.makePortable(json, SearchPath.ours());

        return scenario.withFlags(List.of())
                .withPlan(Optional.of(JsonLayout.format(
                        Redaction.of(json, PrivateChecksums::published).published())))
                .text();
    }

    /**
     * The text for a file that follows later changes of the system: it names the experiment of the plan's services.
     *
     * @param plan one that flags can express, or whose services are as its origin describes them
     */
    public static String textWithFlags(Path file, TestPlan plan, Scenario scenario) {
        return scenario.withPlan(Optional.empty())
                .withFlags(PlanFlags.forScenario(plan, new PathWriter(file)))
                .text();
    }

    /** The test of a scenario that was read from this file. Empty if the scenario contains no plan. */
    static Optional<PreparedTest> plannedTest(Scenario scenario, Path file, Path workingDirectory) {
        if (scenario.plan().isEmpty()) {
            return Optional.empty();
        }
        PreparedTest test = PlanFile.read(
                scenario.name(), PlanFile.parse(scenario.name(), scenario.plan().get()), file, workingDirectory);
        long seed = scenario.seed().orElse(test.plan().seed());
        return Optional.of(test.withPlan(test.plan().withSeed(seed)).withScenario(scenario));
    }

    /** Resolves the paths in the flags of a scenario that was read from this file. */
    static Flags flags(Scenario scenario, Path file, Path workingDirectory) {
        List<String> words = withSeparateFiles(scenario.flags());
        int end = words.contains("--") ? words.indexOf("--") : words.size();
        PathReader paths = new PathReader(scenario.name(), file, workingDirectory, Optional.empty());
        int cwd = words.subList(0, end).lastIndexOf("--cwd");
        List<Integer> withFiles = new ArrayList<>();
        List<Integer> withText = new ArrayList<>();
        for (int i = 1; i < words.size(); i++) {
            String flag = words.get(i - 1);
            // Beside --cwd, a relative executable starts in that directory, and not in that of the file.
            if (i > end || flag.equals("--env") || (flag.equals("--bin") && cwd >= 0)) {
                withText.add(i);
            } else if (i < end && FLAGS_WITH_FILES.contains(flag)) {
                withFiles.add(i);
            }
        }
        List<String> texts = withText.stream().map(words::get).toList();
        for (int i : withFiles) {
            if (i == cwd + 1) {
                paths.expectIn(words.get(i), texts);
            } else {
                paths.expect(List.of(WorkloadFiles.file(words.get(i)).orElse(words.get(i))));
            }
        }
        paths.expectArguments(texts);
        UnaryOperator<String> resolve = saved -> resolve(saved, paths, file, workingDirectory);
        for (int i : withFiles) {
            boolean isWorkload = List.of("-w", "--workload").contains(words.get(i - 1));
            words.set(i, isWorkload ? WorkloadFiles.mapFile(words.get(i), resolve) : resolve.apply(words.get(i)));
        }
        withText.forEach(i -> words.set(i, paths.text(words.get(i))));
        return new Flags(List.copyOf(words), paths.notes());
    }

    /** Splits {@code --bin=./node} into two words. */
    private static List<String> withSeparateFiles(List<String> flags) {
        List<String> words = new ArrayList<>();
        for (String word : flags) {
            List<String> parts = List.of(word.split("=", 2));
            words.addAll(FLAGS_WITH_FILES.contains(parts.get(0)) && !words.contains("--") ? parts : List.of(word));
        }
        return words;
    }

    /**
     * A path without {@code ./} or {@code ../} starts in the working directory if it exists there, as on a command
     * line.
     */
    private static String resolve(String saved, PathReader paths, Path file, Path workingDirectory) {
        try {
            if (PathReader.isRelativeToFile(saved) || saved.startsWith("~/")) {
                return paths.path(saved).toString();
            }
            Path beside = file.resolveSibling(saved);
            boolean isOnlyBeside = !Files.exists(workingDirectory.resolve(saved)) && Files.exists(beside);
            return isOnlyBeside ? beside.toAbsolutePath().toString() : saved;
        } catch (InvalidPathException e) {
            // The parser of the flags reports it.
            return saved;
        }
    }
}
