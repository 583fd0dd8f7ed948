package dev.glomers.runner.cli.help;

import static dev.glomers.runner.cli.help.Markup.code;
import static dev.glomers.runner.cli.help.Markup.codes;
import static dev.glomers.runner.cli.help.Markup.item;
import static dev.glomers.runner.cli.help.Markup.paragraph;

import dev.glomers.bench.result.ObservedKinds;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.elle.ElleKinds;
import dev.glomers.checkers.kafka.KafkaKinds;
import dev.glomers.checkers.serial.SerialChecker;
import dev.glomers.checkers.stored.AnomalyKinds;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.cli.help.HelpEntry.Section;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The entries of the anomalies, and of the other names that a failure can have. */
final class AnomalyEntries {
    private static final Section OBJECTS = section("Objects and collections");
    private static final Section TRANSACTIONS = section("Transactions");
    private static final Section CYCLES = section("Dependency cycles between transactions");
    private static final Section KAFKA = section("Kafka logs");
    private static final Section SERIAL = section("The check `serial`");
    private static final Section OBSERVED = section("Errors of nodes and servers");
    private static final Section FAILURES =
            new Section(Topic.ANOMALIES, "failure", "name of a failure", "Other names of failures");

    private static final String ABOUT_CYCLES = """
            A transaction depends on another one if it reads or overwrites a value that the other one wrote. It has \
            an anti-dependency if it overwrites a value that the other one read. In both cases, the other transaction \
            must come first in any serial order, so a cycle proves that there is no serial order. The test option \
            `consistency-models` decides which cycles are errors.
            """;

    private AnomalyEntries() {}

    private static Section section(String heading) {
        return new Section(Topic.ANOMALIES, "anomaly", "anomaly", heading);
    }

    static List<HelpEntry> all(CheckEntries checks) {
        Map<AnomalyKind, Section> special = new LinkedHashMap<>();
        AnomalyKind.declaredBy(ElleKinds.class).forEach(kind -> special.put(kind, TRANSACTIONS));
        ElleKinds.all().forEach(kind -> special.putIfAbsent(kind, CYCLES));
        AnomalyKind.declaredBy(KafkaKinds.class).forEach(kind -> special.putIfAbsent(kind, KAFKA));
        AnomalyKind.declaredBy(SerialChecker.class).forEach(kind -> special.putIfAbsent(kind, SERIAL));
        AnomalyKind.declaredBy(ObservedKinds.class).forEach(kind -> special.putIfAbsent(kind, OBSERVED));

        List<HelpEntry> entries = new ArrayList<>();
        AnomalyKinds.all().stream()
                .filter(kind -> !special.containsKey(kind))
                .forEach(kind -> entries.add(entry(OBJECTS, kind, checks)));
        special.forEach((kind, section) -> entries.add(entry(section, kind, checks)));
        WordTable.read(AnomalyEntries.class, "failures.txt")
                .forEach((name, text) -> entries.add(FAILURES.entry(name, text)));
        return entries;
    }

    private static HelpEntry entry(Section section, AnomalyKind kind, CheckEntries checks) {
        boolean isCycle = section.equals(CYCLES);
        List<String> reporting = section.equals(SERIAL)
                ? List.of(SerialChecker.NAME)
                : checks.reporting(isCycle ? CheckEntries.CYCLES : kind.name());
        String markdown = paragraph(kind.description())
                + paragraph(isCycle ? ABOUT_CYCLES : "")
                + item("Checks that report it", codes(reporting))
                + item("Name in `results.edn`", kind.storedName().equals(kind.name()) ? "" : code(kind.storedName()));
        List<String> aliases = new ArrayList<>(List.of(kind.storedName()));
        if (isCycle) {
            // Papers and older versions of Elle write G-single for G-single-item.
            aliases.addAll(List.of(CheckEntries.CYCLES, kind.name().replace("-item", "")));
        }
        if (kind.name().matches("G1[abc]")) {
            aliases.add("G1");
        }
        return section.entry(kind.name(), markdown).withAliases(aliases);
    }
}
