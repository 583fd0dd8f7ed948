package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.lookup.WrittenWorkloads;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import dev.glomers.runner.experiment.KnownFailuresReader;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A directory in which the real readers read an example. The executables, directories, workloads and scenarios that an
 * example names belong to its user, so this class creates stand-ins for them. Each method returns the reader's problems.
 */
record ExampleProject(Path directory) {
    private static final ExperimentReader READER = new ExperimentReader(new ExperimentFiles(Path.of("../experiments")));

    private static final String COMPOSE_FILE = """
            services:
              app: {image: app, command: sh, ports: ["3000:3000"], profiles: [workers]}
              worker: {image: app, command: sh}
              db: {image: db, command: sh}
              cache: {image: cache, command: sh}
              adminer: {image: adminer, command: sh}
            """;

    private static final String WORKLOAD = """
            workload:
              requests: {generate: {send: {type: generate}, reply: {id: any}}}
              check: unique-ids
            """;

    List<String> readExperiment(String yaml) throws IOException, InterruptedException {
        JsonNode experiment = YamlJson.parse(yaml);
        createFilesOf("", experiment);
        String text = experiment.has("compose") ? Json.text(withoutImages(experiment)) : yaml;
        ReadResult result = READER.withoutNodes().read(Files.writeString(directory.resolve("example.yaml"), text));
        return result instanceof ReadResult.Rejected rejected ? asText(rejected.problems()) : List.of();
    }

    /** The images of {@link #COMPOSE_FILE} do not exist, so its services run programs of this machine. */
    private static JsonNode withoutImages(JsonNode experiment) {
        ObjectNode services = experiment.withObjectProperty("services");
        for (String name : YamlJson.parse(COMPOSE_FILE).path("services").propertyNames()) {
            if (!services.path(name).isString()) {
                services.withObjectProperty(name).put("image", "none");
            }
        }
        return experiment;
    }

    /** The warnings about an experiment that has no mistakes. */
    List<String> warningsOf(String yaml) throws IOException {
        ReadResult result = READER.read(Files.writeString(directory.resolve("example.yaml"), yaml));
        return asText(((ReadResult.Accepted) result).experiment().warnings());
    }

    List<String> readWorkload(String yaml) {
        try {
            var unused = WrittenWorkloads.installed().ofText("example", "example.yaml", yaml, directory);
            return List.of();
        } catch (WorkloadLoader.UnusableWorkloadException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    List<String> readKnownFailures(String yaml) throws IOException, InterruptedException {
        createFilesOf("", YamlJson.parse(yaml));
        ReadResult result = READER.read(directory.resolve("echo.yaml"), "{question: Why, workload: echo, node: echo}");
        Experiment experiment = ((ReadResult.Accepted) result).experiment();
        Path file = Files.writeString(directory.resolve(KnownFailuresReader.FILE), yaml);
        return asText(KnownFailuresReader.of(experiment, file).problems());
    }

    private static List<String> asText(List<?> problems) {
        return problems.stream().map(Object::toString).toList();
    }

    /** @param key the key whose value this is, or whose list contains this value */
    private void createFilesOf(String key, JsonNode value) throws IOException, InterruptedException {
        if (value.isString()) {
            createFile(key, value.stringValue());
        } else if (value.isArray()) {
            for (JsonNode item : value) {
                createFilesOf(key, item);
            }
        } else if (!key.equals("workload")) {
            Path cwd =
                    Files.createDirectories(directory.resolve(value.path("cwd").asString("")));
            for (String name : value.propertyNames()) {
                new ExampleProject(cwd).createFilesOf(name, value.path(name));
            }
        }
    }

    private void createFile(String key, String path) throws IOException, InterruptedException {
        if (key.equals("git")) {
            createRepository();
        } else if (key.equals("from") && path.contains("*")) {
            Files.createDirectories(directory.resolve(path.replace("*", "alice")));
        } else if (path.equals("compose.yaml")) {
            write(path, COMPOSE_FILE);
        } else if (key.equals("env-files")) {
            write(path, "TAG=17\n");
        } else if (key.equals("scenario")) {
            write(path, "seed 1\n");
        } else if (key.equals("workload") && path.endsWith(".yaml")) {
            write(path, WORKLOAD);
        } else if (path.startsWith("./")) {
            write(path, "#!/bin/sh\n");
        }
    }

    private void write(String path, String text) throws IOException {
        Path file = directory.resolve(path).normalize();
        if (file.startsWith(directory) && Files.notExists(file)) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text).toFile().setExecutable(true);
        }
    }

    /** Creates a repository in which {@code HEAD~1} exists. */
    private void createRepository() throws IOException, InterruptedException {
        git("init");
        git("commit", "--allow-empty", "--no-gpg-sign", "--message=First");
        git("commit", "--allow-empty", "--no-gpg-sign", "--message=Second");
    }

    private void git(String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("git", "-c", "user.name=Test", "-c", "user.email=test@example.com"));
        command.addAll(List.of(arguments));
        ProcessBuilder git = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        // In a Git hook, these variables would point at the repository of Glomers.
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        assertEquals(0, git.start().waitFor(), command::toString);
    }
}
