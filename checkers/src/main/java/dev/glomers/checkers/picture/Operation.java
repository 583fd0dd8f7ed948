package dev.glomers.checkers.picture;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** An invocation of a client or the nemesis, with its completion. */
public record Operation(Op invocation, Optional<Op> completion) {
    private static final int MAX_VALUE_LENGTH = 200;
    private static final int MAX_SHORT_VALUE_LENGTH = 48;

    /**
     * All operations, in the order of their invocations. The nemesis runs one op at a time, so its ops come in pairs.
     */
    public static List<Operation> of(History history) {
        return of(history, history.ops());
    }

    /** Only those of the nemesis. */
    public static List<Operation> ofNemesis(History history) {
        return of(history, history.nemesisOps());
    }

    private static List<Operation> of(History history, List<Op> ops) {
        List<Operation> operations = new ArrayList<>();
        // The index of the nemesis' open operation; -1 if there is none.
        int open = -1;
        for (Op op : ops) {
            if (!op.isClient() && open >= 0) {
                operations.set(open, new Operation(operations.get(open).invocation, Optional.of(op)));
                open = -1;
            } else if (!op.isClient()) {
                open = operations.size();
                operations.add(new Operation(op, Optional.empty()));
            } else if (op.type() == OpType.INVOKE) {
                operations.add(new Operation(op, history.completion(op)));
            }
        }
        return operations;
    }

    /** The type of the completion. INVOKE if there is none. */
    public OpType type() {
        return completion.map(Op::type).orElse(OpType.INVOKE);
    }

    public Op last() {
        return completion.orElse(invocation);
    }

    /** The time from the invocation to the completion. 0 if there is none. */
    public long latencyNanos() {
        return last().timeNanos() - invocation.timeNanos();
    }

    /** The text of a tooltip with all details, one on each line. */
    public String title() {
        String process = invocation.isClient() ? "process " + invocation.shownProcess() : "nemesis";
        StringBuilder title = new StringBuilder(process + " " + invocation.f() + " ");
        title.append(completion.isPresent() ? type().label() : "did not end");
        title.append("\nvalue ").append(Edn.excerpt(invocation.value(), MAX_VALUE_LENGTH));
        if (hasResult()) {
            title.append("\nresult ").append(Edn.excerpt(last().value(), MAX_VALUE_LENGTH));
        }
        last().extra()
                .forEach(
                        (name, value) -> title.append("\n" + name.name() + " " + Edn.excerpt(value, MAX_VALUE_LENGTH)));
        title.append("\nindex ").append(invocation.shownIndex());
        completion.ifPresent(op -> title.append(" to ").append(op.shownIndex()));
        title.append("\ninvoked at ").append(UnitFormat.seconds(invocation.timeNanos()));
        completion.ifPresent(op -> title.append(", took ").append(UnitFormat.millis(latencyNanos())));
        return title.toString();
    }

    /** Function, argument, result and error on one line. */
    String brief() {
        Object value = invocation.value();
        Object error = last().extra().get(Keyword.of("error"));
        return invocation.f()
                + (value == null ? "" : " " + Edn.excerpt(value, MAX_SHORT_VALUE_LENGTH))
                + (hasResult() ? " → " + Edn.excerpt(last().value(), MAX_SHORT_VALUE_LENGTH) : "")
                + (error == null ? "" : " " + Edn.excerpt(error, MAX_SHORT_VALUE_LENGTH));
    }

    private boolean hasResult() {
        return !Objects.equals(invocation.value(), last().value());
    }
}
