package dev.glomers.bench.client.template;

import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A step of a path that writes a whole number in a form which a field demands, as in {@code $unique.to-uuid}. */
public enum NumberForm {
    /** The letters a to j in place of the digits. */
    LETTERS,
    /** A day from 2040 on. The days repeat after {@link #DAYS} numbers. */
    DATE,
    UUID;

    private static final int DAYS = 20_000;

    static Optional<NumberForm> ofStep(String step) {
        return Stream.of(values())
                .filter(form -> step.equals("to-" + form.name().toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    public String of(long number) {
        return switch (this) {
            case LETTERS ->
                Long.toUnsignedString(number)
                        .chars()
                        .mapToObj(digit -> Character.toString(digit - '0' + 'a'))
                        .collect(Collectors.joining());
            case DATE ->
                LocalDate.of(2040, 1, 1).plusDays(Math.floorMod(number, DAYS)).toString();
            case UUID ->
                String.format(Locale.ROOT, "00000000-0000-4000-8000-%012d", Math.floorMod(number, 1_000_000_000_000L));
        };
    }
}
