package dev.glomers.runner.report.serve;

import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.report.format.SafeText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The data of {@code history.jte}: the ops that match a filter, and why the rest of the file can't be read, if so. */
public record HistoryPage(PageFrame frame, List<Choice> choices, Pager<Row> pager, String problem) {
    private static final List<String> FILTERS = List.of("process", "f", "type");
    private static final int SIZE = 200;
    /** How many ops to show before the wanted one. */
    private static final int BEFORE = 10;

    private static final int MAX_VALUES = 1_000;

    /**
     * A part of the filter, {@code process}, {@code f} or {@code type}, with its values so far. None is chosen for all.
     */
    public record Choice(String name, Set<String> values, String chosen) {
        private boolean fits(String value) {
            if (values.size() < MAX_VALUES) {
                values.add(value);
            }
            return chosen.isEmpty() || chosen.equals(value);
        }
    }

    /** @param tookNanos the time since the invocation, or {@link RecordedOp#NO_TIME} */
    public record Row(RecordedOp op, long tookNanos) {
        /** A link to this op among all ops. */
        public String link() {
            return "?" + Pager.FROM + "=" + Math.max(0, op.index() - BEFORE) + "#op" + op.index();
        }

        /** In seconds; empty if the file doesn't say. */
        public String time() {
            return op.timeNanos() == RecordedOp.NO_TIME
                    ? ""
                    : String.format(Locale.ROOT, "%.3f", UnitFormat.secondsOf(op.timeNanos()));
        }

        /** The name of a colour. */
        public String mark() {
            return switch (op.type()) {
                case "ok" -> "good";
                case "fail" -> "over";
                case "info" -> "unsure";
                default -> "absent";
            };
        }

        /** {@code 3.4 ms}; empty for an invocation. */
        public String took() {
            return tookNanos == RecordedOp.NO_TIME ? "" : UnitFormat.millis(tookNanos);
        }

        public String value() {
            return SafeText.visible(op.value().get());
        }

        public String error() {
            return SafeText.visible(op.error().get());
        }
    }

    static HistoryPage of(Path file, PageFrame frame, Request request) {
        List<Choice> choices = FILTERS.stream()
                .map(name -> new Choice(name, new TreeSet<>(HistoryPage::compare), request.parameter(name)))
                .toList();
        Pager<Row> pager = new Pager<>(request, FILTERS, SIZE);
        Map<String, Long> invoked = new TreeMap<>();
        String problem = "";
        try {
            RecordedOp.readAll(file, op -> {
                long tookNanos = tookNanos(op, invoked);
                // All three also collect the values.
                if (choices.get(0).fits(op.process())
                        & choices.get(1).fits(op.f())
                        & choices.get(2).fits(op.type())) {
                    pager.add(op.index(), () -> new Row(op, tookNanos));
                }
            });
        } catch (EdnException | IOException | UncheckedIOException e) {
            problem = "It can't be read further: " + SafeText.visible(String.valueOf(e.getMessage()));
        }
        return new HistoryPage(frame, choices, pager, problem);
    }

    /** Sorts processes by number, and everything else alphabetically. */
    private static int compare(String one, String other) {
        boolean areNumbers = one.matches("\\d+") && other.matches("\\d+");
        return areNumbers && one.length() != other.length() ? one.length() - other.length() : one.compareTo(other);
    }

    /** @param invoked the times of the processes' open invocations */
    private static long tookNanos(RecordedOp op, Map<String, Long> invoked) {
        if (op.type().equals("invoke")) {
            invoked.put(op.process(), op.timeNanos());
            return RecordedOp.NO_TIME;
        }
        long began = Objects.requireNonNullElse(invoked.remove(op.process()), RecordedOp.NO_TIME);
        boolean isKnown = began != RecordedOp.NO_TIME && op.timeNanos() >= began;
        return isKnown ? op.timeNanos() - began : RecordedOp.NO_TIME;
    }

    public String words() {
        boolean isFiltered =
                choices.stream().anyMatch(choice -> !choice.chosen().isEmpty());
        String all = Plural.of(pager.count(), "op") + (isFiltered ? " fit" : "");
        List<Row> rows = pager.items();
        return rows.isEmpty()
                ? all
                : all + "; these are from " + rows.get(0).op().index() + " to "
                        + rows.get(rows.size() - 1).op().index();
    }
}
