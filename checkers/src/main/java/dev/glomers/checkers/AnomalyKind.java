package dev.glomers.checkers;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A class of anomalies, such as {@code stale-read} or {@code G1c}. Each kind is declared once, as a public constant of
 * the checker that finds it. Hunts count failures by the name of their kind, and the shrinker keeps the kind.
 *
 * @param name the name that users see and store, without spaces
 * @param description one sentence that says what such an anomaly is
 * @param storedName the name in results.edn, which follows Jepsen's files and those of earlier releases
 */
public record AnomalyKind(String name, String description, String storedName, Category category) {
    /** The kind of an invalid verdict whose checker does not name one. */
    public static final AnomalyKind UNNAMED =
            new AnomalyKind("invalid-history", "A checker rejected the history without naming the kind of anomaly.");

    /** Whether a correct system can show such an anomaly in a test that is too short. The shrinker must know that. */
    public enum Category {
        /** A response was wrong, however long the test had gone on. */
        SAFETY,
        /** Something is missing or differs, which a correct system may make up for: see {@link #canBeUndone}. */
        CONVERGENCE,
        /** Too few operations succeeded. No response was wrong. */
        PROGRESS
    }

    /** @throws IllegalArgumentException if the name is empty or contains whitespace */
    public AnomalyKind {
        if (name.isEmpty() || name.chars().anyMatch(Character::isWhitespace)) {
            throw new IllegalArgumentException(
                    "expected a name without spaces for a kind of anomaly, such as double-sale, found \"" + name
                            + "\"");
        }
    }

    /** A violation of safety that has the same name in results.edn. */
    public AnomalyKind(String name, String description) {
        this(name, description, name, Category.SAFETY);
    }

    /** The same kind, with another name in results.edn. */
    public AnomalyKind storedAs(String other) {
        return new AnomalyKind(name, description, other, category);
    }

    /** The same kind, in another category. */
    public AnomalyKind in(Category other) {
        return new AnomalyKind(name, description, storedName, other);
    }

    /**
     * Whether later operations could remove such an anomaly from a history, as a later read can show an element that
     * seemed lost. Such a kind does not fail a history that was cut short. Of an unnamed kind, nothing is known.
     */
    public boolean canBeUndone() {
        return category != Category.SAFETY || equals(UNNAMED);
    }

    /** A kind that only stored results name, because a user's checker or another version of Jepsen found it. */
    public static AnomalyKind undeclared(String storedName) {
        String name = storedName.strip().replaceAll("\\p{javaWhitespace}+", "-");
        return name.isEmpty() ? UNNAMED : new AnomalyKind(name, "The checker reports the anomaly " + name + ".");
    }

    /** The kinds that a class declares as public constants, ordered by name. */
    public static List<AnomalyKind> declaredBy(Class<?> checker) {
        List<AnomalyKind> kinds = new ArrayList<>();
        for (Field field : checker.getFields()) {
            if (field.getType() == AnomalyKind.class && Modifier.isStatic(field.getModifiers())) {
                try {
                    kinds.add((AnomalyKind) field.get(null));
                } catch (IllegalAccessException e) {
                    throw new IllegalArgumentException("expected a public class, found " + checker.getName(), e);
                }
            }
        }
        kinds.sort(Comparator.comparing(AnomalyKind::name));
        return kinds;
    }

    @Override
    public String toString() {
        return name;
    }
}
