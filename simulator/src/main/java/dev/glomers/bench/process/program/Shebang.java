package dev.glomers.bench.process.program;

import dev.glomers.bench.sim.QuotedOutput;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The first line of a script, {@code #!/usr/bin/env python3}, as the kernel reads it, see <a
 * href="https://man7.org/linux/man-pages/man2/execve.2.html">execve(2)</a>. The argument is the rest of the line; may
 * be empty.
 */
record Shebang(String program, String argument) {
    private static final Pattern FORM = Pattern.compile("(?s)#![ \t]*([^ \t\n]*)[ \t]*([^\n]*?)[ \t]*(?:\n.*)?");
    private static final int MAX_BYTES = 255;

    static Optional<Shebang> of(byte[] head) {
        String text = new String(head, 0, Math.min(head.length, MAX_BYTES), StandardCharsets.UTF_8);
        Matcher line = FORM.matcher(text);
        return line.matches() ? Optional.of(new Shebang(line.group(1), line.group(2))) : Optional.empty();
    }

    /** Explains why the interpreter can't run, and how to fix that. Empty if there is no certain reason. */
    Optional<String> problem(Path file, SearchPath searchPath) {
        String missing = missing(searchPath);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        if (missing.endsWith("\r")) {
            return Optional.of("it has Windows line breaks, so its first line asks for an interpreter named \""
                    + QuotedOutput.of(missing) + "\"; to fix it, run " + ProgramFile.withoutCarriageReturns(file));
        }
        String name = missing.substring(missing.lastIndexOf('/') + 1);
        String fix = searchPath
                .find(name)
                .or(() -> searchPath.findNear(name))
                .map(found -> "; there is " + found + ": begin the file with #!/usr/bin/env " + found.getFileName())
                .orElse("; " + SearchPath.installAdvice());
        return Optional.of("its first line asks for the interpreter " + QuotedOutput.of(missing) + ", which is not "
                + (missing.contains("/") ? "there" : "in the PATH") + fix);
    }

    /** The interpreter, even if {@code env} starts it: {@code python3}. Empty if unknown. */
    String interpreter() {
        if (!program.endsWith("/env")) {
            return program;
        }
        String first = argument.replaceFirst("^-S[ \t]+", "").split("[ \t]+", 2)[0];
        return first.startsWith("-") || first.contains("=") ? "" : first;
    }

    /** The missing program. Empty if all exist, or if it is unknown. */
    private String missing(SearchPath searchPath) {
        boolean isEnvMissing = program.endsWith("/env") && !Files.isExecutable(Path.of(program));
        String wanted = isEnvMissing ? program : interpreter();
        boolean isThere = wanted.contains("/")
                ? wanted.startsWith("/") && Files.isExecutable(Path.of(wanted))
                : wanted.isEmpty()
                        || (!wanted.equals(program) && searchPath.find(wanted).isPresent());
        return isThere ? "" : wanted;
    }
}
