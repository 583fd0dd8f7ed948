package dev.glomers.runner.cli.help;

import static dev.glomers.runner.cli.help.Markup.block;
import static dev.glomers.runner.cli.help.Markup.code;
import static dev.glomers.runner.cli.help.Markup.codes;
import static dev.glomers.runner.cli.help.Markup.item;
import static dev.glomers.runner.cli.help.Markup.paragraph;

import dev.glomers.bench.client.WorkloadKeys;
import dev.glomers.bench.input.compose.ComposeSystem;
import dev.glomers.bench.input.system.ServiceKeys;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.bench.support.yaml.Key;
import dev.glomers.bench.support.yaml.KeyTable;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.cli.help.HelpEntry.Section;
import dev.glomers.runner.experiment.ExperimentKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The entries of the keys of YAML files, and of the maps that have these keys. */
public final class KeyEntries {
    private static final Section MAPS = new Section(Topic.KEYS, "map", "map in a YAML file", "Maps in YAML files");
    private static final Map<String, String> PLACES = WordTable.read(KeyEntries.class, "maps.txt");

    private KeyEntries() {}

    public static List<KeyTable> tables() {
        return Stream.of(ExperimentKeys.all(), ServiceKeys.all(), List.of(ComposeSystem.KEYS), WorkloadKeys.all())
                .flatMap(List::stream)
                .toList();
    }

    static List<HelpEntry> all() {
        List<KeyTable> tables = tables();
        List<HelpEntry> entries = new ArrayList<>();
        for (KeyTable table : tables) {
            Section section =
                    new Section(Topic.KEYS, table.name(), "key of " + place(table), "Keys of " + place(table));
            table.keys().stream()
                    .filter(key -> key.table().equals(table.name()))
                    .forEach(key -> entries.add(ofKey(section, key, tables)));
        }
        tables.forEach(table -> entries.add(ofMap(table)));
        return entries;
    }

    private static String place(KeyTable table) {
        return Objects.requireNonNull(PLACES.get(table.name()), "maps.txt needs a line for " + table.name());
    }

    private static HelpEntry ofMap(KeyTable table) {
        String keys = table.keys().stream()
                .map(key -> item(code(key.name()), Markup.firstSentence(key.description())))
                .collect(Collectors.joining());
        return MAPS.entry(
                table.name(),
                paragraph("The keys of " + place(table) + ".") + paragraph(keys)
                        + code("glomers help " + table.name() + ".KEY") + " describes one key in full.");
    }

    private static HelpEntry ofKey(Section section, Key key, List<KeyTable> tables) {
        List<KeyTable> sharing = tables.stream()
                .filter(table ->
                        !table.name().equals(key.table()) && table.keys().contains(key))
                .toList();
        String facts = item("Type", key.type())
                + item("Default", key.defaultValue())
                + item(
                        "Also a key of",
                        Enumeration.and(sharing.stream().map(KeyEntries::place).toList()));
        String markdown =
                paragraph(key.description()) + paragraph(facts) + block("yaml", key.example()) + innerKeys(key, tables);
        return section.entry(key.name(), markdown)
                .withAliases(sharing.stream()
                        .map(table -> table.name() + "." + key.name())
                        .toList());
    }

    private static String innerKeys(Key key, List<KeyTable> tables) {
        List<String> inner = Stream.of(key.schema().split("[^a-z-]+"))
                .flatMap(KeyEntries::tablesOf)
                .toList();
        return tables.stream()
                .filter(table -> inner.contains(table.name()))
                .map(table -> paragraph("The keys of " + place(table) + " (" + code("glomers help map." + table.name())
                        + "): " + codes(table.keys().stream().map(Key::name).toList()) + "."))
                .collect(Collectors.joining());
    }

    /** The tables for which a word in the schema of a key stands. */
    private static Stream<String> tablesOf(String schema) {
        return switch (schema) {
            case "workload-definition" -> Stream.of("workload", "http-workload", "call-workload", "client-workload");
            case "server-request" -> Stream.of("http-request", "sql-request", "redis-request");
            case "server-setup" -> Stream.of("http-setup");
            case "service-or-none" -> Stream.of("service");
            case "named-nodes" -> Stream.of("node");
            case "captured" -> Stream.of("capture");
            case "responses" -> Stream.of("pattern");
            case "routes" -> Stream.of("mock");
            case "tunables" -> Stream.of("range");
            default -> Stream.of(schema);
        };
    }
}
