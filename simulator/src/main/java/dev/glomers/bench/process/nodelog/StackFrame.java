package dev.glomers.bench.process.nodelog;

import dev.glomers.checkers.text.WordTable;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A frame of a stack trace that names a line of source code.
 *
 * @param place such as {@code node.py:12}
 * @param family for the JVM, the first two names of the class's package, such as {@code org.example}. Its frames have no
 *     paths, so only this tells one project from another. It is empty for other languages and for the unnamed package
 * @param isMain whether it is the method {@code main} of a class of the JVM
 * @param isCheck whether its function only raises the errors of its callers, so that unrelated bugs share this frame
 */
record StackFrame(String place, Owner owner, String family, boolean isMain, boolean isCheck) {
    enum Owner {
        /** Code that is not known to belong to somebody else. */
        PROGRAM,
        STANDARD_LIBRARY,
        PACKAGE
    }

    private static final List<Pattern> PLACES = List.of(
            Pattern.compile("[Ff]ile \"(?<file>[^\"]+)\",? line (?<line>\\d+)"),
            Pattern.compile(" in (?<file>[^:]+):line (?<line>\\d+)$"),
            Pattern.compile("\\((?<file>(?!erl_eval|escript)\\S+\\.[eh]rl), line (?<line>\\d+)\\)"),
            Pattern.compile(" at (?<file>\\S+\\.(?:raku|rakumod|p6|pm6))(?: \\(.*\\))? line (?<line>\\d+)$"),
            Pattern.compile("^#\\d+ (?<file>/.+\\.php)\\((?<line>\\d+)\\)"),
            Pattern.compile("(?<file>[^\\s():\"'<>\\[\\]]+\\.[A-Za-z]\\w*):(?<line>\\d+)"));

    /** The class loader and the module may come before the package. */
    private static final Pattern JVM_FRAME = Pattern.compile("\\s*at (?:[^\\s/(]*/){0,2}(?<package>(?:[\\w$]+\\.)*)"
            + "[\\w$]+\\.(?<method>[^.(]+)\\(\\w+\\.(?:java|kt|scala|clj|groovy):\\d+\\).*");

    /** The name of a function such as {@code must}, {@code checkState} or {@code fatalf} in a frame. */
    private static final Pattern CHECK = Pattern.compile("(?i)(?:^|[\\s.'`#])_*"
            + "(?:assert|must|check|require|ensure|expect|verify|invariant|die|fatal|fail|panic|abort|crash|bug)"
            + "(?:f|ln|_?(?:that|true|state|argument|ok|not_?null|err|error|on|if|equals?))?(?: ?\\(|\\[|'|$| /)");

    private static final Pattern FAMILY = Pattern.compile("(?:[\\w$]+\\.){0,2}");

    private static final Pattern PACKAGES = patternOf("packages");
    private static final Pattern STANDARD_LIBRARIES = patternOf("standard");

    private static Pattern patternOf(String section) {
        return Pattern.compile(WordTable.text(StackFrame.class, "libraries.txt")
                .lines()
                .filter(line -> line.startsWith(section + ": "))
                .map(line -> line.substring(section.length() + 2))
                .collect(Collectors.joining("|")));
    }

    /** The frame in a line of a stack trace. Empty if the line names no place. */
    static Optional<StackFrame> in(String line) {
        return PLACES.stream()
                .map(form -> form.matcher(line))
                .filter(Matcher::find)
                .findFirst()
                .map(found -> at(place(found.group("file"), found.group("line")), line));
    }

    private static StackFrame at(String place, String line) {
        Matcher jvm = JVM_FRAME.matcher(line);
        if (!jvm.matches()) {
            return new StackFrame(place, ownerOf(line), "", false, false);
        }
        Matcher family = FAMILY.matcher(jvm.group("package"));
        return new StackFrame(
                place,
                ownerOf(line),
                family.lookingAt() ? family.group() : "",
                jvm.group("method").equals("main"),
                false);
    }

    static StackFrame of(String file, String line) {
        return new StackFrame(place(file, line), ownerOf(file), "", false, false);
    }

    /** @param line the line of the stack trace that names the function of this frame */
    StackFrame inFunction(String line) {
        return new StackFrame(place, owner, family, isMain, CHECK.matcher(line).find());
    }

    private static String place(String file, String line) {
        return file.substring(file.lastIndexOf('/') + 1) + ":" + line;
    }

    /** @param frame a line of a stack trace, or the path of a source file */
    static Owner ownerOf(String frame) {
        // Packages are often installed below the standard library.
        if (PACKAGES.matcher(frame).find()) {
            return Owner.PACKAGE;
        }
        return STANDARD_LIBRARIES.matcher(frame).find() ? Owner.STANDARD_LIBRARY : Owner.PROGRAM;
    }
}
