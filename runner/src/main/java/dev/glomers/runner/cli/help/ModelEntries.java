package dev.glomers.runner.cli.help;

import static dev.glomers.runner.cli.help.Markup.block;
import static dev.glomers.runner.cli.help.Markup.codes;
import static dev.glomers.runner.cli.help.Markup.item;
import static dev.glomers.runner.cli.help.Markup.paragraph;

import dev.glomers.bench.check.CheckerOption;
import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.elle.ConsistencyModels;
import dev.glomers.checkers.elle.ElleKinds;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.cli.help.HelpEntry.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The entries of the models of objects, of the consistency models of transactions, and of Elle's assumptions. */
final class ModelEntries {
    private static final Section OBJECTS =
            new Section(Topic.MODELS, "model", "model of an object", "Models of objects, for a check's option `model`");
    private static final Section CONSISTENCY = new Section(
            Topic.MODELS,
            "consistency",
            "consistency model",
            "Consistency models, for the test option `consistency-models`");
    private static final Section ASSUMPTIONS = new Section(
            Topic.MODELS, "assumption", "assumption of a check", "Assumptions, for a check's option `assume`");
    private static final Map<String, String> PROMISES = WordTable.read(ModelEntries.class, "consistency-models.txt");

    private ModelEntries() {}

    static List<HelpEntry> all(Descriptions checks) {
        List<HelpEntry> entries = new ArrayList<>();
        Descriptions models = checks.get("models");
        for (String model : models.keys()) {
            List<String> roles = LibraryChecker.LINEARIZABLE.definition().roles(Map.of(CheckerOption.MODEL, model));
            entries.add(OBJECTS.entry(model, paragraph(models.text(model)) + item("Operations", codes(roles))));
        }
        // The common models come first, and each model has one entry for all its names.
        Set<String> seen = new TreeSet<>();
        for (String model : Stream.concat(PROMISES.keySet().stream(), ConsistencyModels.checked().stream())
                .toList()) {
            List<String> names = ConsistencyModels.namesOf(model);
            if (seen.addAll(names)) {
                entries.add(ofConsistency(PROMISES.containsKey(model) ? model : names.get(0), names));
            }
        }
        Descriptions assumptions = checks.get("assumptions");
        assumptions.keys().forEach(name -> entries.add(ASSUMPTIONS.entry(name, assumptions.text(name))));
        return entries;
    }

    private static HelpEntry ofConsistency(String model, List<String> names) {
        List<String> aliases =
                names.stream().filter(name -> !name.equals(model)).toList();
        List<String> prohibited = ElleKinds.all().stream()
                .map(AnomalyKind::name)
                .filter(ConsistencyModels.prohibitedBy(List.of(model))::contains)
                .toList();
        String promise =
                PROMISES.getOrDefault(model, "A less common model of [Elle](https://github.com/jepsen-io/elle).");
        String markdown = paragraph(promise)
                + paragraph(String.join(" ", ConsistencyModels.warnings(List.of(model))))
                + paragraph(
                        item("Other names", codes(aliases)) + item("Prohibited anomalies include", codes(prohibited)))
                + block("yaml", "options: {consistency-models: " + model + "}");
        return CONSISTENCY.entry(model, markdown).withAliases(aliases);
    }
}
