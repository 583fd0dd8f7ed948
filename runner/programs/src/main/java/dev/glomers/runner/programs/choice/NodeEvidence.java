package dev.glomers.runner.programs.choice;

import dev.glomers.bench.process.program.ProgramFile;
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

/**
 * Decides from a file's content whether it is safe to start as a node, since running a deployment script can't be undone.
 * Only its answer to {@code init} then shows whether it is one.
 */
final class NodeEvidence {
    /** Every node, or its library, has to name these fields of Maelstrom's protocol. */
    private static final List<String> PROTOCOL_FIELDS = List.of("in_reply_to", "msg_id");

    private static final Pattern REPLY_FIELD = Pattern.compile("(?i)in[_-]?reply[_-]?to");
    /** A tool that reads the logs of nodes names the fields too, but does not handle init. */
    private static final Pattern INIT = Pattern.compile("(?i)init[_-]?ok|[\"':]init\\b|node[_-]?id|[\"'}]_ok");

    private static final Pattern CHALLENGE_TYPE = Pattern.compile(
            "(?i)(?:echo|generate|broadcast|add|send|txn)[_-]?ok\\b|[\"'](?:echo|generate|broadcast|delta|poll|txn)[\"']");

    private static final Pattern TOOL_WORD = Pattern.compile(
            "tests?|spec|smoke|bench(?:mark)?|build|make|configure|install|setup|deploy|publish|clean|plot");

    private static final Pattern ASSERTS = Pattern.compile("\\bassert|\\bexpect ?\\(|unittest|pytest");

    /** The first lines pass the file to another program, as in {@code ///usr/bin/env jbang "$0" "$@"; exit}. */
    private static final Pattern RUNS_ITSELF =
            Pattern.compile("(?:.*\\n){0,10}.*\\b(?:exec|env)\\b.*(?<!name) \"?\\$\\{?0\\}?\"?\\s");

    private static final Pattern READS_STDIN = Pattern.compile(
            "\\b(?:sys|process|Deno|Bun)\\.stdin|\\bSTDIN\\b|\\$stdin|\\*in\\*|(?m:^)while .*\\bread\\b");

    private static final Pattern SHELL = Pattern.compile("(?:.*/)?(?:ba|da|z|k|a|c|tc|fi)?sh|(?:.*/)?(?:make|just)");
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

    private static final Pattern LIBRARY_NAME = Pattern.compile(".*\\.(?:so(?:\\.[0-9]+)*|dylib|cmxs|dll)");
    private static final String ASSEMBLY = ".dll";
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int OVERLAP = 16;

    private NodeEvidence() {}

    static boolean runsItself(Path file) {
        return Files.isExecutable(file) && RUNS_ITSELF.matcher(beginning(file)).lookingAt();
    }

    /** Whether the binary is an object file, a shared library or a core dump. */
    static boolean isNoExecutable(Path binary) {
        String head = beginning(binary);
        boolean isOtherType;
        if (head.startsWith("\177ELF")) {
            // In elf(5), a program has the e_type ET_EXEC or ET_DYN, and an e_entry.
            isOtherType = (head.charAt(16) != 2 && head.charAt(16) != 3) || head.startsWith("\0\0\0\0", 24);
        } else {
            // In Mach-O, a program has the filetype MH_EXECUTE.
            isOtherType = head.startsWith("\317\372\355\376") && head.charAt(12) != 2;
        }
        return isOtherType || LIBRARY_NAME.matcher(binary.toString()).matches();
    }

    /** Whether the script itself names a request or a response of a challenge. */
    static boolean handlesChallenge(Path script) {
        return CHALLENGE_TYPE.matcher(beginning(script)).find();
    }

    static boolean mayStart(Path script, ProgramName name, Imports imports) {
        String text = beginning(script);
        boolean isNamedLikeTool =
                ProgramName.words(String.valueOf(script.getFileName())).stream().anyMatch(TOOL_WORD.asMatchPredicate());
        if (isNamedLikeTool
                && (!handlesChallenge(script) || ASSERTS.matcher(text).find())) {
            return false;
        }
        boolean isShell = new ProgramFile(script)
                .language()
                .filter(SHELL.asMatchPredicate())
                .isPresent();
        if ((isShell && !runsItself(script)) || STARTS_PROGRAMS.matcher(text).find()) {
            // Such a script usually drives nodes, so it must have a node's whole loop.
            return speaksProtocol(text) && READS_STDIN.matcher(text).find();
        }
        boolean startsNode = STARTS_NODE.matcher(text).find();
        if (handlesChallenge(script) && text.contains("_ok") && (startsNode || name.isOfKnownChallenge())) {
            // A solution stays one when its library is missing.
            return true;
        }
        boolean actsAsNode = ProgramName.words(text).stream().anyMatch(NODE_WORDS::contains) || startsNode;
        return actsAsNode && (speaksProtocol(text) || Imports.nameMaelstrom(text) || importsProtocol(script, imports));
    }

    private static boolean importsProtocol(Path script, Imports imports) {
        return imports.mentionedBy(script).map(NodeEvidence::beginning).anyMatch(REPLY_FIELD.asPredicate());
    }

    private static boolean speaksProtocol(String source) {
        return REPLY_FIELD.matcher(source).find() && INIT.matcher(source).find();
    }

    /** An executable of .NET only loads the assembly with its name, which may leave the protocol to another one. */
    static boolean loadsProtocol(Path binary, List<Path> files) {
        return files.contains(Path.of(binary + ASSEMBLY))
                && files.stream()
                        .filter(file -> file.toString().endsWith(ASSEMBLY))
                        .filter(file -> file.resolveSibling("").equals(binary.resolveSibling("")))
                        // Its string literals are in UTF-16.
                        .map(assembly -> beginning(assembly).replace("\0", ""))
                        .anyMatch(REPLY_FIELD.asPredicate());
    }

    static boolean namesProtocol(Path file) {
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
