package dev.glomers.checkers.serial;

import dev.glomers.checkers.OpText;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Listing;
import dev.glomers.checkers.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** Explains a violation: a sentence, the requests, a table of the fields that differ, and the statements in their order. */
record ViolationText(Violation violation, History history) {
    private static final int MAX_ELEMENTS = 2;
    private static final int MAX_REQUEST_LENGTH = 140;

    String text() {
        List<String> lines = new ArrayList<>(requests(violation.round(), history));
        FieldTable table = table();
        lines.addAll(table.lines());
        List<String> shared = table.shownFields().stream()
                .filter(field -> field.aspect() != Field.Aspect.STATUS)
                .flatMap(field -> violation.round().last().read(field).stream())
                .filter(read -> read.isMarked(RoundOps.CHANGES))
                .map(Op::f)
                .distinct()
                .toList();
        if (!shared.isEmpty()) {
            lines.add("Of " + String.join(", ", shared)
                    + ", the table has only an attempt's new items, and how much each number grew.");
        }
        List<String> steps = violation.round().texts(RoundOps.STEPS);
        if (!steps.isEmpty()) {
            lines.add("");
            lines.add("What happened, from " + OpText.time(firstInvocation()) + " on:");
            steps.forEach(step -> lines.add("  " + step));
        }
        return Listing.below(headline(), lines);
    }

    /** A paragraph with the set-up and the requests of a round. */
    static List<String> requests(Round round, History history) {
        List<String> lines = new ArrayList<>();
        if (!round.setUp().isEmpty()) {
            lines.add("Set-up: " + String.join(", ", round.setUp()));
        }
        for (Op request : round.requests()) {
            String sent =
                    String.valueOf(history.invocation(request).orElse(request).value());
            lines.add(RoundOps.text(request, RoundOps.SIDE) + ": " + Cut.at(sent, MAX_REQUEST_LENGTH));
        }
        lines.add("");
        return lines;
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
        long seconds = TimeUnit.NANOSECONDS.toSeconds(
                round.endNanos() - firstInvocation().timeNanos());
        String rounds = Plural.of(violation.repetitions(), "round");
        return claim
                + switch (violation.proof()) {
                    case READS -> ". This happened in %s, and had not changed %s s later.".formatted(rounds, seconds);
                    case DOUBLE_SUCCESS ->
                        ". Both succeeded in %s, but only one takes effect in each serial order.".formatted(rounds);
                    case DAMAGE ->
                        ". The read %s worked until then. It was still broken %s s later."
                                .formatted(violation.fields().get(0).read(), seconds);
                };
    }

    private boolean isKill() {
        return violation.round().plan().mode() == RoundPlan.Mode.KILL;
    }

    private FieldTable table() {
        FieldTable table = new FieldTable(cells(this::heading));
        for (Side side : violation.round().plan().pair().orders().get(0)) {
            table.add("response to " + side, cells(round -> FieldTable.cell(round.request(side))));
        }
        List<Field> fields = violation.tellingFields().stream()
                .sorted(Comparator.comparing(field -> field.of().length()))
                .map(this::plainest)
                .toList();
        table.addFields(
                fields,
                field -> cells(round -> field.aspect() == Field.Aspect.STATUS
                        ? FieldTable.cell(round.last(), field)
                        : FieldTable.cell(round.values(field))));
        return table;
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

    private List<String> cells(Function<Round, String> cell) {
        return Stream.concat(violation.references().stream(), Stream.of(violation.round()))
                .map(cell)
                .toList();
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
}
