package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Plays the files of docs/schedulers as their schedulers do, with a launcher that notes its arguments and exits as it
 * is told. The real command line then reads the arguments. .ci/slurm runs the Slurm script on a real Slurm.
 */
final class SchedulersTest {
    private static final Path FOLDER = Path.of("../docs/schedulers");
    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{\\{ ([\\w.-]+) }}");
    private static final Pattern ACTION = Pattern.compile("uses: (actions/[\\w-]+)@v(\\d+)");
    /** The first releases that run on Node 24: GitHub has removed Node 20. */
    private static final Map<String, Integer> ON_NODE_24 = Map.of(
            "actions/cache", 5,
            "actions/checkout", 5,
            "actions/configure-pages", 6,
            "actions/deploy-pages", 5,
            "actions/download-artifact", 7,
            "actions/setup-java", 5,
            "actions/upload-artifact", 6,
            "actions/upload-pages-artifact", 5);

    @TempDir
    private Path folder = Path.of("");

    private static List<JsonNode> yaml(String name) throws IOException {
        try (MappingIterator<JsonNode> documents =
                new YAMLMapper().readerFor(JsonNode.class).readValues(Files.readString(FOLDER.resolve(name)))) {
            return documents.readAll();
        }
    }

    private static CommandLine.ParseResult parsed(List<String> line) {
        return Main.commandLine(new PrintWriter(new StringWriter()), new PrintWriter(new StringWriter()))
                .parseArgs(line.toArray(String[]::new))
                .subcommand();
    }

    private static void assertRunsAShard(CommandLine.ParseResult given, String shard) {
        assertEquals("run", given.commandSpec().name());
        assertEquals(shard, given.matchedOptionValue("--shard", ""));
        assertEquals("auto", given.commandSpec().findOption("--resume").getValue());
        assertTrue(given.hasMatchedOption("--judge-at-merge"), given::toString);
    }

    private void program(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Plays a script in a folder with a launcher that ends with this exit code. */
    private int play(String launcher, List<String> command, Map<String, String> environment, int exitCode)
            throws Exception {
        program(launcher, "printf '%s\\n' \"$@\" > noted; exit " + exitCode);
        program("bin/scontrol", "printf '%s ' \"$@\" > scontrol");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        builder.environment().merge("PATH", folder.resolve("bin") + ":", (path, own) -> own + path);
        builder.environment().putAll(environment);
        return builder.start().waitFor();
    }

    /** 0 is finished, 2 is a mistake; what a machine or an engine failed at is queued again, but not for ever. */
    @ParameterizedTest
    @CsvSource({"0, 0, false", "2, 0, false", "3, 0, true", "137, 2, true", "3, 3, false"})
    void slurmQueuesATaskAgainThatFailed(int exitCode, int restarts, boolean isQueuedAgain) throws Exception {
        Map<String, String> environment = new TreeMap<>(Map.of(
                "SLURM_ARRAY_JOB_ID", "7",
                "SLURM_ARRAY_TASK_ID", "3",
                "SLURM_ARRAY_TASK_COUNT", "8"));
        if (restarts > 0) {
            environment.put("SLURM_RESTART_COUNT", "" + restarts);
        }
        String script = FOLDER.resolve("slurm.sbatch").toAbsolutePath().toString();

        assertEquals(
                exitCode, play("bin/glomers", List.of("bash", script, "my experiment.yaml"), environment, exitCode));

        CommandLine.ParseResult given = parsed(Files.readAllLines(folder.resolve("noted")));
        assertRunsAShard(given, "3/8");
        assertEquals(Path.of("my experiment.yaml"), given.matchedPositionalValue(0, Path.of("")));
        assertEquals(isQueuedAgain, Files.exists(folder.resolve("scontrol")));
        if (isQueuedAgain) {
            assertEquals("requeue 7_3 ", Files.readString(folder.resolve("scontrol")));
        }
    }

    private static List<String> arguments(JsonNode job) {
        return job.at("/spec/template/spec/containers/0/args")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    @Test
    void eachIndexOfTheKubernetesJobIsAShard() throws IOException {
        JsonNode job = yaml("kubernetes.yaml").get(0);
        List<String> arguments = arguments(job).stream()
                .map(argument -> argument.replace("$(JOB_COMPLETION_INDEX)", "5"))
                .toList();
        assertRunsAShard(parsed(arguments), "5/" + job.at("/spec/completions").asInt());
        assertEquals("Indexed", job.at("/spec/completionMode").asString());

        CommandLine.ParseResult merge =
                parsed(arguments(yaml("kubernetes-merge.yaml").get(0)));
        assertEquals("merge", merge.commandSpec().name());
        assertEquals(
                parsed(arguments).matchedOptionValue("--results", Path.of("")).getParent(),
                merge.matchedPositionalValue(0, List.of()).get(0));
    }

    @Test
    void aKubernetesPodMayDoNothingButRun() throws IOException {
        List<JsonNode> pods = new ArrayList<>();
        for (String name : List.of("kubernetes.yaml", "kubernetes-merge.yaml", "kubernetes-results.yaml")) {
            for (JsonNode document : yaml(name)) {
                switch (document.path("kind").asString()) {
                    case "Job" -> pods.add(document.at("/spec/template/spec"));
                    case "Pod" -> pods.add(document.path("spec"));
                    default -> {
                        // Storage.
                    }
                }
            }
        }
        assertEquals(3, pods.size());
        for (JsonNode pod : pods) {
            assertTrue(pod.at("/securityContext/runAsNonRoot").asBoolean(), pod::toString);
            assertFalse(pod.path("automountServiceAccountToken").asBoolean(true), pod::toString);
            JsonNode container = pod.at("/containers/0/securityContext");
            assertTrue(container.path("readOnlyRootFilesystem").asBoolean(), pod::toString);
            assertFalse(container.path("allowPrivilegeEscalation").asBoolean(true), pod::toString);
            assertEquals("ALL", container.at("/capabilities/drop/0").asString(), pod::toString);
        }
    }

    /** The steps of GitHub's job for the fifth of eight shards, in this attempt. */
    private Map<String, String> playShard(int attempt) throws Exception {
        JsonNode job = yaml("github-actions.yml").get(0).at("/jobs/shard");
        Map<String, String> values = new TreeMap<>(Map.of(
                "matrix.shard", "5",
                "strategy.job-total", "" + job.at("/strategy/matrix/shard").size(),
                "github.run_attempt", "" + attempt,
                "inputs.command", "run",
                "inputs.experiment", "my experiment.yaml"));
        Map<String, String> artifacts = new TreeMap<>();
        for (JsonNode step : job.path("steps")) {
            Path output = Files.writeString(folder.resolve("step"), "");
            Map<String, String> environment =
                    new TreeMap<>(Map.of("GITHUB_RUN_ATTEMPT", "" + attempt, "GITHUB_OUTPUT", output.toString()));
            step.path("env")
                    .properties()
                    .forEach(variable -> environment.put(
                            variable.getKey(), evaluated(variable.getValue().asString(), values)));
            if (step.has("run")) {
                String script = evaluated(step.path("run").asString(), values);
                assertEquals(0, play("glomers/glomers", List.of("bash", "-e", "-c", script), environment, 0), script);
            }
            for (String line : Files.readAllLines(output)) {
                String[] parts = line.split("=", 2);
                values.put("steps." + step.path("id").asString() + ".outputs." + parts[0], parts[1]);
            }
            Matcher artifact = Pattern.compile("actions/(up|down)load-artifact@.*")
                    .matcher(step.path("uses").asString(""));
            if (artifact.matches()) {
                artifacts.put(artifact.group(1), evaluated(step.at("/with/name").asString(), values));
            }
        }
        return artifacts;
    }

    private static String evaluated(String text, Map<String, String> values) {
        return EXPRESSION.matcher(text).replaceAll(found -> {
            assertTrue(values.containsKey(found.group(1)), () -> found.group(1) + " is none of " + values.keySet());
            return Matcher.quoteReplacement(values.get(found.group(1)));
        });
    }

    @Test
    void aJobOnGitHubContinuesTheShardOfItsPreviousAttempt() throws Exception {
        String first = playShard(1).get("up");
        assertRunsAShard(parsed(Files.readAllLines(folder.resolve("noted"))), "5/8");

        Map<String, String> second = playShard(2);

        assertEquals(first, second.get("down"));
        assertNotEquals(first, second.get("up"));
    }

    @Test
    void allActionsRunOnNode24AndInOneVersionEach() throws IOException {
        Map<String, Integer> versions = new TreeMap<>();
        for (Path root : List.of(Path.of("../.github"), FOLDER, Path.of("../docs/examples/ci"))) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Matcher action = ACTION.matcher(Files.readString(file));
                    while (action.find()) {
                        int version = Integer.parseInt(action.group(2));
                        assertEquals(
                                version, versions.computeIfAbsent(action.group(1), name -> version), file::toString);
                    }
                }
            }
        }
        versions.forEach((action, version) ->
                assertTrue(version >= ON_NODE_24.getOrDefault(action, Integer.MAX_VALUE), action + "@v" + version));
    }
}
