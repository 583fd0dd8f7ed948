package dev.glomers.bench.input.lookup;

import dev.glomers.bench.input.lookup.WorkloadLoader.UnusableWorkloadException;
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
public record JarClass(Path jar, String shown, String name) {
    private static final Pattern FORM = Pattern.compile("(.+[.]jar):([\\w.$]+)");

    /** @param directory for a relative path */
    public static Optional<JarClass> of(String text, Path directory) {
        Matcher form = FORM.matcher(text);
        return form.matches()
                ? Optional.of(new JarClass(whole(directory, form.group(1)), form.group(1), form.group(2)))
                : Optional.empty();
    }

    private static Path whole(Path directory, String jar) {
        return directory.resolve(ShellWords.withHome(jar)).toAbsolutePath().normalize();
    }

    public String simpleName() {
        return name.replaceFirst(".*[.$]", "");
    }

    public <T> T create(Class<T> type) {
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
