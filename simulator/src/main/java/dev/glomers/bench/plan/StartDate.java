package dev.glomers.bench.plan;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reads and chooses the date at which a test begins. The choice depends on the system's files and never on the real
 * date, so that a seed gives the same history tomorrow.
 */
public final class StartDate {
    /** This lies almost a year after the release, so that new files are older, and new certificates for a year are valid. */
    public static final Instant USUAL = Instant.parse("2027-12-14T22:13:20Z");

    /** The value of the option that asks for a date that fits the system's files. */
    public static final String AUTO = "auto";

    static final String SYNTAX =
            AUTO + "|[0-9]{4}-[0-9]{2}-[0-9]{2}(T[0-9]{2}:[0-9]{2}:[0-9]{2}(Z|[+-][0-9]{2}:[0-9]{2}))?";
    static final String EXPECTED = "auto, or a date from 2002 to 2089, such as 2028-02-29 or 2027-12-31T23:59:50Z";

    // The tracer tells the wall clock from the monotonic one by the size of a time, and takes a huge time for "never".
    private static final Instant FIRST = Instant.parse("2002-01-01T00:00:00Z");
    private static final Instant END = Instant.parse("2090-01-01T00:00:00Z");

    /** No test gets this far, unless a fault sets a clock ahead. */
    private static final Duration MARGIN = Duration.ofDays(7);

    /** A certificate that had expired before the release is not meant to work. */
    private static final Instant EARLIEST_EXPIRY = USUAL.minus(Duration.ofDays(365));

    private StartDate() {}

    /** Empty if the text is no value of the option. {@link #AUTO} gives the usual date. */
    public static Optional<Instant> parse(String text) {
        if (text.equals(AUTO) || text.equals(TestOption.DATE.defaultValue())) {
            return Optional.of(USUAL);
        }
        try {
            return Optional.of(OffsetDateTime.parse(text.contains("T") ? text : text + "T00:00:00Z")
                            .toInstant())
                    .filter(date -> text.matches(SYNTAX) && !date.isBefore(FIRST) && date.isBefore(END));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    static Instant choose(Instant newestChange, List<Validity> certificates) {
        // If the certificates are never all valid, the newer ones have replaced the others.
        Optional<Validity> common = certificates.stream()
                .filter(validity -> !validity.isEmpty() && validity.until().isAfter(EARLIEST_EXPIRY))
                .sorted(Comparator.comparing(Validity::from)
                        .thenComparing(Validity::until)
                        .reversed())
                .reduce((newer, older) -> newer.overlap(older).isEmpty() ? newer : newer.overlap(older));
        if (common.isEmpty()) {
            return anniversaryAfter(newestChange);
        }
        Validity valid = common.get();
        Instant wanted = anniversaryAfter(Collections.max(List.of(newestChange, valid.from())));
        long halfSeconds = Duration.between(valid.from(), valid.until()).toSeconds() / 2;
        Instant latest = valid.until().minusSeconds(Math.min(halfSeconds, MARGIN.toSeconds()));
        return Collections.min(List.of(wanted, latest));
    }

    /** Steps of a year keep the date the same after an edit, and in another clone of the project. */
    private static Instant anniversaryAfter(Instant time) {
        OffsetDateTime date = USUAL.atOffset(ZoneOffset.UTC);
        while (date.toInstant().isBefore(time) && date.plusYears(1).toInstant().isBefore(END)) {
            date = date.plusYears(1);
        }
        return date.toInstant();
    }
}
