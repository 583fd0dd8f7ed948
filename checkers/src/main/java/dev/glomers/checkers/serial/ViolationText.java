package dev.glomers.checkers.serial;

import dev.glomers.checkers.OpText;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Listing;
import dev.glomers.checkers.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Explains a violation: a sentence, the requests, a table of the fields that differ, and the statements in their order. */
record ViolationText(Comparison.Violation violation, History history) {
    private static final int MAX_FIELDS = 6;
    private static final int MAX_ELEMENTS = 2;
    private static final int MAX_NAME_LENGTH = 60;
    private static final int MAX_VALUE_LENGTH = 24;
    private static final int MAX_REQUEST_LENGTH = 140;

    String text() {
        Round round = violation.round();
        List<String> lines = new ArrayList<>();
        List<String> setUp = round.ops().stream()
                .filter(op -> op.isMarked(RoundOps.SETUP))
                .map(op -> RoundOps.text(op, RoundOps.SETUP))
                .toList();
        if (!setUp.isEmpty()) {
            lines.add("Set-up: " + String.join(", ", setUp));
        }
        for (Op request : round.requests()) {
            String sent =
                    String.valueOf(history.invocation(request).orElse(request).value());
            lines.add(RoundOps.text(request, RoundOps.SIDE) + ": " + Cut.at(sent, MAX_REQUEST_LENGTH));
        }
        lines.add("");
        lines.addAll(aligned(rows()));
        if (!round.steps().isEmpty()) {
            lines.add("");
            lines.add("What happened, from " + OpText.time(firstInvocation()) + " on:");
            round.steps().forEach(step -> lines.add("  " + step));
        }
        return Listing.below(headline(), lines);
    }

    private Op firstInvocation() {
        Op first = violation
                .round()
                .request(violation.round().plan().order().get(0))
                .orElseThrow();
        return history.invocation(first).orElse(first);
    }

    private String headline() {
        Round round = violation.round();
        Pair pair = round.plan().pair();
        String first = pair.request(Side.A);
        String claim;
        if (isKill() && !pair.isSingle()) {
            claim = "After a crash, " + first + " (A) and its retry (B) ended as no serial order does";
        } else if (isKill()) {
            claim = round.isAcknowledged(Side.A)
                    ? "After a crash, " + first + " was not done, although it had been acknowledged"
                    : "After a crash, " + first + " looked neither done nor not done";
        } else if (pair.isSingle()) {
            claim = "When one message was late, " + first + " left other data than it usually does";
        } else {
            claim = "Together, " + first + " (A) and " + pair.request(Side.B)
                    + " (B) ended as neither serial order does";
        }
        long waitedNanos = round.ops().get(round.ops().size() - 1).timeNanos()
                - firstInvocation().timeNanos();
        return "%s. This happened in %s, and had not changed %s s later."
                .formatted(
                        claim,
                        Plural.of(violation.repetitions(), "round"),
                        TimeUnit.NANOSECONDS.toSeconds(waitedNanos));
    }

    private boolean isKill() {
        return violation.round().plan().mode() == RoundPlan.Mode.KILL;
    }

    private List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(row("", this::heading));
        for (Side side : violation.round().plan().pair().orders().get(0)) {
            rows.add(row("response to " + side, round -> status(round, side)));
        }
        // Several reads often show the same thing.
        Set<List<String>> told = new LinkedHashSet<>();
        List<Field> fields = violation.fields().stream()
                .filter(field -> violation.fields().stream().noneMatch(other -> implies(other, field)))
                .sorted(Comparator.comparing(field -> field.of().length()))
                .map(this::plainest)
                .filter(field ->
                        told.add(row(field.path().replaceAll(".*\\.", ""), round -> value(round.last(), field))))
                .toList();
        for (Field field : fields.subList(0, Math.min(fields.size(), MAX_FIELDS))) {
            rows.add(row(Cut.at(field.toString(), MAX_NAME_LENGTH), round -> value(round.last(), field)));
        }
        if (fields.size() > MAX_FIELDS) {
            rows.add(row("and " + Plural.of(fields.size() - MAX_FIELDS, "more field"), round -> ""));
        }
        return rows;
    }

    /** The elements of a list of plain values say more than its length. */
    private Field plainest(Field field) {
        Field elements = field.below("[]").with(Field.Aspect.VALUES);
        boolean hasElements = violation.references().stream()
                .anyMatch(round -> !round.last().get(elements).isEmpty());
        return field.aspect() == Field.Aspect.SIZE
                        && hasElements
                        && violation.round().last().get(elements).size() <= MAX_ELEMENTS
                ? elements
                : field;
    }

    /** Whether a field differs only where a more telling one does, as the fields of an item that is missing. */
    private boolean implies(Field outer, Field inner) {
        Outcome found = violation.round().last();
        return outer.root().equals(inner.root())
                && !outer.equals(inner)
                && outer.aspect().compareTo(inner.aspect()) <= 0
                && (outer.aspect().compareTo(Field.Aspect.VALUES) < 0
                        ? inner.path().startsWith(outer.path())
                        : inner.path().equals(outer.path()))
                && violation.references().stream()
                        .map(Round::last)
                        .allMatch(usual -> usual.get(inner).equals(found.get(inner))
                                || !usual.get(outer).equals(found.get(outer)));
    }

    private List<String> row(String name, Function<Round, String> cell) {
        List<String> row = new ArrayList<>(List.of(name));
        violation.references().forEach(round -> row.add(cell.apply(round)));
        row.add(cell.apply(violation.round()));
        return row;
    }

    private String heading(Round round) {
        RoundPlan plan = round.plan();
        if (plan.isDisturbed()) {
            return isKill() ? "after the crash" : plan.pair().isSingle() ? "delayed" : "together";
        }
        return switch (plan.order().size()) {
            case 0 -> "not done";
            case 1 -> plan.pair().isSingle() ? "done" : "only " + plan.order().get(0);
            default -> plan.order().get(0) + " then " + plan.order().get(1);
        };
    }

    private static String status(Round round, Side side) {
        if (round.request(side).isEmpty()) {
            return "-";
        }
        return round.status(side) == RoundOps.NO_RESPONSE ? "none" : Integer.toString(round.status(side));
    }

    private static String value(Outcome outcome, Field field) {
        List<String> values = outcome.get(field);
        return values.isEmpty() ? "-" : Cut.at(String.join(", ", values), MAX_VALUE_LENGTH);
    }

    private static List<String> aligned(List<List<String>> rows) {
        String format = IntStream.range(0, rows.get(0).size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElse(1))
                .mapToObj(width -> "%-" + width + "s")
                .collect(Collectors.joining(" | "));
        return rows.stream()
                .map(row -> format.formatted(row.toArray()).stripTrailing())
                .toList();
    }
}
