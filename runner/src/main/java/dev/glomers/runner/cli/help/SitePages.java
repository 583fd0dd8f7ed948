package dev.glomers.runner.cli.help;

import static dev.glomers.runner.cli.help.Markup.code;
import static dev.glomers.runner.cli.help.Markup.paragraph;

import dev.glomers.runner.cli.help.HelpEntry.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Writes a Markdown page for each topic. docs/site/build runs this class, with a directory beside docs/. */
public final class SitePages {
    private SitePages() {}

    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createDirectories(Path.of(arguments[0]));
        Catalog catalog = Catalog.load();
        // The sidebar reads this list as it reads those of docs/README.md.
        StringBuilder index = new StringBuilder("# glomers help\n\n## Look up a name\n\n");
        for (Topic topic : Topic.values()) {
            String file = topic.label() + ".md";
            Files.writeString(directory.resolve(file), page(catalog, topic));
            index.append("- [" + topic.title() + "](" + file + ")\n");
        }
        Files.writeString(directory.resolve("README.md"), index);
    }

    private static String page(Catalog catalog, Topic topic) {
        StringBuilder page = new StringBuilder(paragraph("# " + topic.title()));
        page.append(paragraph("In a terminal, " + code("glomers help " + topic.label())
                + " lists these names, and `glomers help NAME` prints one entry."));
        Map<Section, List<HelpEntry>> sections = catalog.sections(topic);
        boolean hasHeadings = sections.size() > 1;
        sections.forEach((section, entries) -> {
            page.append(paragraph(hasHeadings ? "## " + section.heading() : ""));
            for (HelpEntry entry : entries) {
                page.append(paragraph((hasHeadings ? "### " : "## ") + entry.name()))
                        .append(paragraph(entry.markdown()));
            }
        });
        return Markup.replaceLinks(
                page.toString(), (text, address) -> "[" + text + "](" + Markup.fromRoot("../", address) + ")");
    }
}
