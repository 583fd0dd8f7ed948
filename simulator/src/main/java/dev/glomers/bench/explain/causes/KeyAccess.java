package dev.glomers.bench.explain.causes;

import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A read, write or cas of one key of a service, with what had happened to that key before. It has no value semantics, since
 * the accesses to a key form a long chain.
 */
final class KeyAccess {
    final AnsweredRequest call;
    /** The last access before this one that changed the key. */
    final Optional<KeyAccess> lastChange;
    /** The last read of the key that the same node had got back when it sent this request. */
    final Optional<KeyAccess> lastRead;

    KeyAccess(AnsweredRequest call, Optional<KeyAccess> lastChange, Optional<KeyAccess> lastRead) {
        this.call = call;
        this.lastChange = lastChange;
        this.lastRead = lastRead;
    }

    String node() {
        return call.caller();
    }

    String service() {
        return call.node();
    }

    /** Identifies the key among those of all services. */
    String register() {
        return service() + " " + call.key();
    }

    /** {@code key sum of seq-kv}. */
    String location() {
        return "key " + TestTraffic.shown(call.key()) + " of " + service();
    }

    long timeNanos() {
        return call.answeredNanos();
    }

    boolean isRead() {
        return call.type().equals("read");
    }

    boolean isCas() {
        return call.type().equals("cas");
    }

    boolean isRefusedCas() {
        return isCas() && !call.isOk();
    }

    /** A cas to the same value does not count, since it also succeeds on an old state. */
    boolean isChange() {
        return !isRead() && call.isOk() && !value().equals(expected());
    }

    /** What was read, or was to be written. It is a missing node if the key did not exist. */
    JsonNode value() {
        return isRead() ? call.answer().path("value") : call.asked().path(isCas() ? "to" : "value");
    }

    /** The {@code from} of a cas. */
    JsonNode expected() {
        return call.asked().path("from");
    }

    /** The newest value of the key before this access. */
    JsonNode current() {
        return lastChange.map(KeyAccess::value).orElse(MissingNode.getInstance());
    }

    /** By how much the value exceeds the newest one before it. */
    long increase() {
        return NestedNumbers.sum(value()) - NestedNumbers.sum(current());
    }

    /** By how much a cas was to raise the value. */
    long intendedIncrease() {
        return NestedNumbers.sum(value()) - NestedNumbers.sum(expected());
    }

    boolean isStaleRead() {
        return isRead() && lastChange.isPresent() && !value().equals(current());
    }

    /** Whether this replaced a list or a map by one without some of its items. */
    boolean dropsItems() {
        return isChange() && current().isContainer() && !includes(value(), current());
    }

    private static boolean includes(JsonNode whole, JsonNode part) {
        if (part.isArray()) {
            return whole.valueStream().toList().containsAll(part.valueStream().toList());
        }
        return part.propertyStream()
                .allMatch(entry -> whole.has(entry.getKey()) && includes(whole.path(entry.getKey()), entry.getValue()));
    }
}
