package dev.glomers.runner.programs.choice;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the imports of scripts by the words in them, so it may find a file too many.
 *
 * @param files all files of the directory
 */
record Imports(List<Path> files) {
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^.*\\b(?:import|from|require|require_relative|load|use|SOURCES|DEPS)\\b.*");

    /** Stricter, so that a comment, or a name such as in {@code from collections import Counter}, makes no library. */
    private static final Pattern IMPORT_STATEMENT = Pattern.compile(
            "(?m)^[ \\t]*(?:import [\\w., ]+$|(?:from|use) \\S+|//SOURCES .*)|\\b(?:require|require_relative|load|from)[ (]+['\"][^'\"\\n]+");

    private static final Pattern FROM_PACKAGE = Pattern.compile("\\bfrom (?:\\S*\\.)?(\\w*) import (\\([^)]*|.*)");

    private static final int MAX_IMPORTS = 30;

    static boolean nameMaelstrom(String script) {
        return wordsOfImports(script, IMPORT).contains("maelstrom");
    }

    /** The files that the script imports, and those that a line with an import only mentions. */
    Stream<Path> mentionedBy(Path script) {
        Set<String> words = wordsOfImports(NodeEvidence.beginning(script), IMPORT);
        return Stream.concat(files.stream().filter(file -> isImported(file, words)), importedBy(script).stream());
    }

    /** Includes what the imported files import in turn. */
    List<Path> importedBy(Path script) {
        List<Path> reached = new ArrayList<>(List.of(script));
        for (int next = 0; next < Math.min(reached.size(), MAX_IMPORTS); next++) {
            Path importer = reached.get(next);
            String text = NodeEvidence.beginning(importer);
            Set<String> imported = wordsOfImports(text, IMPORT_STATEMENT);
            List<String> modules = modulesOfPackages(text);
            Map<Path, List<Path>> byModule = files.stream()
                    .filter(file ->
                            isImported(file, imported) || modules.stream().anyMatch(file::endsWith))
                    .filter(file -> !file.equals(importer) && !areOfOtherLanguages(importer, file))
                    .collect(Collectors.groupingBy(Imports::moduleOf, TreeMap::new, Collectors.toList()));
            reached.addAll(byModule.values().stream()
                    .flatMap(namesakes -> likeliest(namesakes, importer, imported))
                    .filter(file -> !reached.contains(file))
                    .toList());
        }
        return reached.subList(1, reached.size());
    }

    private static boolean areOfOtherLanguages(Path importer, Path file) {
        return importer.toString().endsWith(".py") != file.toString().endsWith(".py")
                && Stream.of(importer, file)
                        .allMatch(each -> String.valueOf(each.getFileName()).contains("."));
    }

    private static Path moduleOf(Path file) {
        boolean isPackage = String.valueOf(file.getFileName()).matches("(__init__|index)\\..*");
        return file.subpath(Math.max(0, file.getNameCount() - (isPackage ? 2 : 1)), file.getNameCount());
    }

    /**
     * An import means one of several files with its name: one in a directory that it names, or else the nearest, or else one
     * that is no solution by itself. Each of the others may be a program, whose crash must not be excused.
     */
    private static Stream<Path> likeliest(List<Path> namesakes, Path importer, Set<String> imported) {
        Comparator<Path> order = Comparator.<Path, Boolean>comparing(file -> isInNamedDirectory(file, imported))
                .thenComparing(file -> sharedNames(file, importer))
                .thenComparing(file -> importer.startsWith(file.resolveSibling("")))
                .thenComparing(file -> !NodeEvidence.handlesChallenge(file));
        Path best = Collections.max(namesakes, order);
        return namesakes.stream().filter(file -> order.compare(file, best) == 0);
    }

    private static boolean isInNamedDirectory(Path file, Set<String> imported) {
        List<String> words =
                ProgramName.words(String.valueOf(file.resolveSibling("").getFileName()));
        return !words.isEmpty() && imported.containsAll(words);
    }

    private static long sharedNames(Path file, Path importer) {
        return Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent)
                .filter(importer::startsWith)
                .count();
    }

    /** Python's {@code from lib import node} may mean the file {@code lib/node.py}. */
    private static List<String> modulesOfPackages(String script) {
        return FROM_PACKAGE
                .matcher(script)
                .results()
                .flatMap(found ->
                        Stream.of(found.group(2).split("\\W+")).map(name -> Path.of(found.group(1), name) + ".py"))
                .toList();
    }

    private static Set<String> wordsOfImports(String script, Pattern imports) {
        return imports.matcher(script)
                .results()
                .flatMap(found -> ProgramName.words(found.group()).stream())
                .collect(Collectors.toSet());
    }

    private static boolean isImported(Path file, Set<String> imported) {
        String module = String.valueOf(file.getFileName()).replaceFirst("\\.[^.]*$", "");
        boolean isPackage = module.equals("__init__") || (module.equals("index") && !imported.contains(module));
        List<String> words = ProgramName.words(
                isPackage ? String.valueOf(file.resolveSibling("").getFileName()) : module);
        return !words.isEmpty() && imported.containsAll(words);
    }
}
