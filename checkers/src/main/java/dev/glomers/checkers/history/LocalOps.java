package dev.glomers.checkers.history;

import dev.glomers.checkers.edn.Keyword;
import java.util.List;

/**
 * The operations that a client completes by itself, so that they say nothing about its node. Of Maelstrom's workloads,
 * only kafka has any. An assign that does not seek is a request: it sends {@code list_committed_offsets}.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/v0.2.4/src/maelstrom/workload/kafka.clj">maelstrom.workload.kafka</a>
 */
public final class LocalOps {
    /** These never end ok. A crash replaces its client, and only Jepsen's own Kafka test has the other function. */
    public static final List<String> NEVER_OK = List.of("crash", "debug-topic-partitions");

    /** Marks an assign that polls all keys from their beginning, and so needs no committed offsets. */
    public static final Keyword SEEK_TO_BEGINNING = Keyword.of("seek-to-beginning?");

    private LocalOps() {}

    public static boolean isLocal(Op invocation) {
        return NEVER_OK.contains(invocation.f()) || isSeek(invocation);
    }

    public static boolean isSeek(Op invocation) {
        return invocation.f().equals("assign") && invocation.isMarked(SEEK_TO_BEGINNING);
    }
}
