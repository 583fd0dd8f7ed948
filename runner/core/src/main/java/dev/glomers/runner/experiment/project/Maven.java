package dev.glomers.runner.experiment.project;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.process.os.HostCommands;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.support.jvm.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jsoup.Jsoup;
import org.jsoup.parser.Parser;

/** Packages a project without running its tests. Maven's plugins report its effective POM and its class paths. */
final class Maven implements JvmTool {
    static final String POM = "pom.xml";

    @Override
    public String executable() {
        return "mvn";
    }

    @Override
    public String searchedLocations() {
        return "the main classes that have a source file in Maven's modules";
    }

    @Override
    public List<String> buildFiles() {
        return List.of(POM);
    }

    /** A module finds its siblings only in the build of the outermost project that lists it. */
    @Override
    public Path root(Path module) {
        return SourceTree.upFrom(module)
                .skip(1)
                .filter(parent -> lists(parent, module))
                .findFirst()
                .map(this::root)
                .orElse(module);
    }

    private static boolean lists(Path parent, Path module) {
        return Jsoup.parse(SourceTree.text(parent.resolve(POM)), Parser.xmlParser())
                .select("modules > module, subprojects > subproject")
                .stream()
                .flatMap(listed -> CommandReader.path(parent, listed.text()).stream())
                .anyMatch(path -> path.equals(module) || path.equals(module.resolve(POM)));
    }

    @Override
    public Optional<String> wrapper(Path root) {
        return Optional.of("mvnw")
                .filter(script -> Files.exists(root.resolve(".mvn/wrapper/maven-wrapper.properties")));
    }

    @Override
    public List<JvmModule> compile(Project project, Project.Shell shell) throws IOException, InterruptedException {
        List<EffectivePom> poms = EffectivePom.allOf(project, shell);
        for (EffectivePom pom : poms) {
            Files.deleteIfExists(pom.classPathFile());
            if (!project.isCompiled()) {
                removeClasses(pom.module());
            }
        }
        // Without the phase compile, Maven would look for sibling modules in a repository.
        String phase =
                project.isCompiled() ? "-Dmaven.main.skip -Dmaven.resources.skip compile" : "-DskipTests package";
        shell.run(javaHome(poms, project) + project.launcher() + " -B -q " + phase
                + " dependency:build-classpath -DincludeScope=runtime '-Dmdep.outputFile=${project.build.directory}/"
                + EffectivePom.CLASS_PATH_FILE + "'");
        return poms.stream().map(EffectivePom::module).toList();
    }

    /** Chooses another installed JDK for the build if the default one does not fit the project. */
    private static String javaHome(List<EffectivePom> poms, Project project) {
        if (project.environment().containsKey("JAVA_HOME")
                || HostCommands.sharedDirectory().isPresent()) {
            return "";
        }
        int release = poms.stream().mapToInt(EffectivePom::release).max().orElse(0);
        return Jdk.insteadOfDefault(release, poms.stream().anyMatch(EffectivePom::usesPreview))
                .map(jdk -> "JAVA_HOME=" + ShellWords.quoted(jdk.home()) + " ")
                .orElse("");
    }

    /** Maven keeps the copies of deleted resources, and Kotlin's plugin keeps old classes. */
    private static void removeClasses(JvmModule module) {
        module.classes().stream()
                .filter(classes -> module.makes(classes) && !classes.equals(module.output()))
                .forEach(TemporaryDirectory::delete);
    }

    @Override
    public String output() {
        return "target";
    }

    @Override
    public Path jars(Path module) {
        return module.resolve(output());
    }
}
