package dev.glomers.runner.cli.help;

import static dev.glomers.runner.cli.help.Markup.block;
import static dev.glomers.runner.cli.help.Markup.code;
import static dev.glomers.runner.cli.help.Markup.codes;
import static dev.glomers.runner.cli.help.Markup.item;
import static dev.glomers.runner.cli.help.Markup.paragraph;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.runner.cli.help.HelpEntry.Section;
import java.util.List;
import java.util.stream.Stream;

/** The entries of the faults, from faults.yaml. */
public final class FaultEntries {
    private static final Section FAULTS = new Section(Topic.FAULTS, "fault", "fault", "Faults");

    private FaultEntries() {}

    static List<HelpEntry> all() {
        Descriptions faults = Descriptions.ofFaults();
        return Stream.of(Fault.values())
                .map(fault -> entry(fault, faults.get(fault.label())))
                .toList();
    }

    public static String onMaelstrom(Fault fault) {
        if (fault == Fault.PARTITION) {
            return "yes";
        }
        return Fault.labelsOfMaelstrom().contains(fault.label()) ? "with our patch" : "no";
    }

    private static HelpEntry entry(Fault fault, Descriptions described) {
        List<String> events = List.of(fault.begins(), fault.ends());
        String facts = item(
                        "To inject it",
                        code("nemesis: " + fault.label()) + " below `options`, or "
                                + code("--nemesis " + fault.label()))
                + item("Events in the history", codes(events))
                + item("On Maelstrom", onMaelstrom(fault));
        String markdown = paragraph(described.text("summary"))
                + described.paragraphs("text")
                + paragraph(fault.has(FaultTrait.NEEDS_MACHINE) ? "For processes, this fault needs virtual time." : "")
                + paragraph(facts)
                + paragraph("In a [scenario](faults.md#scenario-file), with times in milliseconds:")
                + block("txt", described.text("scenario"));
        return FAULTS.entry(fault.label(), markdown).withAliases(events);
    }
}
