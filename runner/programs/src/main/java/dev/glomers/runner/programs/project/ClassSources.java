package dev.glomers.runner.programs.project;

import dev.glomers.runner.programs.jvm.ClassFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the source of a class. Compilers keep the classes of deleted files, and some builds unpack libraries among them. */
final class ClassSources {
    private static final Pattern SOURCE = Pattern.compile(".*\\.(java|kt|scala|groovy)");
    private static final Pattern PACKAGE = Pattern.compile("\\bpackage\\s+(?:object\\s+)?([\\p{L}\\w.`$-]+)");

    private final Map<String, List<Path>> byName = new TreeMap<>();

    /** Searches the whole module, because plugins add directories that the tool does not report, as for generated sources. */
    ClassSources(JvmModule module) {
        Stream.concat(Stream.of(module.directory(), module.output()), module.sources().stream())
                .flatMap(top -> SourceTree.files(
                        top, directory -> !SourceTree.name(directory).startsWith(".")))
                .filter(file -> SOURCE.matcher(SourceTree.name(file)).matches())
                .distinct()
                .forEach(file -> byName.computeIfAbsent(SourceTree.name(file), name -> new ArrayList<>())
                        .add(file));
    }

    /** Whether the class names a source file that the module does not have in the class's package. */
    boolean lacks(ClassFile compiled) {
        return compiled.source()
                .filter(name -> SOURCE.matcher(name).matches())
                .filter(name -> byName.getOrDefault(name, List.of()).stream()
                        .noneMatch(file -> declares(file, compiled.packageName())))
                .isPresent();
    }

    private static boolean declares(Path source, String packageName) {
        String code = SourceTree.text(source).replaceAll("(?s)/\\*.*?\\*/|//[^\\n]*|\"[^\"\\n]*\"", "");
        String declared = PACKAGE.matcher(code)
                .results()
                .map(found -> found.group(1).replace("`", ""))
                .findFirst()
                .orElse("");
        // Scala nests packages in one file.
        return SourceTree.name(source).endsWith(".scala")
                ? packageName.startsWith(declared)
                : packageName.equals(declared);
    }

    /**
     * The classes whose sources have been deleted. They differ from those of a library in sharing a package with
     * the module's sources. A nested class goes with its outer one, since Kotlin names the library as the source of inlined code.
     */
    List<ClassFile> deleted(List<ClassFile> classes) {
        List<ClassFile> outer = classes.stream()
                .filter(compiled -> compiled.name().equals(outerName(compiled)))
                .toList();
        Set<String> ownPackages = outer.stream()
                .filter(compiled ->
                        compiled.source().filter(byName::containsKey).isPresent() && !lacks(compiled))
                .map(ClassFile::packageName)
                .collect(Collectors.toCollection(TreeSet::new));
        List<String> names = outer.stream()
                .filter(compiled -> !compiled.name().equals("module-info") && lacks(compiled))
                .filter(compiled ->
                        ownPackages.stream().anyMatch(own -> (compiled.packageName() + ".").startsWith(own + ".")))
                .map(ClassFile::name)
                .toList();
        return classes.stream()
                .filter(compiled -> names.contains(outerName(compiled)))
                .toList();
    }

    private static String outerName(ClassFile compiled) {
        return compiled.name().replaceFirst("\\$.*", "");
    }
}
