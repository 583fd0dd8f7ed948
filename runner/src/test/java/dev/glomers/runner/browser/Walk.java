package dev.glomers.runner.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/** Follows the links from an archive's first page on a phone, and checks the first page of each kind in each experiment. */
final class Walk {
    static final int PHONE = 390;

    private static final String CHECKS =
            Uncheck.get(() -> IOUtils.toString(Objects.requireNonNull(Walk.class.getResource("checks.js")), UTF_8));

    /** The other files are those of Jepsen's store. */
    private static final Pattern OUR_PAGE =
            Pattern.compile("[^/]*\\.html|.*/(report[a-z-]*|cell|spacetime|nodes/.*)\\.html");

    /** A script resolves these: the dialog of a test in a report, and any moment in a diagram. */
    private static final Pattern SCRIPTED_ANCHOR =
            Pattern.compile(".*/(report[a-z-]*\\.html#c\\d+|spacetime\\.html[?#].*)");

    private final Tab tab;
    private final URI root;
    private final Map<String, Optional<String>> contents = new TreeMap<>();
    private final Set<String> kinds = new TreeSet<>();
    private final Set<String> problems = new TreeSet<>();

    /** @param root the archive's directory, or the address of its server */
    Walk(Tab tab, URI root) {
        this.tab = tab;
        this.root = root;
    }

    /** Calls a function of {@code checks.js} in the page, and returns the lines of its result. */
    static List<String> call(Tab tab, String call) {
        String lines = "(async () => {" + CHECKS + "\nreturn [await " + call + "].flat().join('\\n');})()";
        return tab.evaluate(lines).lines().toList();
    }

    /** Chooses the dark theme on the first page, and walks from there and from these further pages. */
    Walk from(String... further) throws InterruptedException {
        URI index = root.resolve("index.html");
        tab.open(index, PHONE);
        call(tab, "chooseDarkTheme()");
        Deque<URI> pages = new ArrayDeque<>(List.of(index));
        kinds.add(kindOf(index));
        List.of(further).forEach(page -> pages.add(root.resolve(page)));
        pages.forEach(page -> kinds.add(kindOf(page)));
        while (!pages.isEmpty()) {
            pages.addAll(visit(pages.remove()));
        }
        return this;
    }

    /** Returns the pages of new kinds to which this one links. */
    private List<URI> visit(URI page) throws InterruptedException {
        tab.open(page, PHONE)
                .await(
                        "the unpacking",
                        () -> tab.evaluate("document.title !== 'Packed'").equals("true"));
        List<String> found = new ArrayList<>(call(tab, "problemsOfPage()"));
        List<URI> next = new ArrayList<>();
        for (String address : call(tab, "links()")) {
            URI link = URI.create(address);
            if (!address.startsWith(root.getScheme() + ":")) {
                continue;
            }
            boolean isOurs = OUR_PAGE.matcher(pathOf(link)).matches()
                    || isServed() && link.getPath().endsWith("/");
            boolean isNewKind = isOurs && !kinds.contains(kindOf(link));
            // A server takes a second to render the page of a packed test, so one of them stands for all.
            boolean isLikeAnother = isServed() && !isNewKind && link.getPath().endsWith("/cell.html");
            if (!isLikeAnother && !hasTarget(link)) {
                found.add("This link is dead: " + address);
            } else if (isNewKind) {
                kinds.add(kindOf(link));
                next.add(URI.create(
                        call(tab, "addressOnClick(`" + address + "`)").get(0)));
            }
        }
        found.addAll(tab.console());
        found.forEach(problem -> problems.add(pathOf(page) + ": " + problem));
        return next;
    }

    private boolean isServed() {
        return !root.getScheme().equals("file");
    }

    private String pathOf(URI page) {
        return page.getPath().replaceFirst(Pattern.quote(root.getPath()), "");
    }

    /** The path without the names of the run, the test and the node: {@code designs/cell.html}. */
    private String kindOf(URI page) {
        String path = pathOf(page).replaceFirst("/nodes/.*", "/node.html").replaceFirst("/.*/", "/");
        return Objects.toString(page.getQuery()).contains("base=") ? "?base" : path.isEmpty() ? "index.html" : path;
    }

    private boolean hasTarget(URI link) {
        String file = link.toString().replaceFirst("#.*", "");
        String anchor = Objects.toString(link.getFragment(), "").replaceFirst("&.*", "");
        if (anchor.isEmpty() && !isServed()) {
            return Files.exists(Path.of(link.getPath()));
        }
        return contents.computeIfAbsent(file, Walk::read)
                .filter(content -> anchor.isEmpty()
                        || SCRIPTED_ANCHOR.matcher(link.toString()).matches()
                        || content.contains(" id=\"" + anchor + "\""))
                .isPresent();
    }

    private static Optional<String> read(String address) {
        try (InputStream content = URI.create(address).toURL().openStream()) {
            return Optional.of(new String(content.readAllBytes(), UTF_8));
        } catch (IOException missing) {
            return Optional.empty();
        }
    }

    Set<String> kinds() {
        return kinds;
    }

    List<String> problems() {
        return List.copyOf(problems);
    }
}
