package dev.glomers.runner.cli.help;

import java.util.List;

/**
 * The description of one name that users write or read, such as a key, a fault or an anomaly. The terminal, the site and
 * the manual's tables all show these entries.
 *
 * @param aliases other names that lead to this entry
 * @param markdown has each paragraph and each item of a list on one line. Its links are relative to docs/.
 */
public record HelpEntry(Section section, String name, List<String> aliases, String markdown) {
    /**
     * The entries of one kind, such as the keys of a service.
     *
     * @param qualifier tells an entry from others with the same name: {@code service} in {@code service.ready}
     * @param noun what one entry is: {@code key of a service}
     */
    public record Section(Topic topic, String qualifier, String noun, String heading) {
        HelpEntry entry(String name, String markdown) {
            return new HelpEntry(this, name, List.of(), markdown.strip());
        }
    }

    HelpEntry withAliases(List<String> others) {
        return new HelpEntry(section, name, others, markdown);
    }

    public String qualifiedName() {
        return section.qualifier() + "." + name;
    }

    /** The first sentence, which stands for the entry in lists. */
    public String summary() {
        return Markup.firstSentence(markdown);
    }
}
