package dev.glomers.checkers.serial;

import java.util.List;

/**
 * A path in the results of a round's reads.
 *
 * @param read the name of the request
 * @param of as {@link RoundOps#OF}, or one of the constants
 * @param path such as {@code .items[].price}, which stands for the prices of all items
 */
public record Field(String read, String of, String path, Aspect aspect) {
    /** Stands for the resources that A and B have created, taken together. */
    static final String CREATED = "A and B";

    /** Marks a path in the response to a request of the pair. */
    static final String RESPONSE = "the responses";

    /** Marks the number of rows that one of the {@link RoundOps#EFFECTS} has changed. */
    static final String DATABASE = "the database";

    private static final String ID_OF = " = id of ";

    /** What is compared of the path, the most telling first. */
    enum Aspect {
        STATUS(" status"),
        SIZE(" (count)"),
        VALUES(""),
        /** How many values are not null. This shows whether a time or an id is set, although its value varies. */
        PRESENT(" (present)"),
        /** How many values are equal to an earlier one. This shows a duplicate even among numbers that are new in each round. */
        DUPLICATES(" (duplicates)"),
        /** How many values are equal to the short id of the resource that the path ends with. */
        REFERENCES("");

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

    /** Whether this field is more telling than the other, and is about the same path or a wider one. */
    boolean encloses(Field inner) {
        return root().equals(inner.root())
                && !equals(inner)
                && aspect.compareTo(inner.aspect) <= 0
                && (aspect.compareTo(Aspect.VALUES) < 0
                        ? inner.path.startsWith(path)
                        : inner.referring().path.equals(path));
    }

    Field with(Aspect other) {
        return new Field(read, of, path, other);
    }

    Field below(String step) {
        return new Field(read, of, path + step, aspect);
    }

    Field referencesTo(String resource) {
        return below(ID_OF + resource).with(Aspect.REFERENCES);
    }

    /** The field whose {@link Aspect#REFERENCES} this one counts, or else this one. */
    Field referring() {
        return aspect == Aspect.REFERENCES
                ? new Field(read, of, path.substring(0, path.lastIndexOf(ID_OF)), Aspect.VALUES)
                : this;
    }

    boolean isOfCreated() {
        return List.of(Side.A.name(), Side.B.name(), CREATED).contains(of);
    }

    boolean isInList() {
        return path.contains("[]");
    }

    /** The same field in a round that has only the request A. */
    Field ofSingleRequest() {
        return new Field(read, of.equals(CREATED) ? of : isOfCreated() ? Side.A.name() : "", path, aspect);
    }

    /** The name without the owner of the resource, such as {@code get-product.stock}. */
    public String name() {
        return read + path + aspect.suffix;
    }

    @Override
    public String toString() {
        return switch (of) {
            case "" -> name();
            case RESPONSE -> name() + " in " + of;
            case DATABASE -> name() + " (committed rows)";
            default -> name() + (isOfCreated() ? ", created by " : " of ") + of;
        };
    }
}
