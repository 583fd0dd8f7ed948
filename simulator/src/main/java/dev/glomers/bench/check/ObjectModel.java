package dev.glomers.bench.check;

import static dev.glomers.checkers.workload.Requirements.acknowledged;
import static dev.glomers.checkers.workload.Requirements.changedFrom;
import static dev.glomers.checkers.workload.Requirements.elementTaken;
import static dev.glomers.checkers.workload.Requirements.readAfter;
import static dev.glomers.checkers.workload.Requirements.succeeded;
import static dev.glomers.checkers.workload.Requirements.writeObserved;

import dev.glomers.bench.check.standin.DataType;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.linearizable.Action;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.linearizable.Models;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.Locks;
import dev.glomers.checkers.workload.Requirements;
import dev.glomers.checkers.workload.Views;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The {@link Models} by name, with their data, the evidence that a workload needs, and the functions of their ops. */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum ObjectModel {
    CAS_REGISTER(
            () -> Linearizability.of(Models.casRegister()),
            DataType.REGISTER,
            ObjectModel::register,
            "read",
            "write",
            "cas"),
    REGISTER(
            () -> Linearizability.of(Models.register()),
            DataType.REGISTER,
            ObjectModel::register,
            "read",
            "write",
            "cas"),
    COUNTER(
            () -> Linearizability.of(Models.counter()),
            DataType.COUNTER,
            object -> CounterCheck.integers(object, 0)
                    .needing(readAfter("read", "add"))
                    .needing(changedFrom("read", 0L)),
            "add",
            "read"),
    SET(() -> Linearizability.of(Models.set()), DataType.SET, object -> elements(object, "add"), "add", "read"),
    LIST(
            () -> Linearizability.of(Models.list()),
            DataType.LIST,
            object -> elements(object, "append"),
            "append",
            "read"),
    FIFO_QUEUE(
            () -> Linearizability.of(Models.fifoQueue()),
            DataType.QUEUE,
            object -> row(object, "enqueue", "dequeue"),
            "enqueue",
            "dequeue"),
    STACK(
            () -> Linearizability.of(Models.stack()),
            DataType.STACK,
            object -> row(object, "push", "pop"),
            "push",
            "pop"),
    MUTEX(
            () -> Linearizability.of(Models.mutex()),
            DataType.LOCK,
            object -> object.needing(succeeded("acquire")).needing(Locks.contention(op -> null)),
            "acquire",
            "release"),
    MAP(
            () -> Linearizability.of(Models.map()),
            DataType.MAP,
            object -> object.needing(acknowledged("put"))
                    .needing(readAfter("get", "put"))
                    .needing(writeObserved("get", "put")),
            "put",
            "remove",
            "get"),
    TEXT(
            () -> Linearizability.of(Models.text()),
            DataType.TEXT,
            object -> object.viewing(Views.absentAs("get", ""))
                    .needing(acknowledged("put", "append"))
                    .needing(readAfter("get", "put", "append")),
            "append",
            "put",
            "get"),
    MULTI_REGISTER(
            () -> Linearizability.of(Models.multiRegister()),
            DataType.TRANSACTIONS,
            object -> object.viewing(Views::microOps)
                    .viewing(Views::nullReadsAsObservations)
                    .needing(Requirements.transactionObserved()),
            "txn");

    final Supplier<Linearizability<?, Action>> checker;
    final DataType data;
    final UnaryOperator<Guarantee> evidence;
    final List<String> functions;

    ObjectModel(
            Supplier<Linearizability<?, Action>> checker,
            DataType data,
            UnaryOperator<Guarantee> evidence,
            String... functions) {
        this.checker = checker;
        this.data = data;
        this.evidence = evidence;
        this.functions = List.of(functions);
    }

    String label() {
        return CheckerOption.label(this);
    }

    static List<String> labels() {
        return Arrays.stream(values()).map(ObjectModel::label).toList();
    }

    public static ObjectModel of(String label) {
        return values()[labels().indexOf(label)];
    }

    /** The models that have all ops of a history. Reads show whether adds belong to a set or a counter. */
    static List<ObjectModel> of(History history) {
        Set<String> functions = history.clientOps().map(Op::f).collect(Collectors.toCollection(TreeSet::new));
        boolean showsElements = history.clientOps()
                .anyMatch(op -> op.type() == OpType.OK && op.f().equals("read") && op.value() instanceof Collection<?>);
        boolean hasEntries = history.clientOps().anyMatch(op -> op.value() instanceof List<?>);
        return Arrays.stream(values())
                .filter(model -> !functions.isEmpty() && model.functions.containsAll(functions))
                .filter(model -> model != (showsElements ? COUNTER : SET) && model != REGISTER)
                .filter(model -> model != (hasEntries && !functions.contains("append") ? TEXT : MAP))
                .toList();
    }

    /**
     * A successful cas has observed a value, so a workload needs no reads if the service also refuses a cas at times.
     */
    private static Guarantee register(Guarantee object) {
        Predicate<History> hasComparedValues = history -> Requirements.hasOk(history, "cas")
                && history.clientOps().anyMatch(op -> op.f().equals("cas") && op.type() == OpType.FAIL);
        return object.viewing(Views.absentAs("read", null))
                .needing(acknowledged("write", "cas"))
                .needing(readAfter("read", "write", "cas").unless(hasComparedValues))
                .needing(writeObserved("read", "write", "cas").unless(hasComparedValues));
    }

    private static Guarantee row(Guarantee object, String put, String take) {
        return object.viewing(Views.emptyAsObservation(put, take))
                .viewing(Views.nullAsElement(put, take))
                .needing(acknowledged(put))
                .needing(elementTaken(take));
    }

    private static Guarantee elements(Guarantee object, String add) {
        return CollectionChecks.lists(object, add)
                .viewing(Views.nullAsElement(add, "read"))
                .needing(readAfter("read", add));
    }
}
