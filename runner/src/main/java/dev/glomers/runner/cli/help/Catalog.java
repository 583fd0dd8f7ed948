package dev.glomers.runner.cli.help;

import static dev.glomers.runner.cli.help.Markup.block;
import static dev.glomers.runner.cli.help.Markup.paragraph;

import dev.glomers.bench.support.Nearest;
import dev.glomers.runner.cli.debug.PromptCommand;
import dev.glomers.runner.cli.debug.PromptHelp;
import dev.glomers.runner.cli.help.HelpEntry.Section;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All entries, and the ways to find one. */
public record Catalog(List<HelpEntry> entries) {
    private static final Section DEBUGGER =
            new Section(Topic.DEBUGGER, "debugger", "command at the prompt of glomers debug", "Debugger commands");

    public static Catalog load() {
        Descriptions described = Descriptions.ofChecks();
        CheckEntries checks = new CheckEntries(described);
        return new Catalog(Stream.of(
                        KeyEntries.all(),
                        OptionEntries.all(),
                        WorkloadEntries.all(),
                        checks.all(),
                        ModelEntries.all(described),
                        FaultEntries.all(),
                        AnomalyEntries.all(checks),
                        ResultEntries.all(),
                        ServiceEntries.all(),
                        Stream.of(PromptCommand.values())
                                .map(Catalog::ofDebugger)
                                .toList())
                .flatMap(List::stream)
                .toList());
    }

    private static HelpEntry ofDebugger(PromptCommand command) {
        String details = String.join("\n\n", PromptHelp.details(command));
        return DEBUGGER.entry(
                Names.of(command), paragraph(command.description()) + block("txt", command.usage()) + details);
    }

    Map<Section, List<HelpEntry>> sections(Topic topic) {
        return entries.stream()
                .filter(entry -> entry.section().topic() == topic)
                .collect(Collectors.groupingBy(HelpEntry::section, LinkedHashMap::new, Collectors.toList()));
    }

    /** The meanings of a name, which may be qualified or an alias. */
    public List<HelpEntry> named(String name) {
        List<HelpEntry> exact = entries.stream()
                .filter(entry -> entry.qualifiedName().equals(name))
                .toList();
        if (!exact.isEmpty()) {
            return exact;
        }
        String wanted = Names.normalized(name);
        return entries.stream()
                .filter(entry -> Stream.concat(Stream.of(entry.name(), entry.qualifiedName()), entry.aliases().stream())
                        .map(Names::normalized)
                        .anyMatch(wanted::equals))
                .toList();
    }

    /**
     * What an unknown word may mean: the names that resemble it, or else the entries that mention it.
     *
     * @param commands more names to choose from
     */
    public List<String> near(String word, Collection<String> commands) {
        String wanted = Names.normalized(word);
        List<String> similar = Stream.of(
                        commands.stream(),
                        Stream.of(Topic.values()).map(Topic::label),
                        entries.stream().map(HelpEntry::name))
                .flatMap(names -> names)
                .distinct()
                .filter(name -> resembles(wanted, Names.normalized(name)))
                .sorted(Comparator.comparingInt(name -> Nearest.distance(wanted, name)))
                .toList();
        if (!similar.isEmpty()) {
            return similar;
        }
        return entries.stream()
                .filter(entry -> Names.normalized(entry.markdown()).contains(wanted))
                .map(HelpEntry::qualifiedName)
                .toList();
    }

    private static boolean resembles(String word, String name) {
        return name.contains(word)
                || word.endsWith("-" + name)
                || Nearest.to(word, List.of(name)).isPresent();
    }
}
