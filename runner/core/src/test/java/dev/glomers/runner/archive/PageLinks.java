package dev.glomers.runner.archive;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the local files that a page in HTML, SVG or Markdown links to or embeds. */
public final class PageLinks {
    private static final Pattern IN_MARKUP = Pattern.compile(" (?:href|src)=\"([^\"#:]+)[\"#]");
    private static final Map<String, Pattern> BY_EXTENSION =
            Map.of("html", IN_MARKUP, "svg", IN_MARKUP, "md", Pattern.compile("]\\(<?([^)>#:]+)[)>#]"));

    private PageLinks() {}

    /** Empty for a file of another type. */
    public static Set<Path> of(Path page) throws IOException {
        Pattern link = BY_EXTENSION.get(page.toString().replaceFirst(".*\\.", ""));
        Set<Path> targets = new TreeSet<>();
        if (link != null) {
            link.matcher(Files.readString(page))
                    .results()
                    .map(match -> URI.create(match.group(1)).getPath())
                    .forEach(path -> targets.add(page.resolveSibling(path).normalize()));
        }
        return targets;
    }
}
