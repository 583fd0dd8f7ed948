package dev.glomers.checkers.kafka;

import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.elle.ElleKinds;
import java.util.List;

/**
 * The kinds of anomalies of logs, under Jepsen's names. Aborted reads and cycles have the kinds of {@link ElleKinds}.
 */
public final class KafkaKinds {
    public static final AnomalyKind DUPLICATE =
            new AnomalyKind("duplicate", "A message is in a log at several offsets.");
    public static final AnomalyKind INCONSISTENT_OFFSETS =
            new AnomalyKind("inconsistent-offsets", "Clients saw different messages at the same offset of a log.");
    public static final AnomalyKind INT_POLL_SKIP =
            new AnomalyKind("int-poll-skip", "The polls of one operation skipped messages.");
    public static final AnomalyKind INT_NONMONOTONIC_POLL = new AnomalyKind(
            "int-nonmonotonic-poll", "The polls of one operation went back in the log, or repeated a message.");
    public static final AnomalyKind INT_SEND_SKIP = new AnomalyKind(
            "int-send-skip", "Messages of other clients lie between the sends of one operation, which is allowed.");
    public static final AnomalyKind INT_NONMONOTONIC_SEND = new AnomalyKind(
            "int-nonmonotonic-send",
            "The log has the messages of one operation in a different order than they were sent.");
    public static final AnomalyKind POLL_SKIP =
            new AnomalyKind("poll-skip", "The next poll of a process skipped messages.");
    public static final AnomalyKind NONMONOTONIC_POLL = new AnomalyKind(
            "nonmonotonic-poll", "The next poll of a process went back in the log, or repeated a message.");
    public static final AnomalyKind NONMONOTONIC_SEND =
            new AnomalyKind("nonmonotonic-send", "The next send of a process got a lower offset.");
    public static final AnomalyKind PRECOMMITTED_READ =
            new AnomalyKind("precommitted-read", "An operation polled a message that it had sent itself.");
    public static final AnomalyKind LOST_WRITE = new AnomalyKind(
                    "lost-write", "An acknowledged message was never polled, although a later one was.")
            .in(AnomalyKind.Category.CONVERGENCE);
    public static final AnomalyKind UNSENT =
            new AnomalyKind("unsent", "A poll returned a message that no client had sent.");
    public static final AnomalyKind UNSEEN = new AnomalyKind(
                    "unseen", "An acknowledged message had not been polled by the end of the test.")
            .in(AnomalyKind.Category.CONVERGENCE);

    private static final List<AnomalyKind> ALL = AnomalyKind.declaredBy(KafkaKinds.class);

    private KafkaKinds() {}

    /** The kind that has this name in the results. */
    static AnomalyKind named(String name) {
        return ALL.stream().filter(kind -> kind.name().equals(name)).findFirst().orElseGet(() -> ElleKinds.named(name));
    }
}
