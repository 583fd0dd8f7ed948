package dev.glomers.runner.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

/** What a command line of {@code glomers} printed, in this JVM, and how it ended. */
public record Printed(int exitCode, String out, String err) {
    /** Runs it. A run or a hunt prints all details, in lines that are not folded. */
    public static Printed by(List<String> line) {
        return asTyped(verbose(line));
    }

    /** Adds {@code --verbose} to a run or a hunt, for a test that reads details. */
    public static List<String> verbose(List<String> line) {
        List<String> words = new ArrayList<>(line);
        if (line.size() > 1
                && List.of("run", "hunt").contains(line.get(0))
                && line.stream().noneMatch(word -> word.startsWith("--verbose"))) {
            words.add(1, "--verbose");
        }
        return words;
    }

    public static Printed asTyped(List<String> line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = Main.run(line, new PrintWriter(out, true), new PrintWriter(err, true));
        return new Printed(exitCode, out.toString(), err.toString());
    }

    /** Runs it. */
    public static Printed by(String... line) {
        return by(List.of(line));
    }
}
