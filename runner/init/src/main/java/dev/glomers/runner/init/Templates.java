package dev.glomers.runner.init;

import dev.glomers.bench.client.http.UrlEncoding;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.client.template.TemplateText;
import dev.glomers.bench.input.workload.HttpProbe;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Builds and examines trees whose strings have the variables of a workload. The grammar is that of a hunt. */
final class Templates {
    static final String UNIQUE = "${unique}";
    static final String UUID = "${unique.to-uuid}";

    private static final String WORD = "\\w(?:[\\w-]*\\w)?";

    private Templates() {}

    static String variable(String name, List<String> pointer) {
        return "${" + name + pointer.stream().map(step -> "." + step).collect(Collectors.joining()) + "}";
    }

    static boolean canName(List<String> pointer) {
        return pointer.stream().allMatch(step -> step.matches(WORD));
    }

    /** The template that stands for exactly this value. */
    static Object literal(Object value) {
        return Trees.mapTexts(value, text -> text.replace("$", "$$"));
    }

    static Set<String> variables(Object template) {
        Set<String> names = new LinkedHashSet<>();
        renamed(template, name -> {
            names.add(name);
            return name;
        });
        return names;
    }

    static boolean isUnique(Object template) {
        return variables(template).contains("unique");
    }

    static Object renamed(Object template, UnaryOperator<String> names) {
        return Trees.mapTexts(template, text -> TemplateText.renamed(text, names));
    }

    /** Whether it differs in each request, and needs no other request. */
    static boolean isInvented(Object template) {
        return variables(template).equals(Set.of("unique"));
    }

    /** Whether it takes a value from another request. */
    static boolean refers(Object template) {
        return !variables(template).stream().allMatch("unique"::equals);
    }

    /** The template that the user has written. */
    static Object of(Yaml yaml) {
        if (yaml instanceof Yaml.Mapping map) {
            Map<String, Object> fields = new LinkedHashMap<>();
            map.entries().forEach((name, entry) -> fields.put(name, of(entry.value())));
            return fields;
        }
        if (yaml instanceof Yaml.Sequence list) {
            return list.items().stream().map(Templates::of).toList();
        }
        Object value = TemplateReader.constant((Yaml.Scalar) yaml);
        // In braces, a variable can stand before any text.
        return value == null ? Trees.NULL : renamed(value, name -> name);
    }

    /** What a request of a pair sends for a scalar that refers to no other request. */
    static Object filled(Object template, long unique) {
        if (!(template instanceof String text && TemplateText.hasReference(text))) {
            return template;
        }
        return Trees.of(
                HttpProbe.fill(Trees.json(template), Trees.json(Map.of("unique", unique)), Round.CHOICE_OF_PAIR));
    }

    /** A value as it stands in the template of a URL. */
    static String inUrl(Object template) {
        String text = template.toString();
        return TemplateText.hasReference(text)
                ? text.replace(" ", "%20").replace("#", "%23")
                : UrlEncoding.ofValue(text);
    }
}
