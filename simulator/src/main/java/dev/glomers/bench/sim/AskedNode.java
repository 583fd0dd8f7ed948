package dev.glomers.bench.sim;

import dev.glomers.wire.Message;
import java.util.List;
import java.util.Optional;

/** What is known of a node that was asked something, to explain why it did not answer. */
public interface AskedNode {
    /** Its last messages, the oldest first. */
    List<Message> lastSent();

    /** Whether a message may still come. */
    boolean canSend();

    RunningNode.Silence explainSilence(long nanos);

    /** The last lines on stderr; nothing if there is no stderr. */
    Optional<String> stderrTail();
}
