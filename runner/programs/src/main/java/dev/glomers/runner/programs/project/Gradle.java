package dev.glomers.runner.programs.project;

import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.runner.programs.jvm.Jdk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Assembles a project, with an init script that makes Gradle describe its source sets. */
final class Gradle implements JvmTool {
    private static final List<String> SETTINGS = List.of("settings.gradle", "settings.gradle.kts");
    private static final String INIT_SCRIPT = "init.gradle";

    /**
     * Gradle 8 refuses different targets for Kotlin and Java, which projects from the time of Gradle 7 often have. The
     * difference is harmless here, because the node runs on the JDK that built it.
     */
    private static final String OPTIONS = "-q --no-daemon --continue -Pkotlin.jvm.target.validation.mode=warning";

    private static final String MODELS = ".model";

    /** Has the digest of the variables of the last complete build. Gradle does not notice if a task reads one directly. */
    private static final String VARIABLES = ".variables";

    private static final Pattern WRAPPER_VERSION =
            Pattern.compile("(?m)^distributionUrl.*gradle-([0-9]{1,3})\\.([0-9]{1,3})");

    /** Versions of Gradle before this one cannot run on this release of Java. */
    private record JavaSupport(int java, int major, int minor) {}

    /** Gradle often starts on a JDK that is slightly too new for it, so only the long-term releases are listed. */
    private static final List<JavaSupport> JAVA_SUPPORT =
            List.of(new JavaSupport(17, 7, 0), new JavaSupport(21, 8, 3), new JavaSupport(25, 9, 0));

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
    public Compiled compile(Project project, Project.Shell shell) throws IOException, InterruptedException {
        Path models = project.scratch(MODELS);
        TemporaryDirectory.delete(models);
        try (InputStream script = Gradle.class.getResourceAsStream(INIT_SCRIPT)) {
            Files.write(project.scratch(INIT_SCRIPT), script.readAllBytes());
        }
        String variables = project.settings().digestOfVariables();
        boolean isAnew = shell.buildsAnew() || !variables.equals(SourceTree.text(project.scratch(VARIABLES)));
        if (isAnew) {
            Files.deleteIfExists(project.scratch(VARIABLES));
        }
        String tasks = project.isCompiled()
                ? "glomersModel"
                : (isAnew ? "--rerun-tasks " : "") + "assemble glomersBuilt glomersModel";
        Optional<Jdk> jdk = wrapper(project.root())
                .flatMap(script -> newestJava(project.root()))
                .flatMap(Jdk::insteadOfNewerDefault);
        try {
            shell.run(project.javaHome(jdk) + project.launcher() + " " + OPTIONS + " -I " + Project.PROGRAMS + "/"
                    + INIT_SCRIPT + " " + tasks);
            Files.writeString(project.scratch(VARIABLES), project.isCompiled() ? "" : variables);
            return new Compiled(modules(project, model -> true), true);
        } catch (BuildFailedException e) {
            Predicate<Path> isBuilt =
                    model -> Files.exists(models.resolve("built").resolve(SourceTree.name(model)));
            project.leaveOutModules(shell, modules(project, isBuilt.negate()), e);
            return new Compiled(modules(project, isBuilt), false);
        }
    }

    /** The newest Java on which the wrapper's version of Gradle starts. Empty if no limit is known. */
    private static Optional<Integer> newestJava(Path root) {
        Matcher version =
                WRAPPER_VERSION.matcher(SourceTree.text(root.resolve("gradle/wrapper/gradle-wrapper.properties")));
        if (!version.find()) {
            return Optional.empty();
        }
        int major = Integer.parseInt(version.group(1));
        int minor = Integer.parseInt(version.group(2));
        return JAVA_SUPPORT.stream()
                .filter(since -> major < since.major() || (major == since.major() && minor < since.minor()))
                .findFirst()
                .map(since -> since.java() - 1);
    }

    private static List<JvmModule> modules(Project project, Predicate<Path> which) {
        return SourceTree.children(project.scratch(MODELS)).stream()
                .filter(Files::isRegularFile)
                .filter(which)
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
