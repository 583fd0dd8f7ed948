package dev.glomers.runner.experiment.discovery;

import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.runner.support.jvm.StartScript;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides from a program's name and content whether it is a Maelstrom node, without running it. In doubt, it is not
 * one: the user can still name the program, whereas running a deployment script can't be undone.
 *
 * @param files all files of the directory, among which a script's libraries are looked up
 */
record NodeEvidence(List<Path> files) {
    /** Every node, or its library, has to name these fields of Maelstrom's protocol. */
    private static final List<String> PROTOCOL_FIELDS = List.of("in_reply_to", "msg_id", "node_id");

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
            "so",
            "dylib");

    private static final Pattern SHELL = Pattern.compile("(?:.*/)?(?:ba|da|z|k|a|c|tc|fi)?sh|(?:.*/)?(?:make|just)");
    /** A script that starts other programs drives nodes, and is not one itself. */
    private static final Pattern STARTS_PROGRAMS = Pattern.compile(
            "subprocess|child_process|\\bsystem ?\\(|(?i:popen)|Open3|Deno\\.(?:Command|run)|Bun\\.spawn|babashka\\.process"
                    + "|java\\.shell");

    private static final Pattern REPLY_TYPE = Pattern.compile("[a-z]_ok\\b");
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^.*\\b(?:import|from|require|require_relative|load|use)\\b.*");

    /** Stricter, so that a comment, or a name such as in {@code from collections import Counter}, makes no library. */
    private static final Pattern IMPORT_STATEMENT = Pattern.compile(
            "(?m)^[ \\t]*(?:import [\\w., ]+$|(?:from|use) \\S+)|\\b(?:require|require_relative|load|from)[ (]+['\"][^'\"\\n]+");

    private static final int CHUNK_BYTES = 1 << 20;
    private static final int OVERLAP = 16;

    /** @param program a binary, or a script with a {@code #!} line */
    boolean isNode(Path program) {
        if (ProgramName.words(String.valueOf(program.getFileName())).stream().anyMatch(TOOL_WORDS::contains)) {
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
        String text = beginning(program);
        return !STARTS_PROGRAMS.matcher(text).find()
                && REPLY_TYPE.matcher(text).find()
                && (namesProtocol(program) || importsProtocol(text));
    }

    /**
     * Whether the script imports a library named maelstrom, or one of the directory that names the protocol's fields.
     */
    private boolean importsProtocol(String script) {
        Set<String> imported = wordsOfImports(script, IMPORT);
        return imported.contains("maelstrom")
                || files.stream().anyMatch(file -> isImported(file, imported) && namesProtocol(file));
    }

    /** The other files of the directory that a script imports. A binary has none. */
    List<Path> librariesOf(Path program) {
        if (new ProgramFile(program).interpreter().isEmpty()) {
            return List.of();
        }
        Set<String> imported = wordsOfImports(beginning(program), IMPORT_STATEMENT);
        return files.stream()
                .filter(file -> !file.equals(program) && isImported(file, imported))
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
        List<String> words = ProgramName.words(module);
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
                missing.removeIf(text::contains);
                rest = text.substring(Math.max(0, text.length() - OVERLAP));
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static String beginning(Path script) {
        try (InputStream in = Files.newInputStream(script)) {
            return new String(in.readNBytes(CHUNK_BYTES), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
