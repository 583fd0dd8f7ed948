package dev.glomers.bench.input.workload;

import dev.glomers.bench.input.workload.WorkloadLoader.UnusableWorkloadException;
import dev.glomers.bench.support.ShellWords;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A class of a user's: {@code lock.jar:com.example.Lock}. The jar is shown as the user wrote it. */
record JarClass(Path jar, String shown, String name) {
    private static final String CLASS = ":([\\w.$]+)";
    private static final Pattern FORM = Pattern.compile("(.+[.]jar)" + CLASS);
    private static final String OF_PATH = "[^\\s:,\"'\\[\\]{}]";

    /** A match begins only where a word does. Trying each letter of a long word would take quadratic time. */
    private static final Pattern IN_TEXT = Pattern.compile("(?<!" + OF_PATH + ")(" + OF_PATH + "+[.]jar)" + CLASS);

    /** @param directory for a relative path */
    static Optional<JarClass> of(String text, Path directory) {
        Matcher form = FORM.matcher(text);
        return form.matches()
                ? Optional.of(new JarClass(whole(directory, form.group(1)), form.group(1), form.group(2)))
                : Optional.empty();
    }

    static boolean isNamedIn(String text) {
        return IN_TEXT.matcher(text).find();
    }

    /** The same text with absolute paths of all jars, so that it can be moved. */
    static String withWholePaths(String text, Path directory) {
        return IN_TEXT.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(whole(directory, found.group(1)) + ":" + found.group(2)));
    }

    private static Path whole(Path directory, String jar) {
        return directory.resolve(ShellWords.withHome(jar)).toAbsolutePath().normalize();
    }

    String simpleName() {
        return name.replaceFirst(".*[.$]", "");
    }

    <T> T create(Class<T> type) {
        if (!Files.isRegularFile(jar)) {
            throw new UnusableWorkloadException("there is no file " + shown);
        }
        try {
            // Stays open, since the instance may load more classes at any time.
            URLClassLoader loader =
                    new URLClassLoader(new URL[] {jar.toUri().toURL()}, JarClass.class.getClassLoader());
            Object instance = loader.loadClass(name).getConstructor().newInstance();
            if (type.isInstance(instance)) {
                return type.cast(instance);
            }
            throw new UnusableWorkloadException(name + " does not implement " + type.getName());
        } catch (ReflectiveOperationException | IOException | LinkageError e) {
            throw new UnusableWorkloadException(name + " can't be used: " + e
                    + "; it must be a public class with a public constructor without parameters");
        }
    }
}
