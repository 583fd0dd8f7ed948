package dev.glomers.bench.input.workload;

import static dev.glomers.bench.check.standin.Defect.FORGETS;
import static dev.glomers.bench.check.standin.Defect.STALE;

import dev.glomers.bench.check.standin.DataType;
import dev.glomers.bench.check.standin.Defect;
import dev.glomers.bench.check.standin.Response;
import dev.glomers.bench.check.standin.StandIn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A workload and services for every check. In the value of a request, {@code VALUE} stands for values of the type under
 * test.
 */
final class CheckTable {
    /** Values of one JSON type, as templates. A role has one request for each template. */
    enum Values {
        INTEGERS(true, "$unique"),
        STRINGS(true, "\"text $unique\""),
        LISTS(true, "[$unique]"),
        PAIRS(true, "[$unique, 1]"),
        OBJECTS(true, "{id: $unique, tags: [a], inner: {on: true}}"),
        FRACTIONS(false, "1.5", "-0.25", "3.0"),
        BOOLEANS(false, "true", "false"),
        EMPTY(false, "\"\"", "[]", "{}"),
        WITH_NULL(false, "null", "7");

        private final boolean areDistinct;
        private final List<String> templates;

        Values(boolean areDistinct, String... templates) {
            this.areDistinct = areDistinct;
            this.templates = List.of(templates);
        }

        /** Whether no value is sent twice. */
        boolean areDistinct() {
            return areDistinct;
        }
    }

    /**
     * @param field the field of the reply that the workload asks for
     * @param more further keys of the request in YAML, each with a comma at its end
     */
    record Sends(String role, String value, String field, String more) {
        Sends with(String keys) {
            return new Sends(role, value, field, more + keys + ", ");
        }
    }

    /** @param allowed the defects that the check's definition allows, as the manual says */
    record Row(
            String check,
            Map<String, String> options,
            boolean isKeyed,
            List<Sends> requests,
            List<Values> values,
            Supplier<StandIn> correct,
            Function<Defect, StandIn> broken,
            Set<Defect> allowed,
            boolean needsDistinctValues,
            boolean isAboutData) {
        Row keyed() {
            return new Row(
                    check, options, true, requests, values, correct, broken, allowed, needsDistinctValues, isAboutData);
        }

        Row allowing(Defect... defects) {
            return new Row(
                    check,
                    options,
                    isKeyed,
                    requests,
                    values,
                    correct,
                    broken,
                    Set.of(defects),
                    needsDistinctValues,
                    isAboutData);
        }

        Row distinct() {
            return new Row(check, options, isKeyed, requests, values, correct, broken, allowed, true, isAboutData);
        }

        Row only(Values... types) {
            return new Row(
                    check,
                    options,
                    isKeyed,
                    requests,
                    List.of(types),
                    correct,
                    broken,
                    allowed,
                    needsDistinctValues,
                    isAboutData);
        }

        boolean hasRole(String role) {
            return requests.stream().anyMatch(request -> request.role.equals(role));
        }

        String yaml(Values type) {
            StringBuilder yaml = new StringBuilder("workload:\n" + (isKeyed ? "  keys: 2\n" : "") + "  requests:\n");
            Map<String, List<String>> names = new LinkedHashMap<>();
            for (Sends request : requests) {
                for (String template : request.value.contains("VALUE") ? type.templates : List.of("")) {
                    List<String> ofRole = names.computeIfAbsent(request.role, role -> new ArrayList<>());
                    String name = request.role + (ofRole.isEmpty() ? "" : "-" + ofRole.size());
                    ofRole.add(name);
                    yaml.append("""
                                %s: {%svalue: %s, reply: {%s: any},
                                  send: {type: call, role: %s, key: %s, value: $value, process: $process, field: %4$s}}
                            """.formatted(
                                    name,
                                    request.more,
                                    request.value.replace("VALUE", template),
                                    request.field,
                                    request.role,
                                    isKeyed ? "$key" : "null"));
                }
            }
            Map<String, String> details = new TreeMap<>(options);
            if (!WITHOUT_ROLES.contains(check)) {
                names.forEach((role, ofRole) -> details.put(role, ofRole.toString()));
            }
            String shown = details.entrySet().stream()
                    .map(entry -> entry.getKey() + ": " + entry.getValue())
                    .collect(Collectors.joining(", "));
            return yaml + "  check: " + (details.isEmpty() ? check : "{" + check + ": {" + shown + "}}") + "\n";
        }

        @Override
        public String toString() {
            return check + (options.isEmpty() ? "" : " " + new TreeMap<>(options)) + (isKeyed ? " with keys" : "");
        }
    }

    private static final List<String> WITHOUT_ROLES = List.of("idempotent", "long-fork", "list-append", "rw-register");

    private static final Sends READ = reads("read");
    private static final Sends FINAL_READ = READ.with("at-end: also");
    private static final Sends DRAIN = takes("drain").with("at-end: only");
    private static final Sends APPENDS = takes("txn", "[[r, $0..1, null], [append, $0..1, VALUE]]");
    private static final Sends WRITES = takes("txn", "[[r, $0..1, null], [w, $0..1, VALUE]]");

    static final List<Row> ROWS = List.of(
            data("queue", DataType.QUEUE, writes("enqueue"), takes("dequeue")),
            data("total-queue", DataType.QUEUE, writes("enqueue"), takes("dequeue"), DRAIN),
            data("queue-once", DataType.QUEUE, writes("enqueue"), takes("dequeue"), DRAIN),
            data("queue-once", DataType.QUEUE, writes("enqueue"), takes("dequeue"), DRAIN)
                    .keyed(),
            data("queue-once", Map.of("in-order", "true"), DataType.QUEUE, writes("enqueue"), takes("dequeue"), DRAIN)
                    .distinct(),
            data("counter", DataType.COUNTER, writes("add", "$1..5"), READ),
            data("counter", DataType.COUNTER, writes("add", "$1..5"), READ).keyed(),
            data("counter", Map.of("at-least", "0"), DataType.COUNTER, writes("add", "$1..5"), READ),
            data("fresh", Map.of("within", "500 ms"), DataType.REGISTER, writes("write"), FINAL_READ),
            data("fresh", Map.of("within", "500 ms"), DataType.REGISTER, writes("write"), FINAL_READ)
                    .keyed(),
            other(
                    "none",
                    List.of(writes("write"), FINAL_READ),
                    () -> call -> Response.of(List.of()),
                    defect -> call -> Response.of(List.of(1L))),
            data("g-counter", DataType.COUNTER, writes("add", "$1..5"), FINAL_READ),
            data("pn-counter", DataType.COUNTER, writes("add", "$-3..9"), FINAL_READ),
            data("pn-counter", DataType.COUNTER, writes("add", "$-3..9"), FINAL_READ)
                    .keyed(),
            data("set", DataType.SET, writes("add"), FINAL_READ),
            data("set", DataType.SET, writes("add"), FINAL_READ).keyed(),
            data("set-full", DataType.SET, writes("add"), FINAL_READ).distinct(),
            data("set-full", DataType.SET, writes("add"), FINAL_READ).distinct().keyed(),
            data("set-full", DataType.SET, writes("add"), READ.with("at-end: only"))
                    .distinct(),
            data("g-set", DataType.SET, writes("add"), FINAL_READ).distinct(),
            data("broadcast", DataType.SET, writes("broadcast"), FINAL_READ).distinct(),
            data("set-with-removal", DataType.SET, writes("add").with("weight: 3"), writes("remove"), FINAL_READ),
            data("append-only", DataType.LIST, writes("append"), FINAL_READ).distinct(),
            data("append-only", DataType.LIST, writes("append"), FINAL_READ)
                    .distinct()
                    .keyed(),
            data("causal-reverse", DataType.LIST, writes("write"), READ)
                    .distinct()
                    .allowing(STALE),
            data("once", DataType.LIST, writes("request"), reads("effects").with("at-end: only"))
                    .distinct(),
            data("convergence", DataType.REGISTER, writes("write"), FINAL_READ),
            data("convergence", DataType.REGISTER, writes("write"), FINAL_READ).keyed(),
            data("convergence", DataType.REGISTER_OR_MAP, writes("write", "[$a|b, VALUE]"), FINAL_READ),
            data(
                            "lock",
                            DataType.LOCK,
                            takes("acquire", "null", "token"),
                            writes("release", "null").with("after: acquire"))
                    .keyed(),
            data(
                            "owner",
                            DataType.OWNERS,
                            writes("acquire", "$client"),
                            writes("release", "$client").with("after: acquire"),
                            reads("list"))
                    .keyed(),
            bank("a|b|c"),
            bank("1|2|3"),
            data("lin-kv", DataType.REGISTER, writes("write"), writes("cas", "[VALUE, VALUE]"), READ)
                    .keyed(),
            model("register", DataType.REGISTER, writes("write"), writes("cas", "[VALUE, VALUE]"), READ),
            model("register", DataType.REGISTER, writes("write"), READ).keyed(),
            model("cas-register", DataType.REGISTER, writes("write"), writes("cas", "[VALUE, VALUE]"), READ)
                    .keyed(),
            model("counter", DataType.COUNTER, writes("add", "$-3..9"), READ),
            model("set", DataType.SET, writes("add"), READ),
            model("list", DataType.LIST, writes("append"), READ),
            model("fifo-queue", DataType.QUEUE, writes("enqueue"), takes("dequeue")),
            model("stack", DataType.STACK, writes("push"), takes("pop")),
            model(
                    "mutex",
                    DataType.LOCK,
                    takes("acquire"),
                    writes("release", "null").with("after: acquire")),
            model("map", DataType.MAP, writes("put", "[$a|b, VALUE]"), takes("get", "[$a|b]")),
            model("text", DataType.TEXT, writes("put"), writes("append"), reads("get"))
                    .only(Values.STRINGS),
            model(
                    "multi-register",
                    DataType.TRANSACTIONS,
                    takes("txn", "[[read, $0..1, null], [write, $0..1, VALUE]]")),
            data("list-append", DataType.TRANSACTIONS, APPENDS).distinct(),
            data("txn-list-append", DataType.TRANSACTIONS, APPENDS).distinct(),
            data("rw-register", DataType.TRANSACTIONS, WRITES).distinct(),
            data("txn-rw-register", DataType.TRANSACTIONS, WRITES).distinct(),
            data(
                            "long-fork",
                            Map.of("group-size", "2"),
                            DataType.TRANSACTIONS,
                            takes("txn", "[[w, $unique, 1]]"),
                            takes("txn", "[[r, 0, null], [r, 2, null]]"))
                    .allowing(STALE),
            other("unique-ids", takes("generate"), CheckTable::numbering, defect -> call -> Response.of(1L)),
            other(
                    "echo",
                    takes("echo", "VALUE", "echo").with("result: $reply"),
                    () -> call -> Response.of(call.value()),
                    CheckTable::wrongEcho),
            other(
                    "idempotent",
                    takes("pay", "VALUE").with("twice: true"),
                    () -> call -> Response.of(Map.of("receipt", String.valueOf(call.value()))),
                    defect -> numbering()),
            other(
                            "same",
                            List.of(
                                    writes("request"),
                                    reads("first").with("at-end: only"),
                                    reads("second").with("at-end: only")),
                            () -> twoLists(Integer.MAX_VALUE),
                            defect -> twoLists(defect == FORGETS ? 0 : 1))
                    .distinct(),
            other(
                            "crud",
                            List.of(takes("create", "VALUE"), reads("list").with("at-end: only")),
                            () -> collection(Integer.MAX_VALUE),
                            defect -> collection(defect == FORGETS ? 0 : 1))
                    .only(Values.INTEGERS, Values.STRINGS),
            other(
                            "leader",
                            takes("leader").with("result: {leader: $reply.value.leader, term: $reply.value.term}"),
                            () -> election(1),
                            defect -> election(defect == FORGETS ? 0 : Long.MAX_VALUE))
                    .allowing(STALE));

    private CheckTable() {}

    private static Sends writes(String role) {
        return writes(role, "VALUE");
    }

    private static Sends writes(String role, String value) {
        return new Sends(role, value, "version", "");
    }

    private static Sends reads(String role) {
        return takes(role).with("read-only: true");
    }

    private static Sends takes(String role) {
        return takes(role, "null");
    }

    private static Sends takes(String role, String value) {
        return takes(role, value, "value");
    }

    private static Sends takes(String role, String value, String field) {
        return new Sends(role, value, field, "");
    }

    private static Row data(String check, DataType type, Sends... requests) {
        return data(check, Map.of(), type, requests);
    }

    private static Row model(String model, DataType type, Sends... requests) {
        return data("linearizable", Map.of("model", model), type, requests);
    }

    private static Row data(String check, Map<String, String> options, DataType type, Sends... requests) {
        return new Row(
                check,
                options,
                false,
                List.of(requests),
                valuesOf(List.of(requests)),
                type::correct,
                type::broken,
                Set.of(),
                false,
                true);
    }

    private static Row bank(String accounts) {
        String transfer = "{from: $%s, to: $%1$s, amount: $1..5}".formatted(accounts);
        Map<String, String> options = Map.of("accounts", '"' + accounts.replace('|', ',') + '"', "total", "100");
        return data(
                "bank",
                options,
                DataType.bank(List.of(accounts.split("\\|")), 100),
                writes("transfer", transfer),
                FINAL_READ);
    }

    /** A check that is not about stored data, so that the self-test has no stand-in for it. */
    private static Row other(String check, Sends request, Supplier<StandIn> correct, Function<Defect, StandIn> broken) {
        return other(check, List.of(request), correct, broken);
    }

    private static Row other(
            String check, List<Sends> requests, Supplier<StandIn> correct, Function<Defect, StandIn> broken) {
        return new Row(check, Map.of(), false, requests, valuesOf(requests), correct, broken, Set.of(), false, false);
    }

    private static List<Values> valuesOf(List<Sends> requests) {
        return requests.stream().anyMatch(request -> request.value.contains("VALUE"))
                ? List.of(Values.values())
                : List.of(Values.INTEGERS);
    }

    private static StandIn numbering() {
        long[] last = {0};
        return call -> Response.of(++last[0]);
    }

    /** Echoes nothing, or always the first value. */
    private static StandIn wrongEcho(Defect defect) {
        List<@Nullable Object> all = new ArrayList<>();
        return call -> {
            all.add(call.value());
            return Response.of(defect == FORGETS ? null : all.get(0));
        };
    }

    /**
     * Elects a new leader after this many requests. With 0, each request gets a new leader, and the term is forgotten.
     */
    private static StandIn election(long requestsPerTerm) {
        long[] requests = {0};
        return call -> {
            long elections = requests[0]++ / Math.max(1, requestsPerTerm);
            return Response.of(Map.of("leader", "n" + elections % 3, "term", requestsPerTerm == 0 ? 0 : elections));
        };
    }

    /** The second list has only this many of the values that the first one has. */
    private static StandIn twoLists(int copied) {
        List<@Nullable Object> values = new ArrayList<>();
        return call -> {
            if (call.role().equals("request")) {
                values.add(call.value());
                return Response.ACKNOWLEDGED;
            }
            int length = call.role().equals("first") ? values.size() : Math.min(copied, values.size());
            return Response.of(new ArrayList<>(values.subList(0, length)));
        };
    }

    /** Lists only the first items. */
    private static StandIn collection(int listed) {
        List<@Nullable Object> names = new ArrayList<>();
        return call -> {
            if (call.role().equals("create")) {
                names.add(call.value());
                return Response.of((long) names.size());
            }
            return Response.of(new ArrayList<>(names.subList(0, Math.min(listed, names.size()))));
        };
    }
}
