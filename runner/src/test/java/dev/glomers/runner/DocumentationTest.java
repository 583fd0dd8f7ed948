package dev.glomers.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.cli.Printed;
import dev.glomers.runner.cli.help.Catalog;
import dev.glomers.runner.cli.help.HelpEntry;
import dev.glomers.runner.cli.help.Markup;
import dev.glomers.runner.cli.help.Topic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a reader of the documentation clicks on is there, and all of it can be found. */
final class DocumentationTest {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern CODE = Pattern.compile("(?ms)^( *)```.*?^ *```|`[^`\n]+`");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.*)$");
    private static final Pattern CITED_PAGE = Pattern.compile("(docs/[\\w/-]+\\.md(?:#[\\w-]+)?)");

    /** A name in capitals is a placeholder. */
    private static final Pattern CITED_ENTRY = Pattern.compile("`glomers\\s+help\\s+([a-zG][a-z\\d._-]*)`");

    /** A link to a file of the project, as it stands in a page. */
    private record Link(Path page, String address) {
        private Path target() {
            String path = address.replaceFirst("#.*", "");
            return path.isEmpty() ? page : page.resolveSibling(path).normalize();
        }

        private boolean leadsSomewhere() {
            Path target = target();
            int anchor = address.indexOf('#');
            return Files.exists(target) && (anchor < 0 || anchors(target).contains(address.substring(anchor + 1)));
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Link> links(Path page) {
        return LINK.matcher(CODE.matcher(read(page)).replaceAll(""))
                .results()
                .map(link -> link.group(1))
                .filter(address -> !address.matches("[a-z]+:.*"))
                .map(address -> new Link(page, address))
                .toList();
    }

    /** The headings of a page, as GitHub turns them into anchors. */
    private static List<String> anchors(Path page) {
        return HEADING.matcher(read(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static List<Path> pagesIn(String directory, int depth) throws IOException {
        try (Stream<Path> files = Files.walk(PROJECT.resolve(directory), depth)) {
            return files.filter(file -> file.toString().endsWith(".md"))
                    .filter(file -> !file.toString().contains("node_modules"))
                    .sorted()
                    .toList();
        }
    }

    /** The pages for users. */
    private static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>(pagesIn("docs", Integer.MAX_VALUE));
        // Deeper in results are the reports of runs, which may be a user's own.
        for (String directory : List.of("", "node/examples", "results", "results/studies", "results/studies/finds")) {
            pages.addAll(pagesIn(directory, 1));
        }
        return pages;
    }

    @Test
    void everyLinkLeadsSomewhere() throws IOException {
        List<Path> pages = pages();
        MainSources.MODULES.forEach(module -> pages.add(PROJECT.resolve(module + "/README.md")));
        pages.addAll(pagesIn("tracer", 1));
        pages.addAll(pagesIn("experiments", 3));
        List<Link> dead = pages.stream()
                .flatMap(page -> links(page).stream())
                .filter(link -> !link.leadsSomewhere())
                .toList();
        assertEquals(List.of(), dead);
    }

    @Test
    void everyLinkInAnEntryNamesItsPageAndLeadsSomewhere() {
        List<String> dead = new ArrayList<>();
        for (HelpEntry entry : Catalog.load().entries()) {
            Markup.links(entry.markdown()).stream()
                    .filter(address -> !address.contains("://"))
                    .filter(address -> address.startsWith("#")
                            || !new Link(PROJECT.resolve("docs/README.md"), address).leadsSomewhere())
                    .forEach(address -> dead.add(entry.qualifiedName() + ": " + address));
        }
        assertEquals(List.of(), dead);
    }

    @Test
    void everyPageAndHeadingThatTheSourcesCiteExists() throws IOException {
        assertEquals(
                List.of(),
                unknownIn(
                        sources(),
                        CITED_PAGE,
                        address -> new Link(PROJECT.resolve("README.md"), address).leadsSomewhere()));
    }

    @Test
    void everyEntryThatPagesAndSourcesCiteExists() throws IOException {
        List<Path> files = pages();
        files.addAll(sources());
        Catalog catalog = Catalog.load();
        Predicate<String> exists = name -> Topic.named(name).isPresent()
                || !catalog.named(name).isEmpty()
                || Printed.by("help", name).exitCode() == 0;

        assertEquals(List.of(), unknownIn(files, CITED_ENTRY, exists));
    }

    private static List<String> unknownIn(List<Path> files, Pattern citation, Predicate<String> exists) {
        return files.stream()
                .flatMap(file -> citation.matcher(read(file))
                        .results()
                        .map(match -> match.group(1))
                        .distinct()
                        .filter(exists.negate())
                        .map(cited -> file.getFileName() + ": " + cited))
                .toList();
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : MainSources.MODULES) {
            try (Stream<Path> files = Files.walk(PROJECT.resolve(module + "/src/main"))) {
                files.filter(file -> file.toString().matches(".*\\.(java|jte|txt|yaml|json|sql|py|cjs)"))
                        .sorted()
                        .forEach(sources::add);
            }
        }
        return sources;
    }

    @Test
    void everyPageIsTwoStepsFromTheFirstOnes() throws IOException {
        Set<Path> found =
                new LinkedHashSet<>(List.of(PROJECT.resolve("README.md"), PROJECT.resolve("ARCHITECTURE.md")));
        for (int step = 0; step < 2; step++) {
            for (Path page : List.copyOf(found)) {
                if (page.toString().endsWith(".md")) {
                    links(page).forEach(link -> found.add(link.target()));
                }
            }
        }
        Set<Path> lost = new TreeSet<>(pages());
        lost.removeAll(found);
        assertEquals(Set.of(), lost);
    }
}
