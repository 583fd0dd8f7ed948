package dev.glomers.checkers.serial;

import java.util.List;

/**
 * A place in the results of a round's reads.
 *
 * @param read the name of the request
 * @param of as {@link RoundOps#OF}, or {@link #CREATED}
 * @param path such as {@code .items[].price}, which stands for the prices of all items
 */
public record Field(String read, String of, String path, Aspect aspect) {
    /** Stands for the resources that A and B have created, taken together. */
    static final String CREATED = "A and B";

    /** What is compared of the place, the most telling first. */
    enum Aspect {
        STATUS(" status"),
        SIZE(" (count)"),
        VALUES(""),
        /** How many values are equal to an earlier one. This shows a duplicate even among numbers that are new in each round. */
        DUPLICATES(" (duplicates)");

        private final String suffix;

        Aspect(String suffix) {
            this.suffix = suffix;
        }
    }

    /** The field that each outcome has in which this field's read was answered. */
    Field root() {
        return new Field(read, of, "", of.equals(CREATED) ? Aspect.SIZE : Aspect.STATUS);
    }

    /** Whether this is a field in the items of a list, and the other one has its name outside of any list. */
    public boolean isListedFormOf(Field other) {
        return aspect == other.aspect
                && !other.path.isEmpty()
                && !other.path.contains("[]")
                && path.endsWith("[]" + other.path);
    }

    Field with(Aspect other) {
        return new Field(read, of, path, other);
    }

    Field below(String step) {
        return new Field(read, of, path + step, aspect);
    }

    @Override
    public String toString() {
        boolean isCreated = List.of(Side.A.name(), Side.B.name(), CREATED).contains(of);
        return read + path + aspect.suffix + (of.isEmpty() ? "" : (isCreated ? ", created by " : " of ") + of);
    }
}
