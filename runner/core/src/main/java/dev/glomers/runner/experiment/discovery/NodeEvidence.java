package dev.glomers.runner.experiment.discovery;

import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.runner.programs.jvm.StartScript;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides from a program's name and content whether it is a Maelstrom node, without running it. In doubt, it is not
 * one: the user can still name the program, whereas running a deployment script can't be undone.
 *
 * @param files all files of the directory, among which a script's libraries are looked up
 */
record NodeEvidence(List<Path> files) {
    /** Every node, or its library, has to name these fields of Maelstrom's protocol. */
    private static final List<String> PROTOCOL_FIELDS = List.of("in_reply_to", "msg_id");

    /** Words in the names of tools and of shared libraries, which can contain a node's code as well. */
    private static final Set<String> TOOL_WORDS = Set.of(
            "test",
            "tests",
            "spec",
            "smoke",
            "bench",
            "benchmark",
            "build",
            "make",
            "configure",
            "install",
            "setup",
            "deploy",
            "publish",
            "clean",
            "plot",
            "so",
            "dylib");

    private static final Pattern SHELL = Pattern.compile("(?:.*/)?(?:ba|da|z|k|a|c|tc|fi)?sh|(?:.*/)?(?:make|just)");
    /** A script that starts other programs drives nodes, and is not one itself. */
    private static final Pattern STARTS_PROGRAMS = Pattern.compile(
            "subprocess|child_process|\\bsystem ?\\(|(?i:popen)|Open3|Deno\\.(?:Command|run)|Bun\\.spawn|babashka\\.process"
                    + "|java\\.shell");

    /** Words for a request, a response or a node's loop. A script may spell a type as EchoOk or ECHO_OK, or compute it. */
    private static final Set<String> NODE_WORDS = Set.of(
            "ok",
            "reply",
            "echo",
            "generate",
            "broadcast",
            "topology",
            "delta",
            "poll",
            "txn",
            "stdin",
            "serve",
            "handler");

    /** All that a script may do whose library has the handlers. */
    private static final Pattern STARTS_NODE = Pattern.compile(
            "(?i)(?:node|server)[\\w()]*(?:\\.new)?\\.(?:run|main|start|loop|listen)|import [\\w, ]*\\b(?:main|run)\\b");

    private static final Pattern IMPORT =
            Pattern.compile("(?m)^.*\\b(?:import|from|require|require_relative|load|use)\\b.*");

    /** Stricter, so that a comment, or a name such as in {@code from collections import Counter}, makes no library. */
    private static final Pattern IMPORT_STATEMENT = Pattern.compile(
            "(?m)^[ \\t]*(?:import [\\w., ]+$|(?:from|use) \\S+)|\\b(?:require|require_relative|load|from)[ (]+['\"][^'\"\\n]+");

    private static final Pattern FROM_PACKAGE = Pattern.compile("\\bfrom (?:\\S*\\.)?(\\w*) import (\\([^)]*|.*)");

    private static final int MAX_IMPORTS = 30;
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int OVERLAP = 16;

    /** @param program a binary, or a script with a {@code #!} line */
    boolean isNode(Path program) {
        if (isNamedLikeTool(program)) {
            return false;
        }
        ProgramFile file = new ProgramFile(program);
        if (file.interpreter().isEmpty()) {
            return namesProtocol(program);
        }
        // Libraries for JSON derive the protocol's fields from other names, so a main class need not contain them.
        if (new StartScript(program).release().isPresent()) {
            return true;
        }
        // A shell script that has the protocol's words usually pipes messages into a node.
        if (file.language().filter(name -> !SHELL.matcher(name).matches()).isEmpty()) {
            return false;
        }
        return speaksProtocol(program);
    }

    /** The nodes among the scripts that have no {@code #!} line. */
    List<Path> scriptsWithoutShebang() {
        List<Path> scripts = files.stream()
                .filter(file -> file.toString().matches(".*\\.(py|rb|[cm]?js|pl|php|lua|exs)"))
                .filter(file -> !new ProgramFile(file).isProgram() && !isNamedLikeTool(file) && speaksProtocol(file))
                .toList();
        List<Path> imported =
                scripts.stream().flatMap(script -> importedBy(script).stream()).toList();
        // One solution in Python may import another one, which then guards its own start.
        return scripts.stream()
                .filter(script ->
                        !imported.contains(script) || beginning(script).contains("__main__"))
                .toList();
    }

    private static boolean isNamedLikeTool(Path file) {
        return ProgramName.words(String.valueOf(file.getFileName())).stream().anyMatch(TOOL_WORDS::contains);
    }

    private boolean speaksProtocol(Path script) {
        String text = beginning(script);
        boolean actsAsNode = ProgramName.words(text).stream().anyMatch(NODE_WORDS::contains)
                || STARTS_NODE.matcher(text).find();
        return actsAsNode
                && !STARTS_PROGRAMS.matcher(text).find()
                && (namesProtocol(script) || importsProtocol(script));
    }

    /** Whether the script's imports lead to a library named maelstrom, or to a file that names the protocol's fields. */
    private boolean importsProtocol(Path script) {
        Set<String> imported = wordsOfImports(beginning(script), IMPORT);
        return imported.contains("maelstrom")
                || files.stream().anyMatch(file -> isImported(file, imported) && namesProtocol(file))
                || importedBy(script).stream().anyMatch(NodeEvidence::namesProtocol);
    }

    /** The other files of the directory that a script imports. A binary has none. */
    List<Path> librariesOf(Path program) {
        return new ProgramFile(program).interpreter().isEmpty() ? List.of() : importedBy(program);
    }

    /** Includes what the imported files import in turn. */
    List<Path> importedBy(Path script) {
        List<Path> reached = new ArrayList<>(List.of(script));
        for (int next = 0; next < Math.min(reached.size(), MAX_IMPORTS); next++) {
            String text = beginning(reached.get(next));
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

    private static boolean namesProtocol(Path file) {
        List<String> missing = new ArrayList<>(PROTOCOL_FIELDS);
        try (InputStream in = Files.newInputStream(file)) {
            String rest = "";
            while (!missing.isEmpty()) {
                byte[] chunk = in.readNBytes(CHUNK_BYTES);
                if (chunk.length == 0) {
                    return false;
                }
                String text = rest + new String(chunk, StandardCharsets.ISO_8859_1);
                missing.removeIf(text.toLowerCase(Locale.ROOT)::contains);
                rest = text.substring(Math.max(0, text.length() - OVERLAP));
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    static String beginning(Path script) {
        try (InputStream in = Files.newInputStream(script)) {
            return new String(in.readNBytes(CHUNK_BYTES), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
