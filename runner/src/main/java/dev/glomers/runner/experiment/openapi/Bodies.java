package dev.glomers.runner.experiment.openapi;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** Makes ordinary, valid bodies from schemas. They are templates, in which {@link #NAME} stands for the item's name. */
final class Bodies {
    static final String NAME = "${value}";
    static final int MAX_NAME_LENGTH = 20;

    private static final int MAX_DEPTH = 5;
    private static final List<String> USUAL_NAMES = List.of(
            "title", "name", "subject", "summary", "text", "content", "body", "message", "label", "description");
    /** Strings that have a form or a meaning, although their schemas often do not say so. */
    private static final Pattern NO_FREE_TEXT = Pattern.compile(
            "(?i).*(colou?r|mail|url|uri|link|website|date|time|password|state|status|type|kind|currency)|id|ref|.*(_id|_at|_on)|.*(?-i:Id|At)");

    /** Which fields a body has, and where their values come from. A creation tries these in order. */
    enum Style {
        /** The required fields with their examples, and all references to other resources. */
        RELATED,
        /** Only the required fields, with their examples. */
        MINIMAL,
        /** Each required text is the name, since it may have to be unique. */
        DISTINCT,
        /** All simple fields, since some descriptions do not say which are required. */
        COMPLETE
    }

    private Bodies() {}

    /** The only field of a body such as {@code {article: {title: ...}}}. */
    static Optional<String> wrapper(Shape body) {
        Map<String, Shape> properties = body.properties();
        return properties.keySet().stream()
                .filter(name -> properties.size() == 1
                        && properties.values().iterator().next().is("object"))
                .findFirst();
    }

    private static Shape unwrapped(Shape body) {
        return wrapper(body).isPresent() ? body.properties().values().iterator().next() : body;
    }

    /** The fields of the item in a body. */
    static Map<String, Shape> fields(Shape body) {
        return unwrapped(body).properties();
    }

    static Map<String, Object> wrapped(Shape body, Map<String, Object> fields) {
        return wrapper(body).map(name -> Map.<String, Object>of(name, fields)).orElse(fields);
    }

    /** The fields that take any word, beginning with the one that is most likely the item's name. */
    static List<String> textFields(Shape body) {
        return fields(body).entrySet().stream()
                .filter(field -> field.getValue().isFreeText()
                        && !NO_FREE_TEXT.matcher(field.getKey()).matches())
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparing(
                        name -> USUAL_NAMES.contains(name) ? USUAL_NAMES.indexOf(name) : USUAL_NAMES.size()))
                .toList();
    }

    /** Lengthens the beginning of a field's values, if the field needs that. */
    static String padded(String prefix, Shape field) {
        String cut = prefix.substring(0, Math.min(prefix.length(), MAX_NAME_LENGTH - 4));
        return cut + "x".repeat(Math.max(0, field.minLength() - cut.length() - 1));
    }

    /**
     * The fields of a creation, without a wrapper.
     *
     * @param references the variable with the id that a field refers to, if it refers to another resource
     */
    static Map<String, Object> creation(
            Shape body, Style style, BiFunction<String, Shape, Optional<String>> references) {
        Map<String, Object> fields = object(unwrapped(body), style, references, 0);
        textFields(body).stream().findFirst().ifPresent(name -> fields.put(name, NAME));
        return fields;
    }

    private static Map<String, Object> object(
            Shape shape, Style style, BiFunction<String, Shape, Optional<String>> references, int depth) {
        Map<String, Object> fields = new LinkedHashMap<>();
        shape.properties().forEach((name, field) -> {
            boolean isRequired = shape.required().contains(name);
            boolean mayRefer = isRequired || style == Style.RELATED || style == Style.COMPLETE;
            Optional<String> id = mayRefer ? references.apply(name, field) : Optional.empty();
            boolean isSimple = !field.is("object") && !field.is("array") && !name.matches("id|.*(_id|Id)");
            if (id.isPresent()) {
                fields.put(name, field.is("array") ? List.of(id.get()) : id.get());
            } else if (depth < MAX_DEPTH && (isRequired || style == Style.COMPLETE && isSimple)) {
                fields.put(name, value(name, field, style, references, depth));
            }
        });
        return fields;
    }

    private static Object value(
            String name, Shape shape, Style style, BiFunction<String, Shape, Optional<String>> references, int depth) {
        if (!shape.choices().isEmpty()) {
            return shape.choices().get(0);
        }
        boolean isDistinct = style == Style.DISTINCT
                && shape.is("string")
                && (shape.format().equals("email")
                        || shape.isFreeText() && !NO_FREE_TEXT.matcher(name).matches());
        if (shape.example().isPresent() && !isDistinct) {
            return shape.example().get();
        }
        return switch (shape.type()) {
            case "object" -> object(shape, style, references, depth + 1);
            case "array" ->
                depth < MAX_DEPTH ? List.of(value(name, shape.items(), style, references, depth + 1)) : List.of();
            case "integer", "number" -> Math.max(1, shape.minimum().orElse(1L));
            case "boolean" -> false;
            default -> text(name, shape);
        };
    }

    private static String text(String name, Shape shape) {
        String kind = (shape.format().isEmpty() ? name : shape.format()).toLowerCase(Locale.ROOT);
        if (kind.endsWith("mail")) {
            return NAME + "@example.com";
        } else if (kind.matches(".*(url|uri|link|website)")) {
            return "https://example.com/" + NAME;
        } else if (kind.equals("date")) {
            return "2040-01-02";
        } else if (kind.matches(".*(date|time|_at|_on)")) {
            return "2040-01-02T03:04:05Z";
        } else if (kind.startsWith("uuid")) {
            return "123e4567-e89b-42d3-a456-426614174000";
        } else if (kind.matches(".*colou?r")) {
            return "#336699";
        } else if (kind.endsWith("password")) {
            return "Example-password-1";
        } else if (kind.endsWith("currency")) {
            return "USD";
        } else if (kind.equals("decimal")) {
            return "1";
        }
        return shape.isFreeText() && shape.minLength() <= 4
                ? NAME
                : "x".repeat(Math.min(1000, Math.max(1, shape.minLength())));
    }
}
