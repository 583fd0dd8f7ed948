package dev.glomers.runner.cli.help;

import static dev.glomers.runner.cli.help.Markup.block;
import static dev.glomers.runner.cli.help.Markup.code;
import static dev.glomers.runner.cli.help.Markup.codes;
import static dev.glomers.runner.cli.help.Markup.item;
import static dev.glomers.runner.cli.help.Markup.paragraph;

import dev.glomers.bench.check.CheckDefinition;
import dev.glomers.bench.check.CheckerOption;
import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.checkers.serial.SerialChecker;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.cli.help.HelpEntry.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The entries of the checks and of their options, from checks.yaml. */
final class CheckEntries {
    /** Among the anomalies of a check, this word stands for every kind of dependency cycle. */
    static final String CYCLES = "cycles";

    private static final Section CHECKS = new Section(Topic.CHECKS, "check", "check", "Checks");
    private static final Section OPTIONS =
            new Section(Topic.CHECKS, "check-option", "option of a check", "Options of checks");

    private final Descriptions checks;
    private final Descriptions options;
    private final List<String> models;

    CheckEntries(Descriptions file) {
        checks = file.get("checks");
        options = file.get("options");
        models = file.get("models").keys();
    }

    List<HelpEntry> all() {
        List<HelpEntry> entries = new ArrayList<>();
        checks.keys().forEach(check -> entries.add(ofCheck(check)));
        entries.add(CHECKS.entry(SerialChecker.NAME, WordTable.text(CheckEntries.class, "serial.txt"))
                .withAliases(List.of("kills", SerialChecker.VOLATILE)));
        LibraryChecker.allOptions().forEach(option -> entries.add(ofOption(option)));
        return entries;
    }

    List<String> reporting(String anomaly) {
        return checks.keys().stream()
                .filter(check -> original(check).list("anomalies").contains(anomaly))
                .toList();
    }

    /** The description of a check, or of the check that it works like. */
    private Descriptions original(String check) {
        Descriptions described = checks.get(check);
        return described.has("like") ? original(described.text("like")) : described;
    }

    private HelpEntry ofCheck(String check) {
        Descriptions described = checks.get(check);
        String like = described.has("like") ? "This check works like " + code(described.text("like")) + ". " : "";
        String example = "# Example node: " + described.text("node") + "\nworkload:\n"
                + described.text("example").indent(2);
        return CHECKS.entry(
                check,
                paragraph(described.text("summary"))
                        + paragraph(like + described.text("guarantee"))
                        + (described.has("details") ? described.paragraphs("details") : "")
                        + paragraph(item("Roles", roles(check)) + (described.has("like") ? "" : facts(described)))
                        + optionsOf(check)
                        + modelsOf(check)
                        + block("yaml", example));
    }

    private static String facts(Descriptions described) {
        return item("Values", described.text("values"))
                + item("Needed for a verdict", described.text("evidence"))
                + item("Limits", described.text("misses"))
                + item("Anomalies", codes(described.list("anomalies")));
    }

    private String roles(String check) {
        if (checks.get(check).has("roles")) {
            return checks.get(check).text("roles");
        }
        List<String> roles = definition(check).roles(Map.of());
        return roles.isEmpty() ? "None. The check examines every request." : codes(roles) + ".";
    }

    private String optionsOf(String check) {
        StringBuilder items = new StringBuilder();
        for (CheckerOption option : definition(check).options()) {
            Descriptions described = options.get(option.label());
            String label = code(option.label()) + " (" + described.text("type") + "; default: "
                    + described.text("default") + ")";
            items.append(item(label, described.has("in") ? described.get("in").text(check) : described.text("text")));
        }
        return items.isEmpty() ? "" : paragraph("Options:") + paragraph(items.toString());
    }

    private String modelsOf(String check) {
        boolean hasModel = definition(check).options().contains(CheckerOption.MODEL);
        return paragraph(hasModel ? "`glomers help models` describes the models " + codes(models) + "." : "");
    }

    private HelpEntry ofOption(CheckerOption option) {
        Descriptions described = options.get(option.label());
        List<String> owners = checks.keys().stream()
                .filter(check -> definition(check).options().contains(option))
                .toList();
        return OPTIONS.entry(
                option.label(),
                paragraph(described.text("text"))
                        + item("Type", described.text("type"))
                        + item("Default", described.text("default"))
                        + item("Checks", codes(owners)));
    }

    private static CheckDefinition definition(String check) {
        return CheckDefinition.named(check).orElseThrow();
    }
}
