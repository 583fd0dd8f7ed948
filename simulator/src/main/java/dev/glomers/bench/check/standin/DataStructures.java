package dev.glomers.bench.check.standin;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Correct stand-ins for the {@link DataType}s. Each refuses a request whose value has a form that it does not expect.
 */
final class DataStructures {
    private DataStructures() {}

    /** The list if the value is one of this size, otherwise null. */
    private static @Nullable List<?> tuple(@Nullable Object value, int size) {
        return value instanceof List<?> list && list.size() == size ? list : null;
    }

    static final class Register implements StandIn {
        private @Nullable Object value;

        @Override
        public Response handle(Call call) {
            switch (call.role()) {
                case "write" -> value = call.value();
                case "cas" -> {
                    List<?> fromAndTo = tuple(call.value(), 2);
                    if (fromAndTo == null || !Objects.equals(value, fromAndTo.get(0))) {
                        return Response.REFUSED;
                    }
                    value = fromAndTo.get(1);
                }
                default -> {
                    return Response.of(value);
                }
            }
            return Response.ACKNOWLEDGED;
        }
    }

    /** A register, except that a write of {@code [key value]} sets one entry of a map. */
    static final class RegisterOrMap implements StandIn {
        private final Register register = new Register();
        private final Map<String, @Nullable Object> entries = new LinkedHashMap<>();

        @Override
        public Response handle(Call call) {
            List<?> entry = tuple(call.value(), 2);
            if (call.role().equals("write") && entry != null) {
                entries.put(String.valueOf(entry.get(0)), entry.get(1));
                return Response.ACKNOWLEDGED;
            }
            return entries.isEmpty() ? register.handle(call) : Response.of(new LinkedHashMap<>(entries));
        }
    }

    static final class Counter implements StandIn {
        private long sum;

        @Override
        public Response handle(Call call) {
            if (call.role().equals("read")) {
                return Response.of(sum);
            }
            if (!(call.value() instanceof Long delta)) {
                return Response.REFUSED;
            }
            sum += delta;
            return Response.ACKNOWLEDGED;
        }
    }

    /** A set, a list, a queue or a stack. Every role that reads or removes nothing adds an element. */
    static final class Elements implements StandIn {
        private final Collection<@Nullable Object> elements;

        private Elements(Collection<@Nullable Object> elements) {
            this.elements = elements;
        }

        static Elements distinct() {
            return new Elements(new LinkedHashSet<>());
        }

        static Elements inOrder() {
            return new Elements(new ArrayList<>());
        }

        @Override
        public Response handle(Call call) {
            List<@Nullable Object> all = new ArrayList<>(elements);
            switch (call.role()) {
                case "read", "effects" -> {
                    return Response.of(all);
                }
                case "drain" -> {
                    elements.clear();
                    return Response.of(all);
                }
                case "dequeue", "pop" -> {
                    if (all.isEmpty()) {
                        return Response.REFUSED;
                    }
                    Object taken = all.remove(call.role().equals("pop") ? all.size() - 1 : 0);
                    elements.clear();
                    elements.addAll(all);
                    return Response.of(taken);
                }
                case "remove" -> elements.remove(call.value());
                default -> elements.add(call.value());
            }
            return Response.ACKNOWLEDGED;
        }
    }

    /** A lock whose {@code acquire} returns a fencing token. */
    static final class Lock implements StandIn {
        private @Nullable Integer holder;
        private long token;

        @Override
        public Response handle(Call call) {
            if (call.role().equals("acquire") && holder == null) {
                holder = call.process();
                return Response.of(++token);
            }
            if (call.role().equals("release") && holder != null && holder == call.process()) {
                holder = null;
                return Response.ACKNOWLEDGED;
            }
            return Response.REFUSED;
        }
    }

    /**
     * Things with one owner each. A request names its thing by its key, or by the value {@code [thing owner]} or
     * {@code thing}.
     */
    static final class Owners implements StandIn {
        private final Map<String, Object> ownerOfThing = new LinkedHashMap<>();

        @Override
        public Response handle(Call call) {
            if (call.role().equals("list")) {
                return Response.of(new LinkedHashMap<>(ownerOfThing));
            }
            List<?> claim = call.key() != null ? Arrays.asList(call.key(), call.value()) : tuple(call.value(), 2);
            String thing = String.valueOf(claim == null ? call.value() : claim.get(0));
            Object owner = Objects.requireNonNullElse(claim == null ? null : claim.get(1), (long) call.process());
            boolean isDone = call.role().equals("acquire")
                    ? ownerOfThing.putIfAbsent(thing, owner) == null
                    : ownerOfThing.remove(thing, owner);
            return isDone ? Response.ACKNOWLEDGED : Response.REFUSED;
        }
    }

    /** Accounts that begin with equal shares of the total. A transfer has the value {@code {from, to, amount}}. */
    static final class Bank implements StandIn {
        private final Map<String, Long> balances = new LinkedHashMap<>();

        Bank(List<String> accounts, long total) {
            for (String account : accounts) {
                balances.put(account, total / accounts.size() + (balances.isEmpty() ? total % accounts.size() : 0));
            }
        }

        @Override
        public Response handle(Call call) {
            if (!call.role().equals("transfer")) {
                return Response.of(new LinkedHashMap<>(balances));
            }
            if (!(call.value() instanceof Map<?, ?> transfer) || !(transfer.get("amount") instanceof Long amount)) {
                return Response.REFUSED;
            }
            String from = String.valueOf(transfer.get("from"));
            String to = String.valueOf(transfer.get("to"));
            if (!balances.containsKey(to) || balances.getOrDefault(from, Long.MIN_VALUE) < amount) {
                return Response.REFUSED;
            }
            balances.merge(from, -amount, Long::sum);
            balances.merge(to, amount, Long::sum);
            return Response.ACKNOWLEDGED;
        }
    }

    /** A map with {@code put} of {@code [key value]}, and {@code remove} and {@code get} of a key. */
    static final class Dictionary implements StandIn {
        private final Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();

        @Override
        public Response handle(Call call) {
            Object key = call.value() instanceof List<?> list && !list.isEmpty() ? list.get(0) : call.value();
            List<?> entry = tuple(call.value(), 2);
            if (call.role().equals("get")) {
                return Response.of(Arrays.asList(key, entries.get(key)));
            } else if (call.role().equals("remove")) {
                entries.remove(call.value());
            } else if (entry != null) {
                entries.put(key, entry.get(1));
            } else {
                return Response.REFUSED;
            }
            return Response.ACKNOWLEDGED;
        }
    }

    static final class Text implements StandIn {
        private String text = "";

        @Override
        public Response handle(Call call) {
            if (call.role().equals("get")) {
                return Response.of(text);
            }
            text = (call.role().equals("put") ? "" : text) + call.value();
            return Response.ACKNOWLEDGED;
        }
    }

    /**
     * Runs transactions: lists of {@code [function key value]}. The result is the same list with what its reads found.
     */
    static final class Database implements StandIn {
        private final Map<@Nullable Object, @Nullable Object> rows = new LinkedHashMap<>();

        @Override
        public Response handle(Call call) {
            if (!(call.value() instanceof List<?> steps) || steps.stream().anyMatch(step -> tuple(step, 3) == null)) {
                return Response.REFUSED;
            }
            return Response.of(steps.stream().map(step -> run((List<?>) step)).toList());
        }

        private List<?> run(List<?> step) {
            Object key = step.get(1);
            switch (String.valueOf(step.get(0))) {
                case "w", "write" -> rows.put(key, step.get(2));
                case "append" -> {
                    List<@Nullable Object> longer =
                            new ArrayList<>(rows.get(key) instanceof List<?> list ? list : List.of());
                    longer.add(step.get(2));
                    rows.put(key, longer);
                }
                default -> {
                    return Arrays.asList(step.get(0), key, rows.get(key));
                }
            }
            return step;
        }
    }
}
