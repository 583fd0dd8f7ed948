package dev.glomers.runner.programs.project;

import dev.glomers.runner.programs.jvm.Jar;
import dev.glomers.runner.programs.jvm.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/** Maven's model of one module, with its parents, profiles and properties applied. */
record EffectivePom(Element pom, Project project) {
    static final String CLASS_PATH_FILE = "glomers.classpath";

    private static final String COMPILER =
            "> build > plugins > plugin:has(> artifactId:contains(maven-compiler-plugin)) ";

    static List<EffectivePom> allOf(Project project, Project.Shell shell) throws IOException, InterruptedException {
        Path file = project.scratch("effective-pom.xml");
        try {
            shell.run(project.launcher() + " -B -q help:effective-pom -Doutput="
                    + project.root().relativize(file));
            return Jsoup.parse(file, null, "", Parser.xmlParser()).select("project:has(> build > directory)").stream()
                    .map(pom -> new EffectivePom(pom, project))
                    .toList();
        } finally {
            // It has the properties of the user's settings, which may be secrets.
            Files.deleteIfExists(file);
        }
    }

    Path classPathFile() {
        return output().resolve(CLASS_PATH_FILE);
    }

    /** The version of Java that the module is compiled for, or 0 if it names none after Java 8. */
    int release() {
        return Stream.of(
                        texts(COMPILER + "release"),
                        property("maven.compiler.release"),
                        texts(COMPILER + "target"),
                        property("maven.compiler.target"))
                .flatMap(List::stream)
                .findFirst()
                .filter(version -> version.matches("[0-9]{1,3}"))
                .map(Integer::valueOf)
                .orElse(0);
    }

    boolean usesPreview() {
        return !texts(COMPILER + ":is(:containsOwn(--enable-preview), enablePreview:containsOwn(true))")
                        .isEmpty()
                || property("maven.compiler.enablePreview").contains("true");
    }

    /** It has dependencies only after the build. Its classes run, because old jars stay in the output directory. */
    JvmModule module() {
        List<Path> dependencies = Stream.of(
                        SourceTree.text(classPathFile()).strip().split(":", -1))
                .filter(entry -> !entry.isEmpty())
                .map(project::path)
                .toList();
        List<String> mainClasses = Stream.of(
                        texts("> build > plugins :is(mainClass, Main-Class)"),
                        property("exec.mainClass"),
                        property("start-class"))
                .flatMap(List::stream)
                .toList();
        Optional<Path> java = texts(COMPILER + "executable").stream()
                .map(javac -> directory().resolve(javac).resolveSibling(JavaCommand.JAVA))
                .filter(Files::isRegularFile)
                .findFirst();
        return new JvmModule(
                directory(),
                JvmModule.MAIN,
                output(),
                paths("> build :is(sourceDirectory, resource > directory, sourceDirs > *, sources > source)"),
                paths("> build > outputDirectory"),
                Optional.empty(),
                dependencies,
                mainClasses,
                Jar.javaOptions(name -> texts("> build > plugins manifestEntries > " + name).stream()
                        .findFirst()),
                java);
    }

    /** The model does not name the module's directory, but has absolute paths in it. Projects rarely change the first one. */
    private Path directory() {
        return Stream.of("scriptSourceDirectory", "sourceDirectory", "directory")
                .flatMap(name -> texts("> build > " + name).stream())
                .flatMap(path -> SourceTree.upFrom(project.path(path)))
                .filter(directory -> Files.isRegularFile(directory.resolve(Maven.POM)))
                .findFirst()
                .orElse(project.root());
    }

    private Path output() {
        return paths("> build > directory").get(0);
    }

    private List<Path> paths(String selector) {
        return texts(selector).stream()
                .map(path -> project.path(directory().resolve(path).toString()))
                .toList();
    }

    private List<String> property(String name) {
        return pom.select("> properties > *").stream()
                .filter(property -> property.tagName().equals(name))
                .map(Element::text)
                .toList();
    }

    private List<String> texts(String selector) {
        return pom.select(selector).stream()
                .map(element -> element.wholeText().strip())
                .toList();
    }
}
