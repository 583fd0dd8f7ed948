package dev.glomers.runner.programs.project;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.runner.programs.jvm.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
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
        Document pom = Jsoup.parse(SourceTree.text(parent.resolve(POM)), Parser.xmlParser());
        if (pom.select("modules, subprojects").isEmpty()) {
            // Without a list, a model of Maven 4 has all projects directly below it.
            return parent.equals(module.getParent())
                    && pom.select("project > packaging").text().equals("pom")
                    && pom.select("project > modelVersion").text().matches("4\\.[1-9].*");
        }
        return pom.select("modules > module, subprojects > subproject").stream()
                .flatMap(listed -> CommandReader.path(parent, listed.text()).stream())
                .anyMatch(path -> path.equals(module) || path.equals(module.resolve(POM)));
    }

    @Override
    public Optional<String> wrapper(Path root) {
        return Optional.of("mvnw")
                .filter(script -> Files.exists(root.resolve(".mvn/wrapper/maven-wrapper.properties")));
    }

    @Override
    public Compiled compile(Project project, Project.Shell shell) throws IOException, InterruptedException {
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
        int release = poms.stream().mapToInt(EffectivePom::release).max().orElse(0);
        Optional<Jdk> jdk = Jdk.insteadOfDefault(release, poms.stream().anyMatch(EffectivePom::usesPreview));
        try {
            shell.run(project.javaHome(jdk) + project.launcher() + " -B -q --fail-at-end " + phase
                    + " dependency:build-classpath -DincludeScope=runtime '-Dmdep.outputFile=${project.build.directory}/"
                    + EffectivePom.CLASS_PATH_FILE + "'");
            return new Compiled(modules(poms, pom -> true), true);
        } catch (BuildFailedException e) {
            // Writing the class path is the last goal of each module.
            Predicate<EffectivePom> isBuilt = pom -> Files.exists(pom.classPathFile());
            project.leaveOutModules(shell, modules(poms, isBuilt.negate()), e);
            return new Compiled(modules(poms, isBuilt), false);
        }
    }

    private static List<JvmModule> modules(List<EffectivePom> poms, Predicate<EffectivePom> which) {
        return poms.stream().filter(which).map(EffectivePom::module).toList();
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
