package dev.glomers.bench.client.template;

import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.wire.Json;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Follows the path of a variable, such as {@code .items.0.id}, into a value. A step is a field, an index, {@code *} for
 * every element, or a conversion. Every part of null is null, and so is an element beyond the end of a list.
 */
public final class ValuePath {
    public static final String EACH = "*";

    private static final String TO_BASE64 = "to-base64";
    private static final String FROM_BASE64 = "from-base64";
    private static final String FROM_URL = "from-url";
    private static final String TO_NUMBER = "to-number";
    private static final String TO_TEXT = "to-text";

    /** As the last step, this makes a missing part null. */
    private static final String OR_NULL = "or-null";

    /** Stands in the place of a value that JSON cannot express. */
    public enum Placeholder {
        /** An empty body, or a value that does not exist. It reads as null, but has no parts. */
        NOTHING,
        /** A value that is only known during the test. It may have any part. */
        UNKNOWN
    }

    public sealed interface Lookup {}

    public record Found(@Nullable Object value) implements Lookup {}

    /** @param index the position in the path of the step that {@code container} does not have */
    public record Missing(List<String> path, int index, Object container) implements Lookup {
        public String step() {
            return path.get(index);
        }

        /** Whether a field is missing that would be a list. Protocol Buffers, for example, leave out empty lists. */
        public boolean isOmittedList() {
            return container instanceof Map && index + 1 < path.size() && selectsElements(path.get(index + 1));
        }

        /** What the variable would be if the omitted list were empty. */
        @Nullable
        Object valueForEmptyList() {
            return path.get(index + 1).equals(EACH) ? List.of() : null;
        }

        /** A clause such as {@code there is no field id in {"key":7}}. */
        public String why() {
            if (container == Placeholder.NOTHING) {
                return "the body is empty";
            }
            String shown = QuotedOutput.of(Json.text(EdnJson.of(container)));
            if (selectsElements(step())) {
                return shown + " is not a list";
            }
            return container instanceof List
                    ? shown + " is a list, so write .*." + step() + " for all elements or .0." + step()
                            + " for the first"
                    : "there is no field " + step() + " in " + shown;
        }
    }

    private ValuePath() {}

    public static boolean isConversion(String step) {
        return List.of(TO_BASE64, FROM_BASE64, FROM_URL, TO_NUMBER, TO_TEXT).contains(step);
    }

    private static boolean selectsElements(String step) {
        return step.equals(EACH) || isIndex(step);
    }

    public static boolean isIndex(String step) {
        return step.matches("[0-9]{1,9}");
    }

    public static Lookup find(@Nullable Object whole, List<String> path) {
        return find(whole, path, 0);
    }

    private static Lookup find(@Nullable Object value, List<String> path, int index) {
        if (index == path.size() || value == Placeholder.UNKNOWN) {
            return new Found(value instanceof Placeholder ? null : value);
        }
        String step = path.get(index);
        if (step.equals(OR_NULL) && index == path.size() - 1) {
            return find(value, path, index + 1);
        }
        if (value == null) {
            // Go, for example, writes an empty list as null.
            return new Found(step.equals(EACH) ? List.of() : null);
        }
        if (value instanceof Long number && NumberForm.ofStep(step).isPresent()) {
            return find(NumberForm.ofStep(step).orElseThrow().of(number), path, index + 1);
        }
        if (isConversion(step) && (value instanceof String || value instanceof Number)) {
            return find(convert(step, value.toString()), path, index + 1);
        }
        if (value instanceof Map<?, ?> map) {
            if (step.equals(EACH)) {
                return findInEach(map.values(), path, index + 1);
            }
            Object key = map.containsKey(step) ? step : Keyword.of(step);
            if (map.containsKey(key)) {
                return find(map.get(key), path, index + 1);
            }
        } else if (value instanceof List<?> list && step.equals(EACH)) {
            return findInEach(list, path, index + 1);
        } else if (value instanceof List<?> list && isIndex(step)) {
            int position = Integer.parseInt(step);
            return find(position < list.size() ? list.get(position) : null, path, index + 1);
        }
        return path.get(path.size() - 1).equals(OR_NULL) ? new Found(null) : new Missing(path, index, value);
    }

    private static Lookup findInEach(Collection<?> elements, List<String> path, int index) {
        List<@Nullable Object> values = new ArrayList<>();
        for (Object element : elements) {
            Lookup lookup = find(element, path, index);
            if (lookup instanceof Missing missing) {
                // The other elements exist, so this must not pass for an omitted list.
                return new Missing(path.subList(0, missing.index + 1), missing.index, missing.container);
            }
            values.add(((Found) lookup).value);
        }
        return new Found(values);
    }

    private static Object convert(String conversion, String text) {
        if (conversion.equals(TO_TEXT)) {
            return text;
        }
        if (conversion.equals(TO_NUMBER)) {
            return Template.value(text);
        }
        if (conversion.equals(TO_BASE64)) {
            return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        }
        try {
            if (conversion.equals(FROM_URL)) {
                // Outside of forms, a plus sign stands for itself.
                return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
            }
            return Template.value(new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
