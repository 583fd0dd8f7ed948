package dev.glomers.bench.offline;

import dev.glomers.bench.check.Cutoff;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.EdnLimits;
import dev.glomers.checkers.text.Warning;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of a {@link HistoryCheck}.
 *
 * @param kind {@code workload} or {@code checker}: which flag names the checker that judged the history
 * @param name the name of that workload or checker
 * @param operations how many operations the clients of the history completed or left open
 * @param verdict that of the checkers, with the consequences of the warnings
 * @param ofCheckers the verdict without those consequences
 * @param notes what was assumed about the history and the options, a sentence each
 * @param warnings what the history shows beside the verdict of its checkers
 * @param explanations why the history is not valid, and which files were written
 * @param cutoff present if the history was cut short
 */
public record CheckReport(
        String kind,
        String name,
        long operations,
        Verdict verdict,
        Verdict ofCheckers,
        List<String> notes,
        List<Warning> warnings,
        List<String> explanations,
        Optional<Cutoff> cutoff) {
    /** The texts of the warnings that are not among the explanations. */
    public List<String> otherWarnings() {
        return warnings.stream()
                .map(Warning::text)
                .filter(text -> !explanations.contains(text))
                .toList();
    }

    /** The results as EDN, with the sentences as comments around them. */
    public String toEdn() {
        StringBuilder text = new StringBuilder();
        notes.forEach(note -> text.append(comment(note)));
        text.append(verdict.explain()).append('\n');
        otherWarnings().forEach(warning -> text.append(comment("Warning: " + warning)));
        explanations.forEach(sentence -> text.append(comment(sentence)));
        return text.toString();
    }

    private static String comment(String text) {
        return "; " + text.replace("\n", "\n;   ") + "\n";
    }

    public ObjectNode toJson() {
        ObjectNode json = Json.object();
        json.set("valid", EdnJson.of(verdict.validity().toEdn()));
        json.put(kind, name);
        json.set("notes", EdnJson.of(notes));
        json.set("warnings", EdnJson.of(warnings.stream().map(Warning::text).toList()));
        json.set("findings", EdnJson.of(explanations));
        json.set("results", EdnJson.of(verdict.toEdn()));
        return json;
    }

    /** Formats JSON with results, which nest the values of a history more deeply than Jackson allows by default. */
    public static String pretty(JsonNode json) {
        StreamWriteConstraints deeper = StreamWriteConstraints.builder()
                .maxNestingDepth(2 * EdnLimits.DEFAULT.maxDepth())
                .build();
        return new JsonMapper(
                        JsonFactory.builder().streamWriteConstraints(deeper).build())
                .writerWithDefaultPrettyPrinter()
                .writeValueAsString(json);
    }
}
