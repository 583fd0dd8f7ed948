package dev.glomers.runner.experiment;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.DirectoryName;
import dev.glomers.runner.archive.RunManifest.PlannedCell;
import dev.glomers.runner.support.UserError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes the repeats that an experiment does not list. They have the ids, and so the seeds, that a higher
 * {@code repeats} in the experiment would give them.
 */
public final class FurtherRepeats {
    /** The most repeats that a command line can ask for. */
    public static final int HIGHEST_LIMIT = 2048;

    private static final String REPEAT = "repeat";
    private static final Pattern IN_ID = Pattern.compile("(?:^|,)" + REPEAT + "=([1-9]\\d{0,5})(?=[,-]|$)");

    private final Map<Object, List<Cell>> groups;

    /** @param all the experiment's cells, before any are selected */
    public FurtherRepeats(List<Cell> all) {
        this.groups = CellGroup.by(all, FurtherRepeats::group);
    }

    private static Object group(Cell cell) {
        return List.of(cell.name(), cell.withoutRepetition().parameters());
    }

    /** The cell with this id, whether the experiment lists it or not. */
    public Optional<Cell> find(String id) {
        Optional<Cell> listed = groups.values().stream()
                .flatMap(List::stream)
                .filter(cell -> cell.id().equals(id))
                .findFirst();
        Matcher number = IN_ID.matcher(id);
        return listed.isPresent() || !number.find() ? listed : find(id, Integer.parseInt(number.group(1)));
    }

    /** A long id is cut off, perhaps before the number of its repeat, but the plan of a run has that number. */
    public Optional<Cell> find(PlannedCell planned) {
        return find(planned.id())
                .or(() -> Optional.ofNullable(planned.parameters().get(REPEAT))
                        .flatMap(number -> find(planned.id(), Integer.parseInt(number))));
    }

    private Optional<Cell> find(String id, int number) {
        return groups.values().stream()
                .map(group -> repeat(group.get(0), number))
                .filter(cell -> cell.id().equals(id))
                .findFirst();
    }

    /**
     * These cells, and as many others as give each group of a {@code wanted} cell at least {@code count} repeats.
     *
     * @throws UserError if these are more tests than an experiment may have
     */
    public List<Cell> fill(List<Cell> cells, List<Cell> wanted, int count) {
        Set<Object> growing = CellGroup.by(wanted, FurtherRepeats::group).keySet();
        Map<Object, List<Cell>> present = CellGroup.by(cells, FurtherRepeats::group);
        long total = present.entrySet().stream()
                .mapToLong(group -> Math.max(group.getValue().size(), growing.contains(group.getKey()) ? count : 0))
                .sum();
        if (total > Matrix.MAX_COMBINATIONS) {
            throw new UserError("--repeats: found " + count + ", which makes " + total
                    + " tests in all; expected at most " + Matrix.MAX_COMBINATIONS
                    + " tests\n    ask for fewer repeats, or select configurations with --only");
        }
        List<Cell> filled = new ArrayList<>();
        present.forEach((key, group) -> filled.addAll(growing.contains(key) ? fill(group, count) : group));
        return filled;
    }

    private List<Cell> fill(List<Cell> group, int count) {
        Cell first = Objects.requireNonNull(groups.get(group(group.get(0)))).get(0);
        List<String> taken = group.stream()
                .map(cell -> cell.parameters().getOrDefault(REPEAT, ""))
                .toList();
        List<Cell> filled = new ArrayList<>(group);
        // A single cell, or those of a list of seeds, have no numbers, and count as the first repeats.
        int unnumbered = (int) taken.stream().filter(String::isEmpty).count();
        for (int number = unnumbered + 1; filled.size() < count; number++) {
            if (!taken.contains(Integer.toString(number))) {
                filled.add(repeat(first, number));
            }
        }
        return filled;
    }

    private static Cell repeat(Cell first, int number) {
        Cell plain = first.withoutRepetition();
        SortedMap<String, String> parameters = new TreeMap<>(plain.parameters());
        parameters.put(REPEAT, Integer.toString(number));
        // An id ends with a hash of all its parts if it had to be escaped, as for a latency of "50 ms".
        String readable = CellGroup.idWithoutRepetition(first.planned().readableId(), first.parameters());
        // The workload is the id only where nothing varies.
        boolean isWorkload = first.name().isEmpty() && !plain.id().contains("=");
        Optional<SharedSeed> shared = first.sharedSeed()
                .map(seed -> new SharedSeed(
                        seed.faultOptions(),
                        seed.twin()
                                .map(twin -> CellGroup.idWithoutRepetition(twin, first.parameters()))
                                .map(twin -> idOfRepeat(twin, number))));
        return copy(
                plain,
                set(Cell::id).to(idOfRepeat(isWorkload ? "" : readable, number)),
                set(Cell::parameters).to(parameters),
                set(Cell::seed).to(Optional.empty()),
                set(Cell::sharedSeed).to(shared));
    }

    private static String idOfRepeat(String configuration, int number) {
        List<String> parts = new ArrayList<>(Arrays.asList(configuration.split(",", -1)));
        parts.remove("");
        int index = 0;
        while (index < parts.size() && isBeforeRepeat(parts.get(index))) {
            index++;
        }
        parts.add(index, REPEAT + "=" + number);
        return DirectoryName.of(String.join(",", parts));
    }

    private static boolean isBeforeRepeat(String part) {
        int end = part.indexOf('=');
        return end < 0 || part.substring(0, end).compareTo(REPEAT) < 0;
    }
}
