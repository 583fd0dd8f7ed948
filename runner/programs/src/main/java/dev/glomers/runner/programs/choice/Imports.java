package dev.glomers.runner.programs.choice;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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
            String text = NodeEvidence.beginning(reached.get(next));
            Set<String> imported = wordsOfImports(text, IMPORT_STATEMENT);
            List<String> modules = modulesOfPackages(text);
            reached.addAll(files.stream()
                    .filter(file ->
                            isImported(file, imported) || modules.stream().anyMatch(file::endsWith))
                    .filter(file -> !reached.contains(file))
                    .toList());
        }
        return reached.subList(1, reached.size());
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
