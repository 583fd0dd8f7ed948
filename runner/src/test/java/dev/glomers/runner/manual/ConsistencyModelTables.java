package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.GeneratedSection.code;
import static dev.glomers.runner.manual.GeneratedSection.paragraph;
import static dev.glomers.runner.manual.GeneratedSection.table;

import dev.glomers.checkers.elle.ConsistencyModels;
import dev.glomers.checkers.text.WordTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The manual's tables of consistency models, from the resources that {@link ConsistencyModels} reads. */
final class ConsistencyModelTables {
    /** The name under which the manual lists each model that has several names. */
    private final Map<String, String> mainNames = new TreeMap<>();

    ConsistencyModelTables() {
        for (List<String> names : lines("model-names.txt")) {
            boolean isDefault = names.containsAll(ConsistencyModels.DEFAULT);
            String main = isDefault ? ConsistencyModels.DEFAULT.get(0) : names.get(1);
            names.forEach(name -> mainNames.put(name, main));
        }
    }

    String markdown() {
        return checkedModels() + modelsAlike() + uncheckedModels() + anomalyNames();
    }

    private String checkedModels() {
        Map<String, Set<String>> implied = graph("implied-models.txt");
        Map<String, Set<String>> prohibited = graph("prohibited-anomalies.txt");
        Set<String> models = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        ConsistencyModels.checked().forEach(model -> models.add(mainName(model)));

        List<List<String>> rows = new ArrayList<>();
        for (String model : models) {
            List<String> otherNames = mainNames.keySet().stream()
                    .filter(name -> !name.equals(model) && mainName(name).equals(model))
                    .toList();
            rows.add(List.of(
                    code(model),
                    list(otherNames),
                    list(implied.getOrDefault(model, Set.of())),
                    list(prohibited.getOrDefault(model, Set.of()))));
        }
        return table(List.of("model", "other names", "implies", "also prohibits"), rows);
    }

    private String modelsAlike() {
        return paragraph("For the following models, no checker looks for the anomalies that set them apart from a"
                        + " weaker model. A warning says so.")
                + pairs("models-alike.txt", "is checked as");
    }

    private String uncheckedModels() {
        return paragraph("Elle also knows the following models, but nothing checks them, so Glomers rejects them.")
                + pairs("unchecked-models.txt", "use instead");
    }

    private static String anomalyNames() {
        return paragraph("The option `anomalies` accepts these names: " + list(ConsistencyModels.anomalies()) + ".");
    }

    private String pairs(String resource, String heading) {
        List<List<String>> rows = new ArrayList<>();
        graph(resource).forEach((model, others) -> rows.add(List.of(code(model), list(others))));
        return table(List.of("model", heading), rows);
    }

    private Map<String, Set<String>> graph(String resource) {
        Map<String, Set<String>> graph = new TreeMap<>();
        for (List<String> names : lines(resource)) {
            Set<String> targets = graph.computeIfAbsent(mainName(names.get(0)), model -> new LinkedHashSet<>());
            names.subList(1, names.size()).forEach(name -> targets.add(mainName(name)));
        }
        return graph;
    }

    private String mainName(String name) {
        return mainNames.getOrDefault(name, name);
    }

    /** Reads lines of the form {@code name: other other}. */
    private static List<List<String>> lines(String resource) {
        return WordTable.text(ConsistencyModels.class, resource)
                .lines()
                .map(line -> List.of(line.split(":? +", -1)))
                .toList();
    }

    private static String list(Collection<String> names) {
        return String.join(", ", Prose.codeSpans(names));
    }
}
