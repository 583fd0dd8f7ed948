package dev.glomers.bench.input.lookup;

import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A workload that is written out in one case of an experiment. Wherever a workload is named, it is written as {@code
 * shop.yaml#orders}.
 *
 * @param file the path of the experiment
 * @param name the name of the case, which is also the name of the workload
 */
public record CaseWorkload(String file, String name) {
    private static final Pattern FORM = Pattern.compile("(.*[.]ya?ml)#([A-Za-z0-9][A-Za-z0-9._-]*)");
    private static final String INDENT = "  ";

    /** Empty if the text does not have the form {@code FILE#CASE}. */
    public static Optional<CaseWorkload> of(String text) {
        Matcher form = FORM.matcher(text);
        return form.matches() ? Optional.of(new CaseWorkload(form.group(1), form.group(2))) : Optional.empty();
    }

    /** The text that {@link WorkloadLoader#find} takes for this workload. */
    public String flag() {
        return file + "#" + name;
    }

    /** Finds the workload in the experiment. If it is not there, this reports a problem and returns nothing. */
    public Optional<Yaml> in(Yaml.Mapping experiment) {
        if (experiment.get("cases").orElse(null) instanceof Yaml.Sequence cases) {
            for (Yaml item : cases.items()) {
                if (item instanceof Yaml.Mapping each
                        && each.get("name").orElse(null) instanceof Yaml.Scalar written
                        && written.text().strip().equals(name)) {
                    return each.required(WorkloadLoader.WORKLOAD, "a workload that is written out in the case", "");
                }
            }
        }
        return experiment.position().refuseWhole("no case with the name " + name, "a case with a workload", "");
    }

    /** A file with nothing but this workload, which the store of a test keeps in place of the whole experiment. */
    public static String standalone(Yaml workload) {
        return WorkloadLoader.WORKLOAD + ":" + block(workload, INDENT) + "\n";
    }

    private static String block(Yaml value, String indent) {
        if (!(value instanceof Yaml.Mapping mapping) || mapping.entries().isEmpty()) {
            return " " + flow(value);
        }
        StringBuilder text = new StringBuilder();
        mapping.entries()
                .forEach((key, entry) ->
                        text.append("\n" + indent + quoted(key) + ":" + block(entry.value(), indent + INDENT)));
        return text.toString();
    }

    private static String flow(Yaml value) {
        List<String> parts = new ArrayList<>();
        if (value instanceof Yaml.Mapping mapping) {
            mapping.entries().forEach((key, entry) -> parts.add(quoted(key) + ": " + flow(entry.value())));
            return "{" + String.join(", ", parts) + "}";
        }
        if (value instanceof Yaml.Sequence sequence) {
            sequence.items().forEach(item -> parts.add(flow(item)));
            return "[" + String.join(", ", parts) + "]";
        }
        Yaml.Scalar scalar = (Yaml.Scalar) value;
        return switch (scalar.kind()) {
            case TEXT -> quoted(scalar.text());
            case NULL -> "null";
            case NUMBER, BOOLEAN -> scalar.text();
        };
    }

    /** A string of JSON is also one of YAML. */
    private static String quoted(String text) {
        return Json.object().stringNode(text).toString();
    }
}
