package dev.glomers.bench.plan;

import java.math.BigDecimal;
import java.util.List;

/** The set of values that a {@link TestOption} takes. */
public sealed interface OptionDomain {
    /** True or false. */
    record Switch() implements OptionDomain {}

    /** A number of clients, or a number of clients per node such as {@code 4n}. */
    record Clients() implements OptionDomain {}

    /** A number from 0 to 1, or {@code total}. */
    record Fraction() implements OptionDomain {}

    /** The numbers between two inclusive bounds. */
    record Numbers(boolean isWhole, BigDecimal min, int max) implements OptionDomain {}

    /** A text that matches this regular expression. */
    record Text(String pattern) implements OptionDomain {}

    record OneOf(List<String> names) implements OptionDomain {}

    /**
     * One or more names, separated by commas.
     *
     * @param none the word that selects no name; empty if the option needs at least one name
     */
    record SomeOf(List<String> names, String none) implements OptionDomain {}
}
