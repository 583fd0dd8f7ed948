package dev.glomers.runner.archive;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * How many results of a command were known already.
 *
 * @param unchanged those from earlier commands
 * @param since when the newest of these ran
 * @param repeated those that are the same as another test of this command
 */
public record Reuse(long ran, long unchanged, Instant since, long repeated) {
    private static final int MAX_NAMED = 3;

    public static Reuse of(Run run) {
        List<CellRecord> started =
                run.cells().stream().filter(cell -> cell.status().isStarted()).toList();
        List<CellRecord> earlier = started.stream()
                .filter(cell -> !originOf(run, cell).equals(nameOf(run.manifest())))
                .toList();
        long ran = started.stream().filter(cell -> cell.reusedFrom() == null).count();
        Instant since = earlier.stream()
                .map(CellRecord::start)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        return new Reuse(ran, earlier.size(), since, started.size() - ran - earlier.size());
    }

    /** {@code <experiment>/<run-id>} of the run in which a test took place. With the same seed, it names one observation. */
    public static String originOf(Run run, CellRecord cell) {
        return Objects.requireNonNullElse(cell.reusedFrom(), nameOf(run.manifest()));
    }

    /** Says in a report which results are those of earlier runs. Empty if none is. */
    public static Optional<String> origins(Run run) {
        List<String> others = run.cells().stream()
                .map(cell -> originOf(run, cell))
                .filter(origin -> !origin.equals(nameOf(run.manifest())))
                .toList();
        String runs = Enumeration.some(others.stream().distinct().toList(), MAX_NAMED);
        return Optional.of(Plural.of(others.size(), "unchanged test") + " did not run again, and "
                        + (others.size() == 1 ? "has its result" : "have their results") + " from " + runs + ".")
                .filter(any -> !others.isEmpty());
    }

    public static String nameOf(RunManifest run) {
        return run.experiment() + "/" + run.runId();
    }

    /**
     * {@code Ran 4 tests. 12 are unchanged since 14:02.} Empty if all have run.
     *
     * @param now has the time zone, and decides whether the time needs a date
     */
    public Optional<String> sentences(ZonedDateTime now) {
        List<String> clauses = new ArrayList<>();
        if (unchanged > 0) {
            ZonedDateTime then = since.atZone(now.getZone());
            String pattern = LocalDate.from(then).equals(LocalDate.from(now)) ? "HH:mm" : "yyyy-MM-dd HH:mm";
            clauses.add(UnitFormat.count(unchanged) + (unchanged == 1 ? " is" : " are") + " unchanged since "
                    + DateTimeFormatter.ofPattern(pattern, Locale.ROOT).format(then));
        }
        if (repeated > 0) {
            clauses.add(UnitFormat.count(repeated) + " more " + (repeated == 1 ? "is" : "are")
                    + " the same as another one");
        }
        String tests = ran == 0 ? "no test" : Plural.of(ran, "test");
        return Optional.of("Ran " + tests + ". " + String.join(", and ", clauses) + ".")
                .filter(any -> !clauses.isEmpty());
    }
}
