package dev.glomers.bench.input;

import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.support.PrivatePaths;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the paths of a test to the form in which a plan or scenario file saves them: relative to that file if they
 * are in its {@link ProjectRoot project}. {@link PathReader} converts them back.
 */
final class PathWriter {
    /** Stands for the file's directory in arguments and other text. {@code $${here}} is the literal text. */
    static final String HERE = "${here}";

    /** The same for the user's home directory, outside of the project. */
    static final String HOME = "${home}";

    /** An absolute path in a text begins after a separator, or after a short option, as in {@code -I/usr}. */
    private static final Pattern PATH_START = Pattern.compile("(?:^-[A-Za-z]|^|[\\s=:,;'\"\\[(@])(?=/)");

    private static final String PATH_ENDS = "/ \t\n:,;'\"])";

    private final List<Path> project;

    /** Glomers' own installation, unless the file is in it. It does not move with the project. */
    private final Optional<Path> installation;

    PathWriter(Path file) {
        Path directory = ProjectRoot.directoryOf(file);
        this.project = ProjectRoot.chainFrom(directory);
        this.installation = Launchers.home().filter(home -> !directory.startsWith(home));
    }

    /** Returns a path that begins with {@code ./}, {@code ../} or {@code ~/}, or else an absolute one. */
    String path(Path path) {
        Path whole = path.toAbsolutePath().normalize();
        if (!inProject(whole.toString()).startsWith(HERE)) {
            return PrivatePaths.home()
                    .filter(whole::startsWith)
                    .map(home -> "~/" + home.relativize(whole))
                    .orElse(whole.toString());
        }
        Path absolute = withRealProject(whole);
        String relative = project.get(0).relativize(absolute).toString();
        if (relative.isEmpty()) {
            return ".";
        }
        return Path.of(relative).startsWith("..") ? relative : "./" + relative;
    }

    /** Spells the part of a path that leads into the project without symbolic links. Links inside it remain. */
    private Path withRealProject(Path path) {
        for (int names = 1; names <= path.getNameCount(); names++) {
            Path start = path.getRoot().resolve(path.subpath(0, names));
            Path real = ProjectRoot.withoutLinks(start);
            if (real.startsWith(project.get(project.size() - 1))) {
                return real.resolve(start.relativize(path));
            }
        }
        return path;
    }

    /** Replaces the project's directories and the home directory in a text. */
    String text(String text) {
        String saved = inProject(text).replace(HOME, "$" + HOME);
        return PrivatePaths.home()
                .map(home -> Pattern.compile("(" + PATH_START + ")" + Pattern.quote(home.toString()) + "(?![\\w.-])"))
                .map(home -> home.matcher(saved).replaceAll("$1" + Matcher.quoteReplacement(HOME)))
                .orElse(saved);
    }

    /** Replaces the project's directories in a text, such as the argument {@code --config=/home/ada/kv/kv.conf}. */
    String inProject(String text) {
        String escaped = text.replace(HERE, "$" + HERE);
        StringBuilder saved = new StringBuilder();
        int copied = 0;
        Matcher start = PATH_START.matcher(escaped);
        while (start.find()) {
            Optional<Prefix> prefix = start.end() < copied ? Optional.empty() : prefixOf(escaped, start.end());
            if (prefix.isPresent()) {
                saved.append(escaped, copied, start.end())
                        .append(HERE)
                        .append("/..".repeat(prefix.get().levelsUp()));
                copied = prefix.get().end();
            }
        }
        return saved.append(escaped, copied, escaped.length()).toString();
    }

    /** A directory of the project in a text: where its name ends, and how far it is above the file's directory. */
    private record Prefix(int end, int levelsUp) {}

    /** Finds the deepest directory around the file with which the path at this index begins. */
    private Optional<Prefix> prefixOf(String text, int start) {
        Optional<Prefix> deepest = Optional.empty();
        for (int end = start + 2; end <= text.length(); end++) {
            if (end < text.length() && PATH_ENDS.indexOf(text.charAt(end)) < 0) {
                continue;
            }
            Path candidate;
            try {
                candidate = Path.of(text.substring(start, end));
            } catch (InvalidPathException e) {
                break;
            }
            if (Files.isDirectory(candidate)) {
                Path real = ProjectRoot.withoutLinks(candidate);
                if (installation.isPresent() && real.equals(installation.get()) && !isInRepository()) {
                    return Optional.empty();
                }
                if (PrivatePaths.entersHome(project.get(0), real)) {
                    return Optional.empty();
                }
                if (project.contains(real)) {
                    deepest = Optional.of(new Prefix(end, project.indexOf(real)));
                }
            } else if (end == text.length() || text.charAt(end) == '/' || text.charAt(end) == '\n') {
                break;
            }
        }
        return deepest;
    }

    private boolean isInRepository() {
        return Files.exists(project.get(project.size() - 1).resolve(".git"));
    }
}
