package dev.glomers.bench.client.template;

import dev.glomers.bench.client.template.Template.Reference;
import dev.glomers.bench.client.template.ValuePath.Placeholder;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@link Template} from YAML, and reports the variables that can never resolve.
 *
 * @param names what {@code $name} can stand for here
 * @param examples for each variable whose structure is known before the test, a value with that structure
 */
public record TemplateReader(Collection<String> names, Map<String, @Nullable Object> examples, boolean canDraw) {
    /** The example of a variable that is a number. */
    public static final Object NUMBER = 0L;

    private static final int MAX_VARIABLE_LENGTH = 10_000;
    private static final String DRAWS = "$1..9, $a|b|c";
    /** A hyphen can be inside a name or a step, but not at its end. */
    private static final String REST_OF_WORD = "(?:[\\w-]*\\w)?";

    static final Pattern REFERENCE = Pattern.compile("\\$(?:(?<dollar>\\$)"
            + "|(?<least>-?[0-9]{1,18})\\.\\.(?<most>-?[0-9]{1,18})"
            + "|(?<choice>[\\w-]+(?:\\|[\\w-]+)++)"
            + "|\\{(?<braced>[A-Za-z][\\w-]*(?:\\.[^.{}]+)*+)}"
            + "|(?<plain>[A-Za-z]" + REST_OF_WORD + "(?:\\.(?:\\*|\\w" + REST_OF_WORD + "))*+))");

    public Template read(Yaml yaml) {
        if (yaml instanceof Yaml.Mapping mapping) {
            Map<Keyword, Template> fields = new LinkedHashMap<>();
            mapping.entries().forEach((name, entry) -> fields.put(Keyword.of(name), read(entry.value())));
            return values -> {
                Map<Keyword, @Nullable Object> map = new LinkedHashMap<>();
                fields.forEach((name, value) -> map.put(name, value.fill(values)));
                return map;
            };
        }
        if (yaml instanceof Yaml.Sequence sequence) {
            return Template.listOf(sequence.items().stream().map(this::read).toList());
        }
        Yaml.Scalar scalar = (Yaml.Scalar) yaml;
        if (scalar.kind() != Yaml.Kind.TEXT) {
            Object constant = constant(scalar);
            return values -> constant;
        }
        List<Template> parts = parts(scalar, UnaryOperator.identity(), UnaryOperator.identity());
        return parts.size() == 1 ? parts.get(0) : joined(parts);
    }

    /** Reads a text whose literal parts and whose variables need escapes, such as a URL. */
    public Template readEscaped(Yaml.Scalar text, UnaryOperator<String> ofLiteral, UnaryOperator<String> ofValue) {
        return joined(parts(text, ofLiteral, variable -> values -> ofValue.apply(asText(variable.fill(values)))));
    }

    /** Whether all variables in a text exist here. Reports nothing. */
    public boolean knowsVariablesOf(String text) {
        Matcher match = REFERENCE.matcher(text);
        while (match.find()) {
            String written = match.group("braced") != null ? match.group("braced") : match.group("plain");
            String name = written == null ? null : written.split("\\.", 2)[0];
            if (name != null && (!names.contains(name) || examples.get(name) == Placeholder.NOTHING)) {
                return false;
            }
        }
        return true;
    }

    /** The value of a scalar in which a dollar sign has no meaning. */
    public static @Nullable Object constant(Yaml.Scalar scalar) {
        return switch (scalar.kind()) {
            case NULL -> null;
            case TEXT -> scalar.text();
            case BOOLEAN -> scalar.text().equals("true");
            case NUMBER ->
                Template.value(scalar.text()) instanceof Long whole ? (Object) whole : Double.valueOf(scalar.text());
        };
    }

    private static Template joined(List<Template> parts) {
        return values -> parts.stream().map(part -> asText(part.fill(values))).collect(Collectors.joining());
    }

    /** A value as it stands within a string. */
    public static String asText(@Nullable Object value) {
        return value instanceof Map || value instanceof List ? Json.text(EdnJson.of(value)) : String.valueOf(value);
    }

    /** Splits a string into its literal parts and its variables, and converts each of them. */
    private List<Template> parts(Yaml.Scalar scalar, UnaryOperator<String> literal, UnaryOperator<Template> variable) {
        String text = scalar.text();
        List<Template> parts = new ArrayList<>();
        Matcher match = REFERENCE.matcher(text);
        int end = 0;
        while (match.find(end)) {
            if (match.end() - match.start() > MAX_VARIABLE_LENGTH) {
                scalar.refuse("variables of at most " + MAX_VARIABLE_LENGTH + " characters", "");
                return List.of();
            }
            addLiteral(parts, text.substring(end, match.start()), literal, scalar);
            end = match.end();
            Optional<Reference> reference = Optional.empty();
            if (match.group("dollar") != null) {
                parts.add(values -> "$");
            } else if (match.group("braced") != null) {
                reference = Optional.of(named(match.group("braced"), scalar));
            } else if (match.group("plain") != null) {
                String written =
                        withoutSuffix(match.group("plain"), match.group().equals(text));
                end = match.start("plain") + written.length();
                reference = Optional.of(named(written, scalar));
            } else {
                reference = drawn(match, scalar);
            }
            reference.ifPresent(each -> parts.add(variable.apply(values -> values.apply(each))));
        }
        addLiteral(parts, text.substring(end), literal, scalar);
        return parts;
    }

    private static void addLiteral(
            List<Template> parts, String text, UnaryOperator<String> literal, Yaml.Scalar scalar) {
        if (text.contains("$")) {
            scalar.refuse(DRAWS + " or a $name", "write $$ for a dollar sign");
        } else if (!text.isEmpty()) {
            String converted = literal.apply(text);
            parts.add(values -> converted);
        }
    }

    /**
     * Ends a variable after a number or a string, which have no fields: {@code key.json} becomes {@code key}. If the
     * variable stands alone, a field is more likely to be meant than a suffix, so the mistake is left for
     * {@link #named} to report.
     */
    private String withoutSuffix(String written, boolean standsAlone) {
        List<String> steps = List.of(written.split("\\.", -1));
        if (!standsAlone
                && ValuePath.find(examples.get(steps.get(0)), steps.subList(1, steps.size()))
                        instanceof ValuePath.Missing missing
                && isScalar(missing.container())) {
            return String.join(".", steps.subList(0, missing.index() + 1));
        }
        return written;
    }

    private static boolean isScalar(Object value) {
        return value instanceof Number || value instanceof String || value instanceof Boolean;
    }

    private Reference named(String written, Yaml.Scalar scalar) {
        List<String> path = new ArrayList<>(List.of(written.split("\\.", -1)));
        String name = path.remove(0);
        if (name.equals(Template.HEADERS) && !path.isEmpty()) {
            path.set(0, path.get(0).toLowerCase(Locale.ROOT));
        }
        if (!names.contains(name)) {
            scalar.refuse(
                    canDraw && !names.contains(Template.VALUE)
                            ? DRAWS + ", " + shownNames() + " (a value is drawn for each request)"
                            : "one of " + shownNames(),
                    fixOfUnknown(name));
        } else if (examples.get(name) == Placeholder.NOTHING) {
            scalar.refuse(
                    "a variable that has a value",
                    name.equals(Template.VALUE)
                            ? "give this request a value, such as value: $0..9"
                            : "write reply or result below " + name);
        } else if (ValuePath.find(examples.get(name), path) instanceof ValuePath.Missing missing) {
            refuseMissing(name, missing, scalar);
        } else {
            checkIndices(name, path, scalar);
        }
        return new Reference.Named(name, List.copyOf(path));
    }

    /** An index beyond the end of a list is null in a reply, but a mistake in a list that the workload defines. */
    private void checkIndices(String name, List<String> path, Yaml.Scalar scalar) {
        for (int i = 0; i < path.size(); i++) {
            if (Template.part(examples.get(name), path.subList(0, i)) instanceof List<?> list
                    && ValuePath.isIndex(path.get(i))
                    && Integer.parseInt(path.get(i)) >= list.size()) {
                String container = new Reference.Named(name, path.subList(0, i)).written();
                scalar.refuse(
                        "an index below " + list.size(),
                        container + " has no element " + path.get(i) + ", since indices begin at 0");
            }
        }
    }

    private String fixOfUnknown(String name) {
        String beforeHyphen = name.split("-", 2)[0];
        if (names.contains(beforeHyphen)) {
            return "write ${" + beforeHyphen + "} if the variable ends before the hyphen";
        }
        return switch (name) {
            case Template.KEY -> "write keys: 5 beside requests, if they are about five keys";
            case Template.UNIQUE -> "write $value, which has this request's number already";
            default -> Nearest.hint(name, names);
        };
    }

    private static void refuseMissing(String name, ValuePath.Missing missing, Yaml.Scalar scalar) {
        String container = new Reference.Named(name, missing.path().subList(0, missing.index())).written();
        String lacks = container + " has no field " + missing.step();
        if (missing.container() instanceof Map<?, ?> map) {
            // The values may be placeholders, which JSON cannot express.
            Map<Object, @Nullable Object> keys = new LinkedHashMap<>();
            map.keySet().forEach(key -> keys.put(key, null));
            List<String> fields = EdnJson.of(keys).propertyNames().stream().toList();
            scalar.refuse("a field of " + container + ": " + String.join(", ", fields), lacks);
        } else if (missing.container() instanceof List) {
            scalar.refuse("an index, such as " + container + ".0", lacks);
        } else {
            scalar.refuse(
                    container + ", or ${" + container.substring(1) + "}." + missing.step() + " for a suffix", lacks);
        }
    }

    private String shownNames() {
        return names.stream().map(each -> "$" + each).collect(Collectors.joining(", "));
    }

    private Optional<Reference> drawn(Matcher match, Yaml.Scalar scalar) {
        boolean isRange = match.group("least") != null;
        long min = isRange ? Long.parseLong(match.group("least")) : 0;
        long max = isRange ? Long.parseLong(match.group("most")) : 0;
        if (max < min) {
            return scalar.refuse("a range from the least to the greatest number, such as $1..9", "");
        }
        if (!canDraw) {
            scalar.refuse(
                    "one of " + shownNames(),
                    "draw " + match.group() + " in the request's value: here, $value stands for what was drawn");
        }
        List<Object> choice = isRange
                ? List.of()
                : Stream.of(match.group("choice").split("\\|", -1))
                        .map(Template::value)
                        .toList();
        return Optional.of(
                isRange
                        ? new Reference.Drawn(max - min + 1, index -> min + index)
                        : new Reference.Drawn(choice.size(), index -> choice.get((int) index)));
    }
}
