package dev.glomers.bench.client.traffic;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The transactions of one session: where the client is in them, and which effects wait for a commit. */
final class Transaction {
    private final List<Effect> effects = new ArrayList<>();

    /** The number of effects at each savepoint. */
    private final Map<String, Integer> savepoints = new TreeMap<>();

    private boolean isOpen;
    private boolean hasWritten;

    /** Takes what a command of the client does by itself, and returns what it does at this point. */
    Access sent(Access access) {
        Access here = switch (access) {
            case WRITE -> isOpen ? Access.WRITE_IN_TRANSACTION : Access.WRITE;
            case COMMIT -> hasWritten ? Access.COMMIT : Access.READ;
            default -> access;
        };
        hasWritten |= here == Access.WRITE_IN_TRANSACTION;
        isOpen |= access == Access.BEGIN;
        if (access == Access.COMMIT || access == Access.ROLLBACK) {
            isOpen = false;
            hasWritten = false;
        }
        return here;
    }

    /** Takes the server's word on whether the next write waits for a commit. */
    void setOpen(boolean isOpenNow) {
        isOpen = isOpenNow;
    }

    void add(Effect effect) {
        effects.add(effect);
    }

    /** Takes a statement that has succeeded, and returns the effects that it has committed explicitly. */
    List<Effect> completed(SqlText statement, long rows) {
        statement.effect(rows).ifPresent(this::add);
        if (statement.verb().equals("SAVEPOINT")) {
            savepoints.put(statement.lastWord(), effects.size());
        } else if (statement.isRollbackToSavepoint()) {
            int kept = Math.min(effects.size(), savepoints.getOrDefault(statement.lastWord(), 0));
            effects.subList(kept, effects.size()).clear();
        } else if (statement.access() == Access.ROLLBACK) {
            rollBack();
        }
        return statement.access() == Access.COMMIT ? commit() : List.of();
    }

    List<Effect> commit() {
        List<Effect> committed = List.copyOf(effects);
        rollBack();
        return committed;
    }

    void rollBack() {
        effects.clear();
        savepoints.clear();
    }
}
