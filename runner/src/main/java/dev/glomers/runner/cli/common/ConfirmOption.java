package dev.glomers.runner.cli.common;

import dev.glomers.runner.support.UserError;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.io.function.Uncheck;
import picocli.CommandLine.Option;

/** {@code --yes}, and the question that it answers. */
public final class ConfirmOption {
    @Option(
            names = {"-y", "--yes"},
            description = "Delete without asking for confirmation.")
    private boolean yes;

    /** Asks before something is deleted. Only {@code y} and {@code yes} confirm it. */
    public boolean isConfirmed(String question, PrintWriter out) {
        if (yes) {
            return true;
        }
        String answer = ask(question + " [y/N] ", out).orElseThrow(() -> {
            out.println();
            return new UserError("Nothing was removed, because there is no terminal to ask on. Use --yes.");
        });
        return answer.equalsIgnoreCase("y") || answer.equalsIgnoreCase("yes");
    }

    /**
     * Asks a question whose answer is usually yes. Only a word that begins with n, or the end of the input, is a no.
     */
    public static boolean isNotDenied(String question, PrintWriter out) {
        return ask(question + " [Y/n] ", out)
                .filter(answer -> !answer.toLowerCase(Locale.ROOT).startsWith("n"))
                .isPresent();
    }

    private static Optional<String> ask(String question, PrintWriter out) {
        out.print(question);
        out.flush();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
        return Optional.ofNullable(Uncheck.get(in::readLine, () -> "the answer can't be read"))
                .map(String::strip);
    }
}
