package dev.glomers.runner.experiment.project;

import dev.glomers.bench.process.os.TemporaryDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Assembles a project, with an init script that makes Gradle describe its source sets. */
final class Gradle implements JvmTool {
    private static final List<String> SETTINGS = List.of("settings.gradle", "settings.gradle.kts");
    private static final String INIT_SCRIPT = "init.gradle";

    @Override
    public String executable() {
        return "gradle";
    }

    @Override
    public String searchedLocations() {
        return "the main classes that have a source file in Gradle's source sets";
    }

    @Override
    public List<String> buildFiles() {
        return Stream.concat(Stream.of("build.gradle", "build.gradle.kts"), SETTINGS.stream())
                .toList();
    }

    @Override
    public Path root(Path module) {
        return SourceTree.upFrom(module)
                .filter(directory -> SETTINGS.stream().map(directory::resolve).anyMatch(Files::exists))
                .findFirst()
                .orElse(module);
    }

    /** Many repositories ignore all jars, and so have a wrapper that can't run. */
    @Override
    public Optional<String> wrapper(Path root) {
        return Optional.of("gradlew").filter(script -> Files.exists(root.resolve("gradle/wrapper/gradle-wrapper.jar")));
    }

    /** A daemon is of no use, because no process outlives its build. */
    @Override
    public List<JvmModule> compile(Project project, Project.Shell shell) throws IOException, InterruptedException {
        Path models = project.file(".model");
        TemporaryDirectory.delete(models);
        try (InputStream script = Gradle.class.getResourceAsStream(INIT_SCRIPT)) {
            Files.write(project.file(INIT_SCRIPT), script.readAllBytes());
        }
        String tasks = project.isCompiled() ? "glomersModel" : "glomersClasses assemble glomersModel";
        shell.run(project.launcher() + " -q --no-daemon -I " + Project.PROGRAMS + "/" + INIT_SCRIPT + " " + tasks);
        return SourceTree.children(models).stream()
                .map(file -> module(JsonMapper.shared().readTree(file), project))
                .toList();
    }

    private static JvmModule module(JsonNode model, Project project) {
        Function<String, List<String>> texts =
                key -> model.path(key).valueStream().map(JsonNode::asString).toList();
        Function<String, List<Path>> paths =
                key -> texts.apply(key).stream().map(project::path).toList();
        return new JvmModule(
                paths.apply("directory").get(0),
                model.path("sourceSet").asString(),
                paths.apply("output").get(0),
                paths.apply("sources"),
                paths.apply("classes"),
                paths.apply("jar").stream().findFirst(),
                paths.apply("dependencies"),
                texts.apply("mainClasses"),
                texts.apply("javaOptions"),
                paths.apply("java").stream().findFirst());
    }

    @Override
    public String output() {
        return "build";
    }

    @Override
    public Path jars(Path module) {
        return module.resolve(output()).resolve("libs");
    }
}
