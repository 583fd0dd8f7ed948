package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A read or a write in a transaction of {@link Models#multiRegister}.
 *
 * @param value null if the result of a read is unknown
 */
record RegisterAccess(
        boolean isWrite, @Nullable Object key, @Nullable Object value) {
    private static final String FORM = "[:read key value] or [:write key value]";

    /** Accepts Knossos's names and Elle's, which are also those that a history in JSON gets. */
    static RegisterAccess of(@Nullable Object step) {
        if (step instanceof List<?> parts && parts.size() >= 3) {
            String name = parts.get(0) instanceof Keyword word ? word.name() : String.valueOf(parts.get(0));
            boolean isWrite = name.equals("write") || name.equals("w");
            if (isWrite || name.equals("read") || name.equals("r")) {
                return new RegisterAccess(isWrite, parts.get(1), parts.get(2));
            }
        }
        throw new IllegalArgumentException("expected " + FORM + ", found " + Edn.write(step));
    }

    /** The accesses of a transaction; none if its value is unknown. */
    static List<RegisterAccess> allOf(Action transaction) {
        return transaction.value() instanceof List<?> steps
                ? steps.stream().map(RegisterAccess::of).toList()
                : List.of();
    }

    /** The writes of a transaction to the key of this access. */
    List<RegisterAccess> writesIn(Action transaction) {
        return allOf(transaction).stream()
                .filter(other -> other.isWrite && Objects.equals(other.key, key))
                .toList();
    }

    /** A transaction as an op on the register of this access: its last write, or else a read. */
    RegisterOp registerOpOf(Action transaction) {
        List<RegisterAccess> writes = writesIn(transaction);
        if (!writes.isEmpty()) {
            return new RegisterOp.Write(Objects.requireNonNullElse(writes.get(writes.size() - 1).value, Models.NIL));
        }
        return new RegisterOp.Read(allOf(transaction).stream()
                .filter(other -> Objects.equals(other.key, key))
                .map(RegisterAccess::value)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null));
    }
}
