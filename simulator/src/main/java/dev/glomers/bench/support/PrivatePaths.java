package dev.glomers.bench.support;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Removes the user's directories from a text that may be published, since their names tell who has run a test, and for whom.
 * A path in or near the project becomes relative to it, and any other in the home directory begins with {@code ~}.
 */
public final class PrivatePaths {
    private static final String HOME = "~";

    /** The directories in these, such as /var/lib and /opt/glomers, belong to the system. */
    private static final List<String> OF_SYSTEM = List.of("opt", "usr", "var");

    /** A path begins after a separator, a short option, an escaped line break, a colour code, or {@code file://}. */
    private static final String START = "(?<=^|[^\\w./~-]|\\B-[A-Za-z]|\\\\[nt]|\\[[\\d;]{0,9}m|://|\\.\\.\\.)";

    /** The name of a directory ends before a slash, a separator, or the full stop of a sentence. */
    private static final String END = "(?![\\p{L}\\p{N}_-]|\\\\_|\\.[\\p{L}\\p{N}])(?:/\\.(?=/))*";

    /** How HTML, JSON, a URL and a shell write a character that is special to them. */
    private static final String ESCAPE = "&#?\\w{2,8};|\\\\u\\p{XDigit}{4}|(?:%\\p{XDigit}{2}){1,4}|'\\\\''";

    private static final PrivatePaths OF_PROCESS = around(Path.of("").toAbsolutePath(), home());
    private static final RunScope.Key<Map<Path, PrivatePaths>> BY_PROJECT = RunScope.map();

    private static final RunScope.Key<AtomicReference<PrivatePaths>> HERE =
            new RunScope.Key<>(() -> new AtomicReference<>(OF_PROCESS));

    /** A private directory, and what stands in its place. */
    private record Directory(String path, String replacement) {}

    private final Path project;

    /** The deepest comes first. */
    private final List<Directory> directories;

    /** It has a group for each of the directories. */
    private final Pattern pattern;

    private PrivatePaths(Path project, List<Directory> directories) {
        this.project = project;
        this.directories = directories;
        String groups = directories.stream()
                .map(directory -> "(" + spellingsOf(directory.path()) + ")")
                .collect(Collectors.joining("|"));
        this.pattern = Pattern.compile("(?=/)" + START + "(?:" + groups + ")" + END);
    }

    /** Makes paths relative to the directory in which printed commands start. By default, it is that of this process. */
    public static PrivatePaths here() {
        return Objects.requireNonNull(HERE.current().get());
    }

    /** Makes a text for a reader in this project: {@link #here} returns this object meanwhile. */
    public <T> T asHere(Supplier<T> work) {
        return RunScope.call(() -> {
            HERE.current().set(this);
            return work.get();
        });
    }

    /** The absolute directory to which paths become relative. */
    public Path project() {
        return project;
    }

    /** @param project an absolute path */
    public static PrivatePaths around(Path project) {
        return BY_PROJECT.current().computeIfAbsent(project, first -> around(project, home()));
    }

    static PrivatePaths around(Path project, Optional<Path> home) {
        Map<Path, String> replacements = new LinkedHashMap<>();
        replacements.put(project, ".");
        home.ifPresent(path -> {
            replacements.putIfAbsent(path, HOME);
            replacements.putIfAbsent(realPathOf(path), HOME);
        });
        for (Path above = project.getParent(); above != null; above = above.getParent()) {
            replacements.putIfAbsent(above, project.relativize(above).toString());
        }
        // A shell keeps the links by which the user has entered the directory.
        Path entered = Path.of(System.getenv().getOrDefault("PWD", "/"));
        if (realPathOf(entered).equals(project)) {
            replacements.putIfAbsent(entered, ".");
        }
        return new PrivatePaths(
                project,
                replacements.entrySet().stream()
                        .filter(entry -> isPrivate(entry.getKey()))
                        .sorted(Comparator.comparingInt(entry -> -entry.getKey().getNameCount()))
                        .map(entry -> new Directory(entry.getKey().toString(), entry.getValue()))
                        .toList());
    }

    /** The user's home directory. Empty if its path says nothing about the user, as with /root. */
    public static Optional<Path> home() {
        return Optional.of(Path.of(ShellWords.withHome("~/")).normalize())
                .filter(home -> home.isAbsolute() && isPrivate(home));
    }

    /** Whether the relative path from a directory to a file would spell out the name of the home directory. */
    public static boolean entersHome(Path directory, Path file) {
        return home().filter(home -> file.startsWith(home) && !directory.startsWith(home))
                .isPresent();
    }

    private static boolean isPrivate(Path directory) {
        int names = directory.getNameCount();
        return names > 2
                || names == 2 && !OF_SYSTEM.contains(directory.getName(0).toString());
    }

    private static Path realPathOf(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path;
        }
    }

    /** A pattern for a path as it is, and as it is escaped in any of our formats. */
    private static String spellingsOf(String path) {
        StringBuilder spellings = new StringBuilder();
        path.codePoints().mapToObj(Character::toString).forEach(character -> {
            if (character.matches("[A-Za-z0-9/]")) {
                spellings.append(character);
            } else {
                spellings.append("(?:\\\\{0,2}" + Pattern.quote(character) + "|" + ESCAPE + ")");
            }
        });
        return spellings.toString();
    }

    /** The text with relative paths. It may be HTML, Markdown, XML, JSON or CSV. */
    public String shorten(String text) {
        if (directories.isEmpty() || text.indexOf('/') < 0) {
            return text;
        }
        return pattern.matcher(text).replaceAll(match -> {
            // Before a full stop, a lone dot would look like the directory above.
            boolean endsSentence = text.startsWith(".", match.end());
            return replacementOf(match) + (endsSentence ? "/" : "");
        });
    }

    /** Quotes a word for a shell that starts in the project. Its paths stay absolute, through $PWD and $HOME. */
    public String inShell(String word) {
        StringBuilder quoted = new StringBuilder();
        int copied = 0;
        Matcher match = pattern.matcher(word);
        while (!directories.isEmpty() && match.find()) {
            if (match.start() > copied) {
                quoted.append(ShellWords.quoted(word.substring(copied, match.start())));
            }
            String replacement = replacementOf(match);
            quoted.append(
                    switch (replacement) {
                        case HOME -> "\"$HOME\"";
                        case "." -> "\"$PWD\"";
                        default -> "\"$PWD\"/" + replacement;
                    });
            copied = match.end();
        }
        return copied > 0 && copied == word.length()
                ? quoted.toString()
                : quoted + ShellWords.quoted(word.substring(copied));
    }

    private String replacementOf(MatchResult match) {
        int index = 0;
        while (match.group(index + 1) == null) {
            index++;
        }
        return directories.get(index).replacement();
    }
}
