package dev.glomers.runner.archive;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.stream.Stream;

/** An enum whose constants have names in files and reports. */
public interface Labeled {
    String name();

    /** {@code timed-out} for {@code TIMED_OUT}. */
    @JsonValue
    default String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The constant with this label, or else the given one. */
    static <E extends Enum<E> & Labeled> E parse(String label, E otherwise) {
        return Stream.of(otherwise.getDeclaringClass().getEnumConstants())
                .filter(constant -> constant.label().equals(label))
                .findFirst()
                .orElse(otherwise);
    }
}
