package dev.glomers.runner.cli.help;

import static dev.glomers.runner.cli.help.Markup.block;
import static dev.glomers.runner.cli.help.Markup.code;
import static dev.glomers.runner.cli.help.Markup.codes;
import static dev.glomers.runner.cli.help.Markup.item;
import static dev.glomers.runner.cli.help.Markup.paragraph;

import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.cli.help.HelpEntry.Section;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The entries of the built-in workloads, from workloads.yaml and from the messages that a test has recorded. */
final class WorkloadEntries {
    private static final Section WORKLOADS =
            new Section(Topic.WORKLOADS, "workload", "built-in workload", "Built-in workloads");
    private static final Map<String, String> MESSAGES = WordTable.read(WorkloadEntries.class, "messages.txt");

    private WorkloadEntries() {}

    static List<HelpEntry> all() {
        Descriptions workloads = Descriptions.ofWorkloads();
        return Workloads.builtInNames().stream()
                .map(name -> entry(name, workloads.get(name)))
                .toList();
    }

    private static HelpEntry entry(String name, Descriptions described) {
        String flags = described.has("flags") ? ", with " + code(described.text("flags")) : "";
        String source = "[%s.yaml](../applications/src/main/resources/dev/glomers/bench/input/workload/%s.yaml)"
                .formatted(name, name);
        return WORKLOADS.entry(
                name,
                paragraph(described.text("summary"))
                        + described.paragraphs("text")
                        + requests(name, described.get("requests"))
                        + item("Checks", codes(described.list("checks")))
                        + item("Test options", codes(described.list("options")))
                        + item("On Maelstrom", Workloads.isOnlyOurs(name) ? "no" : "yes")
                        + item("Example node", code(described.text("node")) + flags)
                        + item("Definition", Workloads.isOnlyOurs(name) ? source : ""));
    }

    private static String requests(String workload, Descriptions requests) {
        StringBuilder markdown = new StringBuilder();
        for (String type : requests.keys()) {
            String key = workload + " " + type;
            String messages = Objects.requireNonNull(MESSAGES.get(key), "messages.txt needs a line for " + key);
            markdown.append(paragraph(code(type) + ": " + requests.text(type)))
                    .append(block("txt", "→ " + messages.replace(" ← ", "\n← ")));
        }
        return markdown.toString();
    }
}
