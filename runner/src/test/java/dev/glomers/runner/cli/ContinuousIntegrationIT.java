package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.cli.common.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Tests docs/ci.md, the workflows in docs/examples/ci, and what they use in .github. Their scripts run with a launcher
 * that only records its arguments, which the real command line then parses.
 */
final class ContinuousIntegrationIT {
    private static final Path DOCUMENT = Path.of("../docs/ci.md");
    private static final Path ACTION = Path.of("../.github/actions/challenges/action.yml");
    private static final Path WORKFLOW = Path.of("../.github/workflows/challenges.yml");

    private static final Pattern BLOCK = Pattern.compile("```(\\w+)\n(.*?)```\n", Pattern.DOTALL);
    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{\\{ ([\\w.-]+) }}");
    private static final Pattern INPUT = Pattern.compile("\\binputs\\.([\\w-]+)");

    /** Where a job works; Glomers is in the folder of that name in it. */
    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void putALauncherThatOnlyNotesWhatItIsGiven() throws IOException {
        script("glomers/glomers", "printf '%s\\n' \"$@\" END >> " + folder.resolve("noted"));
        for (String other : List.of("make", "git", "go", "sysctl")) {
            script("bin/" + other, "exit 0");
        }
        for (String module :
                List.of(".", "checkers", "node", "simulator", "applications", "bench", "runner/core", "runner")) {
            Path pom = folder.resolve("glomers").resolve(module).resolve("pom.xml");
            Files.createDirectories(pom.getParent());
            Files.writeString(pom, "<project/>");
        }
    }

    private void script(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static JsonNode yaml(String text) {
        return new YAMLMapper().readTree(text);
    }

    private static JsonNode example(String name) throws IOException {
        return yaml(Files.readString(DOCUMENT.resolveSibling("examples/ci").resolve(name)));
    }

    private static List<String> blocks(String language) throws IOException {
        return BLOCK.matcher(Files.readString(DOCUMENT))
                .results()
                .filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2))
                .toList();
    }

    /** Plays a script as CIs do, in the job's folder, and ends if it fails. */
    private void play(String script, Map<String, String> environment) throws IOException, InterruptedException {
        Path output = folder.resolve("output.txt");
        ProcessBuilder bash = new ProcessBuilder("bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        bash.environment().merge("PATH", folder.resolve("bin") + ":", (path, own) -> own + path);
        bash.environment().putAll(environment);
        assertEquals(0, bash.start().waitFor(), () -> script + read(output));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** What the launcher was given, each command line as the real one understands it. */
    private List<CommandLine.ParseResult> given() throws IOException {
        List<CommandLine.ParseResult> given = new ArrayList<>();
        List<String> words = new ArrayList<>();
        for (String word : Files.readAllLines(folder.resolve("noted"))) {
            if (word.equals("END")) {
                given.add(Main.commandLine(new PrintWriter(new StringWriter()), new PrintWriter(new StringWriter()))
                        .parseArgs(words.toArray(String[]::new)));
                words.clear();
            } else {
                words.add(word);
            }
        }
        return given;
    }

    private static void assertRunsTheChallenges(CommandLine.ParseResult given, String... nodes) {
        CommandLine.ParseResult run = given.subcommand();
        assertEquals("run", run.commandSpec().name());
        Path suite = run.matchedPositionalValue(0, Path.of("")).getFileName();
        assertEquals("gossip-glomers", suite.toString().replace(".yaml", ""));
        assertEquals(List.of(nodes), run.matchedOptionValue("--node", List.of()));
        for (String option : List.of("--results", "--junit", "--summary")) {
            assertTrue(run.hasMatchedOption(option), option);
        }
    }

    @Test
    void thePlainCommandsAreSuchAsGlomersTakes() throws Exception {
        script("bin/glomers", "exec glomers/glomers \"$@\"");
        for (String block : blocks("sh")) {
            play(block, Map.of());
        }

        List<CommandLine.ParseResult> given = given();
        assertEquals(5, given.size());
        assertRunsTheChallenges(given.get(0), "./my-node");
    }

    @Test
    void theJobOfASystemPullsItsImagesOnlyOnceAndRunsRegressionsAndAHunt() throws Exception {
        Path docker = folder.resolve("docker.txt");
        script("bin/docker", "echo \"$1\" >> " + docker + "; [ \"$1\" != save ] || touch \"$3\"");
        script("bin/sudo", "exit 0");
        Files.createDirectory(folder.resolve("regressions"));
        JsonNode job = example("system.yml").at("/jobs/system");
        Map<String, String> environment = Map.of(
                "HOME", folder.toString(), "IMAGES", job.at("/env/IMAGES").asString());

        for (int attempt = 0; attempt < 2; attempt++) {
            for (JsonNode step : job.path("steps")) {
                if (step.has("run")) {
                    play(step.path("run").asString(), environment);
                }
            }
        }

        assertEquals(List.of("pull", "pull", "save", "load"), Files.readAllLines(docker));
        assertEquals(
                List.of("run", "hunt", "run", "hunt"),
                given().stream()
                        .map(line -> line.subcommand().commandSpec().name())
                        .toList());
    }

    /**
     * Plays the steps of the action that are scripts, as GitHub does in a second attempt. Gives the name of the
     * artifact.
     */
    private String playAction(Map<String, String> with) throws Exception {
        JsonNode action = yaml(Files.readString(ACTION));
        Map<String, String> values = new TreeMap<>();
        for (Map.Entry<String, JsonNode> input : action.path("inputs").properties()) {
            String value = with.getOrDefault(
                    input.getKey(), input.getValue().path("default").asString(""));
            values.put("inputs." + input.getKey(), value);
        }
        Path directory = Files.createDirectories(folder.resolve("glomers/.github/actions/challenges"));
        String artifact = "";
        for (JsonNode step : action.at("/runs/steps")) {
            Path output = Files.writeString(folder.resolve("github-output"), "");
            Map<String, String> environment = new TreeMap<>(Map.of(
                    "GITHUB_ACTION_PATH", directory.toString(),
                    "GITHUB_OUTPUT", output.toString(),
                    "GITHUB_RUN_ATTEMPT", "2",
                    "GITHUB_STEP_SUMMARY", folder.resolve("shown.md").toString()));
            for (Map.Entry<String, JsonNode> variable : step.path("env").properties()) {
                environment.put(variable.getKey(), evaluated(variable.getValue().asString(), values));
            }
            if (step.has("run")) {
                play(step.path("run").asString(), environment);
            }
            for (String line : Files.readAllLines(output)) {
                String[] parts = line.split("=", 2);
                values.put("steps." + step.path("id").asString() + ".outputs." + parts[0], parts[1]);
            }
            if (step.path("uses").asString("").startsWith("actions/upload-artifact@")) {
                artifact = evaluated(step.at("/with/name").asString(), values);
            }
        }
        return artifact;
    }

    private static String evaluated(String text, Map<String, String> values) {
        return EXPRESSION.matcher(text).replaceAll(found -> {
            assertTrue(values.containsKey(found.group(1)), () -> found.group(1) + " is none of " + values.keySet());
            return Matcher.quoteReplacement(values.get(found.group(1)));
        });
    }

    @Test
    void theActionGivesGlomersANodeForEachLineAndAChallengeForEachWord() throws Exception {
        Path summary = Files.createDirectory(folder.resolve("kept")).resolve("summary.md");
        Files.writeString(summary, "All is well.");

        playAction(Map.of("node", "3=bin/my broadcast\n5=bin/kafka\n", "only", "3* 5a", "results", "kept"));

        List<CommandLine.ParseResult> given = given();
        assertEquals(1, given.size());
        assertRunsTheChallenges(given.get(0), "3=bin/my broadcast", "5=bin/kafka");
        assertEquals(List.of("3*", "5a"), given.get(0).subcommand().matchedOptionValue("--only", List.of()));
        assertEquals("All is well.", Files.readString(folder.resolve("shown.md")));
    }

    @Test
    void theActionFetchesABaseThatTheCloneLacksAndRunsTheGate() throws Exception {
        script(
                "bin/git",
                "case $* in *--verify*) exit 1 ;; fetch*' origin main') ;; *FETCH_HEAD) echo 3f2a1bc ;; *) exit 9 ;; esac");

        playAction(Map.of("experiment", "my perf.yaml", "base", "origin/main", "threshold", "5%", "build", "make"));

        CommandLine.ParseResult run = given().get(0).subcommand();
        assertEquals(Path.of("my perf.yaml"), run.matchedPositionalValue(0, Path.of("")));
        assertEquals(
                List.of("3f2a1bc", "5%", "set -e; make"),
                Stream.of("--against", "--threshold", "--build")
                        .map(flag -> run.matchedOptionValue(flag, ""))
                        .toList());
        assertFalse(run.hasMatchedOption("--node"));
    }

    @Test
    void theManualHasThePluginOfTheProjectThatInitWrites() throws IOException {
        new StarterProject(folder, List.of("3b")).write("experiment.yaml");

        String pom = Files.readString(folder.resolve("pom.xml"));
        assertTrue(pom.contains(blocks("xml").get(0).indent(6)), pom);
        String property = "<glomers.base>auto</glomers.base>";
        assertTrue(pom.contains(property) && Files.readString(DOCUMENT).contains(property));
    }

    @Test
    void whereAppArmorRestrictsNamespacesTheActionLoadsAProfileForTheTracer() throws Exception {
        Path profile = folder.resolve("profile");
        script("bin/sudo", "cat > " + profile);
        playAction(Map.of("node", "node.py"));
        assertFalse(Files.exists(profile));

        script("bin/sysctl", "echo 1");
        playAction(Map.of("node", "node.py"));

        Path tracer = folder.toRealPath().resolve("glomers/tracer/build/virtual-time");
        assertTrue(read(profile).contains("\"" + tracer + "\" flags=(unconfined) { userns, }"), read(profile));
    }

    @Test
    void theReportsAreKeptUnderANameThatGitHubTakes() throws Exception {
        assertEquals("out-what_-attempt-2", playAction(Map.of("node", "node.py", "results", "out/what_")));
        assertTrue(Files.isDirectory(folder.resolve("out/what_")));
    }

    @Test
    void theActionBuildsTheImageBeforeItRunsOnDocker() throws Exception {
        playAction(Map.of("node", "node.py", "engine", "docker"));

        List<CommandLine.ParseResult> given = given();
        assertEquals("image", given.get(0).subcommand().commandSpec().name());
        assertRunsTheChallenges(given.get(1), "node.py");
    }

    /** What is given to our action and our workflow, wherever they are used, against what they take. */
    @Test
    void whoeverUsesThemGivesInputsThatTheyHaveAndAllThatTheyNeed() throws IOException {
        JsonNode action = yaml(Files.readString(ACTION)).path("inputs");
        JsonNode workflow = yaml(Files.readString(WORKFLOW));
        JsonNode wholeJob = example("challenges.yml").at("/jobs/challenges");
        JsonNode ownJob = example("challenges-steps.yml");

        assertEquals(
                "OWNER/glomers/.github/workflows/challenges.yml@COMMIT",
                wholeJob.path("uses").asString());
        assertFits(wholeJob.path("with"), workflow.at("/on/workflow_call/inputs"));
        assertFits(step(workflow, "$/.github/actions/challenges").path("with"), action);
        for (JsonNode job : List.of(ownJob, example("gate.yml"))) {
            assertFits(
                    step(job, "OWNER/glomers/.github/actions/challenges@COMMIT").path("with"), action);
        }
    }

    private static JsonNode step(JsonNode workflow, String uses) {
        for (JsonNode step : workflow.at("/jobs/challenges/steps")) {
            if (step.path("uses").asString("").equals(uses)) {
                return step;
            }
        }
        throw new AssertionError("no step uses " + uses + ": " + workflow);
    }

    private static void assertFits(JsonNode with, JsonNode inputs) {
        Set<String> given = names(with);
        assertTrue(names(inputs).containsAll(given), () -> given + " of " + names(inputs));
        for (Map.Entry<String, JsonNode> input : inputs.properties()) {
            boolean isNeeded = input.getValue().path("required").asBoolean(false);
            assertTrue(!isNeeded || given.contains(input.getKey()), () -> input.getKey() + " is not in " + given);
        }
    }

    private static Set<String> names(JsonNode object) {
        return new TreeSet<>(object.propertyNames());
    }

    @Test
    void eachInputIsUsedExplainedAndThere() throws IOException {
        String document = Files.readString(DOCUMENT);
        for (Path file : List.of(ACTION, WORKFLOW)) {
            String text = Files.readString(file);
            JsonNode declared = yaml(text).at(file.equals(ACTION) ? "/inputs" : "/on/workflow_call/inputs");
            Set<String> used = INPUT.matcher(text)
                    .results()
                    .map(input -> input.group(1))
                    .collect(Collectors.toCollection(TreeSet::new));
            assertEquals(names(declared), used, file::toString);
            used.forEach(input -> assertTrue(document.contains("\n| `" + input + "` |"), input));
        }
    }

    @Test
    void aRunLeavesTheFilesForACi() throws IOException {
        Path experiment = Files.writeString(folder.resolve("echo.yaml"), """
                question: Does it echo?
                workload: echo
                node: echo
                options: {node-count: 1, time-limit: 1}
                """);
        List<String> line = new ArrayList<>(List.of("run", experiment.toString(), "--engine", "simulator"));
        for (String option : List.of("--results", "--junit", "--summary")) {
            line.addAll(List.of(option, folder.resolve("left" + option).toString()));
        }

        Printed printed = Printed.by(line);

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed.err());
        assertTrue(Files.readString(folder.resolve("left--junit")).contains("<testcase "));
        assertTrue(Files.readString(folder.resolve("left--summary"))
                .contains("The test is valid and meets its expectations."));
    }
}
