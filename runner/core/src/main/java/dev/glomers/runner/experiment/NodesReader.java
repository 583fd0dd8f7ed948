package dev.glomers.runner.experiment;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.support.LookalikeNames;
import dev.glomers.runner.support.Unpacker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * Reads {@code nodes}: a map of names to nodes; or {@code from}, directories or a zip with them, and the settings for
 * each of them.
 */
record NodesReader(SubmissionReader submissionReader) {
    private static final String FROM = "from";
    private static final String EXPECTED_DIRECTORIES = "a directory for each node, such as students/*/";
    private static final String COMMAND = "command";
    private static final String RUN = "./run";

    private static final int MAX_DIRECTORIES = 10_000;
    private static final Pattern WILDCARD = Pattern.compile("[*?\\[{]");

    Map<String, Submission> read(Yaml value) {
        Map<String, Submission> nodes = new LinkedHashMap<>();
        value.asMap(ExperimentKeys.expected("nodes")).ifPresent(map -> {
            if (map.entries().isEmpty()) {
                map.refuse("at least one node", "");
            }
            if (map.has(FROM)) {
                directories(map, nodes);
                return;
            }
            Map<String, String> looks = new LinkedHashMap<>();
            map.entries().forEach((name, entry) -> {
                if (LookalikeNames.of(name).isEmpty()) {
                    entry.key().refuse("an empty name", "a name for the node", "");
                }
                String other = looks.putIfAbsent(LookalikeNames.of(name), name);
                if (other != null) {
                    entry.key().refuse(alike(other, name), "names that people can tell apart", "rename one");
                }
                submissionReader
                        .read(
                                new Yaml.Scalar(entry.key(), name, Yaml.Kind.TEXT),
                                NodeShorthand.expanded(entry.value(), submissionReader.folder()),
                                Optional.empty())
                        .ifPresent(node -> nodes.put(name, node));
            });
        });
        return nodes;
    }

    static boolean findsDirectories(Yaml nodes) {
        return nodes instanceof Yaml.Mapping map && map.has(FROM);
    }

    private void directories(Yaml.Mapping map, Map<String, Submission> nodes) {
        Yaml from = map.get(FROM).orElseThrow();
        Yaml.Mapping each = NodeShorthand.asMap(map.without(FROM));
        if (!each.has(COMMAND) && !each.has("challenges")) {
            Yaml run = new Yaml.Scalar(from.position(), RUN, Yaml.Kind.TEXT);
            each = new Yaml.Mapping(from.position(), Map.of(COMMAND, new Yaml.Entry(from.position(), run))).over(each);
        }
        Map<String, Found> seen = new LinkedHashMap<>();
        for (Yaml pattern : from instanceof Yaml.Sequence sequence ? sequence.items() : List.of(from)) {
            for (Found found : matching(pattern)) {
                Found other = seen.putIfAbsent(LookalikeNames.of(found.name()), found);
                if (other != null) {
                    String twice = "two directories with the name " + found.name() + ": " + other.folder() + " and "
                            + found.folder();
                    pattern.refuse(
                            other.name().equals(found.name()) ? twice : alike(other.name(), found.name()),
                            "a name of its own for each node",
                            "rename one, or list the nodes by name");
                }
                Yaml.Scalar name = new Yaml.Scalar(pattern.position(), found.name(), Yaml.Kind.TEXT);
                submissionReader
                        .read(name, each, Optional.of(found.folder()))
                        .ifPresent(node -> nodes.putIfAbsent(found.name(), node));
            }
        }
        warnOfLockedFiles(from, nodes);
    }

    /** Warns of files that have lost their permission, for example in a zip from Windows. */
    private static void warnOfLockedFiles(Yaml from, Map<String, Submission> nodes) {
        List<String> locked = nodes.values().stream()
                .flatMap(Submission::files)
                .filter(file -> Files.isRegularFile(file) && !Files.isExecutable(file))
                .map(Path::toString)
                .distinct()
                .toList();
        if (!locked.isEmpty()) {
            String found = locked.size() == 1
                    ? "a file that is not executable"
                    : locked.size() + " files that are not executable";
            from.position().warn(found, "allow it with chmod +x " + ShellWords.join(locked));
        }
    }

    private static String alike(String one, String other) {
        return "two names that look the same: \"" + LookalikeNames.spelledOut(one) + "\" and \""
                + LookalikeNames.spelledOut(other) + "\"";
    }

    /** @param name what the pattern's last wildcard stands for */
    private record Found(String name, Path folder) {}

    private List<Found> matching(Yaml pattern) {
        Optional<String> text = pattern.asText(EXPECTED_DIRECTORIES);
        if (text.isEmpty()) {
            return List.of();
        }
        List<Found> found;
        try {
            found = matching(ShellWords.withHome(text.get()));
        } catch (IOException e) {
            pattern.refuse(
                    "a zip that can't be unpacked: " + e.getMessage(),
                    EXPECTED_DIRECTORIES,
                    "unpack it yourself, and write a pattern of the directories in it");
            return List.of();
        }
        if (found.size() > MAX_DIRECTORIES) {
            pattern.refuse(
                    "a pattern that leads through more than " + MAX_DIRECTORIES + " directories",
                    "at most " + MAX_DIRECTORIES,
                    "");
            return List.of();
        }
        if (found.isEmpty()) {
            String fix = WILDCARD.matcher(text.get()).find()
                    ? "a pattern is relative to the experiment's directory, " + submissionReader.folder()
                    : "write " + text.get().replaceFirst("/+$", "") + "/*/ for the directories in it";
            pattern.refuse(pattern.describe() + ", which matches no directory", EXPECTED_DIRECTORIES, fix);
        }
        return found;
    }

    /** @throws IOException if it is a zip that can't be unpacked */
    private List<Found> matching(String pattern) throws IOException {
        Path experimentDirectory = submissionReader.folder();
        Optional<Path> zip = CommandReader.path(experimentDirectory, pattern)
                .filter(file -> pattern.toLowerCase(Locale.ROOT).endsWith(".zip") && Files.isRegularFile(file));
        if (zip.isPresent()) {
            List<Found> found = children(Unpacker.unpackZip(zip.get()), "*");
            // The zip of a directory has this directory around all others.
            return found.size() == 1
                            && CellDirectory.list(found.get(0).folder(), "*").stream()
                                    .allMatch(Files::isDirectory)
                    ? children(found.get(0).folder(), "*")
                    : found;
        }
        List<Found> found = List.of(new Found("", pattern.startsWith("/") ? Path.of("/") : experimentDirectory));
        for (String part : pattern.split("/+", -1)) {
            if (!part.isEmpty()) {
                found = found.stream()
                        .flatMap(directory -> inside(directory, part))
                        .limit(MAX_DIRECTORIES + 1)
                        .toList();
            }
            if (found.size() > MAX_DIRECTORIES) {
                return found;
            }
        }
        return found.stream().filter(each -> !each.name().isEmpty()).toList();
    }

    private static Stream<Found> inside(Found directory, String part) {
        return WILDCARD.matcher(part).find()
                ? children(directory.folder(), part).stream()
                : CommandReader.path(directory.folder(), part).filter(Files::isDirectory).stream()
                        .map(child -> new Found(directory.name(), child));
    }

    /** Sorted by name. Like in a shell, hidden ones only if the pattern begins with a dot. */
    private static List<Found> children(Path directory, String pattern) {
        try {
            return CellDirectory.list(directory, pattern).stream()
                    .filter(Files::isDirectory)
                    .map(entry -> new Found(entry.getFileName().toString(), entry))
                    .filter(child -> pattern.startsWith(".") || !child.name().startsWith("."))
                    .filter(child -> !child.name().equals(Unpacker.OF_MACOS))
                    .sorted(Comparator.comparing(Found::name))
                    .toList();
        } catch (ArchiveException | PatternSyntaxException e) {
            // Reported as a pattern that matches no directory.
            return List.of();
        }
    }

    /**
     * One of an experiment's {@code nodes}. Challenges have names as in {@link Cell#isOf}; the general node is for all
     * others.
     */
    record Submission(Yaml.Scalar name, Optional<Case.Node> general, Map<String, Challenge> challenges) {
        record Challenge(Yaml.Position position, Case.Node node) {}

        private Stream<NodeSpec> specs() {
            return Stream.concat(general.stream(), challenges.values().stream().map(Challenge::node))
                    .map(Case.Node::spec);
        }

        /** The names of our programs, and the executables that it runs. */
        Stream<String> named() {
            return specs().filter(spec -> !(spec instanceof NodeSpec.Missing))
                    .map(spec -> spec instanceof NodeSpec.Command command
                            ? command.executable().toString()
                            : spec.label());
        }

        /** The executables in its directory, unless they are built first. */
        Stream<Path> files() {
            return specs().flatMap(spec -> spec instanceof NodeSpec.Command command
                            && command.executable().toString().contains("/")
                            && command.workplace()
                                    .filter(setup -> setup.build().isEmpty())
                                    .isPresent()
                    ? command.file().stream()
                    : Stream.empty());
        }

        /** The node for the cells of a case: that of the longest challenge that matches. */
        Case.Node of(String caseName) {
            return challenges.entrySet().stream()
                    .filter(entry -> Cell.isOf(caseName, entry.getKey()))
                    .max(Comparator.comparingInt(entry -> entry.getKey().length()))
                    .map(entry -> entry.getValue().node())
                    .or(() -> general)
                    .orElseGet(() -> Case.Node.missing(
                            name.position(),
                            name.text() + " has nothing for " + caseName + ", only for "
                                    + String.join(", ", challenges.keySet()) + "."));
        }
    }
}
