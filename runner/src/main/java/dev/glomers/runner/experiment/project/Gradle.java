package dev.glomers.runner.experiment.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Assembles a project, with an init script that adds a task for each module's class path. */
final class Gradle implements JvmTool {
    private static final List<String> SETTINGS = List.of("settings.gradle", "settings.gradle.kts");
    private static final String INIT_FILE = Project.PROGRAMS + "/init.gradle";
    private static final String INIT_SCRIPT = """
            // Glomers wrote this script. Its task lists the jar and the dependencies of each module.
            allprojects { module ->
                module.plugins.withId('java') {
                    module.tasks.register('glomersClassPath') { task ->
                        def entries = module.files(module.tasks.jar.archiveFile, module.configurations.runtimeClasspath)
                        def list = module.file('build/%s')
                        task.mustRunAfter 'assemble'
                        task.doLast {
                            list.parentFile.mkdirs()
                            list.setText(entries.asPath, 'UTF-8')
                        }
                    }
                }
            }
            """.formatted(CLASS_PATH_FILE);

    @Override
    public String executable() {
        return "gradle";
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
    public List<String> calls(Project project) {
        return List.of(
                "-q --no-daemon -I " + INIT_FILE + (project.isCompiled() ? "" : " assemble") + " glomersClassPath");
    }

    @Override
    public void prepare(Project project) throws IOException {
        JvmTool.super.prepare(project);
        Files.writeString(project.root().resolve(INIT_FILE), INIT_SCRIPT);
    }

    @Override
    public String output() {
        return "build";
    }

    @Override
    public Path jars(Path module) {
        return module.resolve(output()).resolve("libs");
    }

    @Override
    public List<Path> classPath(Path module) {
        return listedPaths(module).toList();
    }
}
