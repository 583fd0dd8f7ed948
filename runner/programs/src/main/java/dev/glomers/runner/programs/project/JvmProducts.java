package dev.glomers.runner.programs.project;

import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.jvm.ClassFile;
import dev.glomers.runner.programs.jvm.Jar;
import dev.glomers.runner.programs.jvm.Jdk;
import dev.glomers.runner.programs.jvm.MainClass;
import dev.glomers.runner.programs.jvm.NewerClass;
import dev.glomers.runner.programs.jvm.StartScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the main classes of a Maven or Gradle project. Each becomes a {@link StartScript}. */
final class JvmProducts {
    private final JvmTool tool;
    private final Project project;
    private final List<JvmModule> modules;
    private final Map<JvmModule, List<MainClass>> mainClasses = new LinkedHashMap<>();
    /** The class files whose sources are gone. */
    private final Set<Path> deleted = new TreeSet<>();
    /** Only the classes that use a preview are marked, and the main class need not be one of them. */
    private boolean usesPreview;

    JvmProducts(JvmTool tool, Project project, List<JvmModule> modules) throws IOException {
        this.tool = tool;
        this.project = project;
        this.modules = modules;
        for (JvmModule module : modules) {
            mainClasses.put(module, readClasses(module));
        }
    }

    /** Returns the module's own main classes. A declared one may inherit its main method. */
    private List<MainClass> readClasses(JvmModule module) throws IOException {
        List<MainClass> own = new ArrayList<>();
        ClassSources sources = new ClassSources(module);
        for (Path directory : module.existingClasses()) {
            List<ClassFile> classes = ClassFile.allIn(directory);
            usesPreview |= classes.stream().anyMatch(ClassFile::usesPreview);
            if (project.isCompiled() || !module.makes(directory)) {
                sources.deleted(classes).forEach(gone -> deleted.add(directory.resolve(gone.entry())));
            }
            classes.stream()
                    .filter(compiled ->
                            compiled.hasMain() || module.mainClasses().contains(compiled.name()))
                    .filter(compiled -> !sources.lacks(compiled))
                    .forEach(compiled -> own.add(compiled.asMain()));
        }
        return own;
    }

    /** Writes the scripts that the user wants. */
    List<Product> write() throws IOException, UnusableNodeException {
        List<Product> products = new ArrayList<>();
        for (JvmModule module : modules) {
            boolean isMainSet = module.sourceSet().equals(JvmModule.MAIN);
            String prefix =
                    (module.directory().equals(project.root()) ? "" : project.flatName(module.directory()) + "-")
                            + (isMainSet ? "" : module.sourceSet() + "-");
            List<MainClass> own = mainClasses.getOrDefault(module, List.of());
            products.addAll(write(module, own, prefix, module.directory(), code(module)));
            for (Path jar : Jar.allIn(tool.jars(module.directory()))) {
                String ofJar = prefix + SourceTree.name(jar) + "-";
                if (isMainSet
                        && (project.named().equals(jar)
                                || SourceTree.name(project.named()).startsWith(ofJar))) {
                    products.addAll(write(module, mainClassesOf(jar, module, own), ofJar, jar, List.of(jar)));
                }
            }
        }
        StartScript.removeUnusedJars(project.output());
        return products;
    }

    private List<Product> write(JvmModule module, List<MainClass> mains, String prefix, Path origin, List<Path> code)
            throws IOException, UnusableNodeException {
        List<String> shortNames = mains.stream().map(JvmProducts::shortName).toList();
        List<MainClass> declared = mains.stream()
                .filter(main -> module.mainClasses().contains(main.name()))
                .toList();
        List<Product> products = new ArrayList<>();
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (MainClass main : mains) {
            String name =
                    prefix + (Collections.frequency(shortNames, shortName(main)) == 1 ? shortName(main) : main.name());
            // Scala makes both Main and main, which would be one file on macOS.
            if (!taken.add(name)) {
                name += "_";
            }
            if (project.wants(name, origin)) {
                Optional<NewerClass> tooNew = NewerClass.here(main.release());
                if (tooNew.isPresent()) {
                    throw new UnusableNodeException(
                            main.name() + ", which was " + tooNew.get().found(),
                            tooNew.get().fix());
                }
                Optional<Path> java = module.java()
                        .or(() -> Jdk.insteadOfDefault(main.release(), usesPreview)
                                .map(Jdk::java))
                        // A container sees the JDKs in the home directory, but cannot run them.
                        .filter(any -> !project.settings().isForContainer());
                MainClass started = new MainClass(main.name(), main.release(), usesPreview);
                new StartScript(project.file(name))
                        .write(started, module.javaOptions(), classPath(module, code), deleted, java);
                products.add(new Product(name, !declared.isEmpty() && !declared.contains(main)));
            }
        }
        return products;
    }

    private List<Path> classPath(JvmModule module, List<Path> code) throws IOException {
        List<Path> entries = new ArrayList<>(code);
        for (Path entry : module.dependencies()) {
            Optional<JvmModule> sibling = modules.stream()
                    .filter(other -> other.jar().equals(Optional.of(entry)))
                    .findFirst();
            entries.addAll(sibling.isPresent() ? code(sibling.get()) : List.of(entry));
        }
        return entries.stream().filter(Files::exists).toList();
    }

    /** The user's own build may have compiled the classes without packing them. */
    private List<Path> code(JvmModule module) throws IOException {
        Optional<Path> jar = module.jar().filter(Files::exists);
        return jar.isPresent() && !isStale(jar.get(), module) ? List.of(jar.get()) : module.classes();
    }

    private boolean isStale(Path jar, JvmModule module) throws IOException {
        for (Path classes : module.existingClasses()) {
            boolean hasDeleted = !deleted.isEmpty()
                    && ClassFile.allIn(jar).stream()
                            .anyMatch(packed -> deleted.contains(classes.resolve(packed.entry())));
            if (hasDeleted || new Jar(jar).isBehind(classes)) {
                return true;
            }
        }
        return false;
    }

    /** A jar that contains its libraries also has their main classes, which do not count. */
    private List<MainClass> mainClassesOf(Path jar, JvmModule module, List<MainClass> own)
            throws IOException, UnusableNodeException {
        if (isStale(jar, module)) {
            throw new UnusableNodeException(
                    "a jar that still has the code of earlier sources after the build",
                    "name the directory of its project, or add --build with a command that cleans the project and makes this jar");
        }
        Optional<MainClass> declared = new Jar(jar).declaredMainClass();
        return declared.isPresent()
                ? List.of(declared.get())
                : MainClass.allIn(jar).stream().filter(own::contains).toList();
    }

    /** {@code kafka.Main} for {@code org.example.kafka.Main}. In {@code kafka.a.Main}, both packages tell the challenge. */
    private static String shortName(MainClass main) {
        return main.name().replaceFirst("^(?:.*?\\.)??(?=[^.]+\\.(?:(?:part_?)?[a-e]\\.)?[^.]+$)", "");
    }
}
