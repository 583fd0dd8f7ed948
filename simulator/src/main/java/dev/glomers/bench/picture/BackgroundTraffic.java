package dev.glomers.bench.picture;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.UnitFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What nodes send while no op is in progress, if its arrows say next to nothing: heartbeats in an unknown protocol, and
 * attempts to connect across a partition. Their timers are too irregular for {@link RepeatedRounds}.
 */
final class BackgroundTraffic {
    /** This many messages do not crowd a picture, and may well be the work of an op that has already returned. */
    private static final int MAX_DRAWN = 20;

    private BackgroundTraffic() {}

    /** The messages that the still picture of a failure leaves out. */
    static Set<Message> of(Scene scene, MessageJournal journal) {
        List<Operation> operations = scene.clientOperations();
        Set<Message> background = journal.messages().stream()
                .filter(each -> saysLittle(each) && !each.packet().involvesClient())
                .filter(each -> operations.stream().noneMatch(op -> isInProgress(op, each.sentNanos())))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return background.size() > MAX_DRAWN ? background : Set.of();
    }

    private static boolean saysLittle(Message message) {
        Packet packet = message.packet();
        return packet.isUnreadable() || (packet.isSegment() && !packet.isOpaque() && !message.isReceived());
    }

    private static boolean isInProgress(Operation operation, long timeNanos) {
        return operation.invocation().timeNanos() <= timeNanos
                && operation
                        .completion()
                        .map(end -> timeNanos <= end.timeNanos())
                        .orElse(true);
    }

    static String describe(Set<Message> background) {
        return "Between the ops, the nodes sent " + UnitFormat.count(background.size())
                + " more messages, which are not shown.";
    }
}
