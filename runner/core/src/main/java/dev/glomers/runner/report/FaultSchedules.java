package dev.glomers.runner.report;

import static java.util.Comparator.comparingInt;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The different fault schedules of a run, the most frequent first. The settings of a matrix share their seeds, so many
 * tests may say no more about faults than one does.
 */
public record FaultSchedules(List<FaultSchedule> all) {

    private static final int SHOWN = 8;

    static FaultSchedules of(List<FaultSchedule.Member> tests) {
        List<FaultSchedule> schedules = new ArrayList<>();
        for (FaultSchedule.Member test : tests) {
            schedules.stream()
                    .filter(schedule -> schedule.fits(test))
                    .findFirst()
                    .ifPresentOrElse(schedule -> schedule.add(test), () -> schedules.add(new FaultSchedule(test)));
        }
        schedules.sort(comparingInt(schedule -> -schedule.cells().size()));
        return new FaultSchedules(schedules);
    }

    /** A warning if there are several tests with faults, but no configuration has had two schedules; otherwise empty. */
    public String sentence() {
        int tests = all.stream().mapToInt(schedule -> schedule.cells().size()).sum();
        List<String> configurations = all.stream()
                .flatMap(schedule -> schedule.cells().stream()
                        .map(cell -> CellGroup.idWithoutRepetition(cell.id(), cell.parameters()))
                        .distinct())
                .toList();
        return tests > 1 && configurations.stream().distinct().count() == configurations.size()
                ? "Each configuration with faults had only one fault schedule, and another one may give other results."
                : "";
    }

    public List<FaultSchedule> shown() {
        return all.subList(0, Math.min(SHOWN, all.size()));
    }

    /** What the list leaves out, and how to read it; may be empty. */
    public String note() {
        List<String> notes = new ArrayList<>();
        if (all.size() > SHOWN) {
            notes.add("These are %s of %s. The page of each test has its own."
                    .formatted(SHOWN, Plural.of(all.size(), "schedule")));
        }
        if (shown().stream().anyMatch(FaultSchedule::hasShapesThatDependOnNodeCount)) {
            notes.add(
                    "The shapes are those in the largest cluster. In a small one, a minority is a single node, or none.");
        }
        return String.join(" ", notes);
    }

    /** The length of the time axis, in seconds. */
    public int seconds() {
        return (int) Math.ceil(shown().stream()
                .flatMap(schedule -> schedule.spans().stream())
                .mapToDouble(FaultSchedule.Span::to)
                .reduce(1, Math::max));
    }

    /** The position of a span on a time axis of this length, in CSS. */
    public static String position(FaultSchedule.Span span, int seconds) {
        double percent = 100.0 / seconds;
        return String.format(
                Locale.ROOT, "left:%.1f%%;width:%.1f%%", span.from() * percent, (span.to() - span.from()) * percent);
    }
}
