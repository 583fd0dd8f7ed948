package dev.glomers.bench.check.standin;

import java.util.List;
import java.util.function.Supplier;

/**
 * A kind of data that checks are about. It has roles that read, which a check judges by their responses. All other
 * roles write, and a check judges them by what the client sent.
 *
 * @param thoroughCheck a check that detects lost and stale data of this type, as advice for users
 * @param empty creates a correct stand-in for one object
 * @param reads the roles that read
 * @param listReads those of them that return a list of elements, and not a single value
 * @param isReadByValue whether checks need the value that a read returns
 * @param isPerKey whether each key has an object of its own
 */
public record DataType(
        String thoroughCheck,
        Supplier<StandIn> empty,
        List<String> reads,
        List<String> listReads,
        boolean isReadByValue,
        boolean isPerKey) {
    /** The role of each request of a check that names no roles. */
    public static final String TRANSACTION = "txn";

    public static final DataType REGISTER = ofValue("{linearizable: register}", DataStructures.Register::new, "read");
    public static final DataType REGISTER_OR_MAP = ofValue("convergence", DataStructures.RegisterOrMap::new, "read");
    public static final DataType COUNTER = ofValue("counter", DataStructures.Counter::new, "read");
    public static final DataType SET = ofElements("set-full", DataStructures.Elements::distinct, "read");
    public static final DataType LIST = ofElements("set-full", DataStructures.Elements::inOrder, "read", "effects");
    public static final DataType STACK = ofValue("{linearizable: stack}", DataStructures.Elements::inOrder, "pop");
    public static final DataType MAP = ofValue("{linearizable: map}", DataStructures.Dictionary::new, "get");
    public static final DataType TEXT = ofValue("{linearizable: text}", DataStructures.Text::new, "get");
    public static final DataType TRANSACTIONS = ofValue(
            "list-append, with the consistency model strict-serializable", DataStructures.Database::new, TRANSACTION);
    public static final DataType QUEUE = new DataType(
            "queue-once, with a drain",
            DataStructures.Elements::inOrder,
            List.of("dequeue", "drain"),
            List.of("drain"),
            true,
            true);

    /** The success of an {@code acquire} can be enough, without its value. */
    public static final DataType LOCK =
            new DataType("lock", DataStructures.Lock::new, List.of("acquire"), List.of(), false, true);

    /** The list of owners has the things of all keys. */
    public static final DataType OWNERS =
            new DataType("owner", DataStructures.Owners::new, List.of("list"), List.of("list"), true, false);

    public static DataType bank(List<String> accounts, long total) {
        return ofValue("bank", () -> new DataStructures.Bank(accounts, total), "read");
    }

    /** Data whose read returns a single value. */
    public static DataType ofValue(String thoroughCheck, Supplier<StandIn> empty, String read) {
        return new DataType(thoroughCheck, empty, List.of(read), List.of(), true, true);
    }

    /** Data whose reads return all elements. */
    public static DataType ofElements(String thoroughCheck, Supplier<StandIn> empty, String... reads) {
        return new DataType(thoroughCheck, empty, List.of(reads), List.of(reads), true, true);
    }

    /** Whether a role that reads returns a single value, and not a list of elements. */
    public boolean readsOneValue(String role) {
        return !listReads.contains(role);
    }

    /** An empty service without a defect. */
    public StandIn correct() {
        return forAllKeys(empty);
    }

    /** An empty service with a defect. */
    public StandIn broken(Defect defect) {
        return forAllKeys(() -> defect.inflictOn(empty, call -> reads.contains(call.role())));
    }

    private StandIn forAllKeys(Supplier<StandIn> fresh) {
        return isPerKey ? StandIn.perKey(fresh) : fresh.get();
    }
}
