package dev.glomers.runner.cli.help;

import dev.glomers.bench.cli.common.HelpText;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Lays out entries as plain text for a terminal. Examples keep their lines, so that they can be copied. */
public final class EntryText {
    /** A name with more meanings gets a list of them. */
    private static final int MAX_FULL_ENTRIES = 4;

    /** In a list, a longer name gets a line of its own. */
    private static final int MAX_NAME_WIDTH = 24;

    private EntryText() {}

    public static String ofMeanings(List<HelpEntry> meanings) {
        if (meanings.size() <= MAX_FULL_ENTRIES) {
            return meanings.stream().map(EntryText::of).collect(Collectors.joining("\n"));
        }
        return "This name has several meanings. `glomers help NAME` describes one in full:\n\n"
                + list(meanings, HelpEntry::qualifiedName);
    }

    public static String ofTopic(Catalog catalog, Topic topic) {
        StringBuilder text = new StringBuilder();
        catalog.sections(topic)
                .forEach((section, entries) ->
                        text.append(section.heading() + ":\n" + list(entries, HelpEntry::name) + "\n"));
        return text + "`glomers help NAME` describes one of these in full.\n";
    }

    /** The lines that follow a command or a list whose name has these meanings too. */
    public static String ofOtherMeanings(List<HelpEntry> meanings) {
        StringBuilder text = new StringBuilder(meanings.isEmpty() ? "" : "\nOther meanings of this name:\n");
        for (HelpEntry entry : meanings) {
            text.append(HelpText.wrap(
                    "  glomers help " + entry.qualifiedName() + "  ",
                    "(" + entry.section().noun() + ")"));
        }
        return text.toString();
    }

    private static String of(HelpEntry entry) {
        StringBuilder text =
                new StringBuilder(entry.name() + " (" + entry.section().noun() + ")\n\n");
        boolean isCode = false;
        for (String line : withoutLinks(entry.markdown()).lines().toList()) {
            if (line.startsWith(Markup.FENCE)) {
                isCode = !isCode;
            } else if (line.isBlank()) {
                text.append('\n');
            } else if (isCode) {
                text.append(line.indent(6));
            } else {
                text.append(
                        line.startsWith("- ") ? HelpText.wrap("  - ", line.substring(2)) : HelpText.wrap("  ", line));
            }
        }
        List<String> pages = Markup.links(entry.markdown()).stream()
                .map(link -> Markup.fromRoot("", link))
                .toList();
        return text + (pages.isEmpty() ? "" : "\n" + HelpText.wrap("  See ", String.join(", ", pages)));
    }

    private static String list(List<HelpEntry> entries, Function<HelpEntry, String> nameOf) {
        int width = Math.min(
                MAX_NAME_WIDTH,
                entries.stream().map(nameOf).mapToInt(String::length).max().orElse(0));
        StringBuilder text = new StringBuilder();
        for (HelpEntry entry : entries) {
            String name = nameOf.apply(entry);
            if (name.length() > width) {
                text.append(name.indent(2));
                name = "";
            }
            text.append(
                    HelpText.wrap("  " + name + " ".repeat(width - name.length() + 2), withoutLinks(entry.summary())));
        }
        return text.toString();
    }

    private static String withoutLinks(String markdown) {
        return Markup.replaceLinks(markdown, (text, address) -> text);
    }
}
