package dev.glomers.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A block of commands in a document.
 *
 * @param location the page and the line
 * @param whyNotRun from a comment above the block that readers don't see: {@code <!-- not run: WHY -->}
 */
public record DocumentedCommands(String location, Optional<String> whyNotRun, String script) {
    /** The reason above blocks that only the tests with Docker run. */
    public static final String NEEDS_DOCKER = "it needs a Docker daemon";

    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    /** Tests of their own do what these say. */
    private static final Set<String> HELD_ELSEWHERE = Set.of("docs/ci.md", "docs/hunt.md", "docs/examples/gossip.md");

    private static final String NOT_RUN = "(?:<!-- not run: (\\S[^>]*) -->\n+)?";
    private static final Pattern FENCED = Pattern.compile("(?ms)^ *" + NOT_RUN + "^( *)```sh\n(.*?)^ *```$");
    private static final Pattern INDENTED = Pattern.compile("(?m)^" + NOT_RUN + "()((?:^ {4}\\S.*\n(?:^ {5,}.*\n)*)+)");
    private static final Pattern COMMAND = Pattern.compile(
            " *(\\./glomers|glomers|bench/bin/|node/bin/|runner/bin/|docs/site/|\\.ci/|docker|mvn|npm|maelstrom test|export) ?.*",
            Pattern.DOTALL);

    /** All blocks, in the order of the pages. */
    public static List<DocumentedCommands> all() throws IOException {
        List<DocumentedCommands> blocks = new ArrayList<>();
        try (Stream<Path> root = Files.list(PROJECT);
                Stream<Path> docs = Files.walk(PROJECT.resolve("docs"));
                Stream<Path> examples = Files.list(PROJECT.resolve("node/examples"))) {
            for (Path page : Stream.concat(root, Stream.concat(docs, examples))
                    .filter(file ->
                            file.toString().endsWith(".md") && !file.toString().contains("node_modules"))
                    .filter(file -> HELD_ELSEWHERE.stream().noneMatch(PROJECT.relativize(file)::startsWith))
                    .sorted()
                    .toList()) {
                blocks.addAll(in(page));
            }
        }
        return blocks;
    }

    private static List<DocumentedCommands> in(Path page) throws IOException {
        String text = Files.readString(page);
        return Stream.concat(
                        FENCED.matcher(text).results(),
                        INDENTED.matcher(text)
                                .results()
                                .filter(block -> COMMAND.matcher(block.group(3)).matches()))
                .sorted(Comparator.comparing(block -> block.start(3)))
                .map(block -> new DocumentedCommands(
                        PROJECT.relativize(page) + ":"
                                + (text.substring(0, block.start(3)).lines().count() + 1),
                        Optional.ofNullable(block.group(1)),
                        block.group(3)))
                .toList();
    }
}
