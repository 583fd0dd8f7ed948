package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal.Event;
import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.text.Sentences;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds nodes that ignore a request if one read of stdin returns it behind another message. */
record JoinedRequests(TestTraffic traffic) {
    /** A message that arrives so soon after another one can be in the pipe together with it. */
    private static final long CLOSE_NANOS = 250_000;

    /** The highest probability that the unanswered requests have all followed closely by chance. */
    private static final double MAX_CHANCE = 0.01;

    Optional<Sentences> find() {
        if (!traffic.isComplete()) {
            return Optional.empty();
        }
        Set<Message> answered = traffic.ofClients().stream()
                .map(AnsweredRequest::request)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Map<String, Long> lastArrivals = new TreeMap<>();
        int requests = 0;
        int close = 0;
        int unanswered = 0;
        for (Event event : traffic.journal().events()) {
            Message message = event.message();
            Long previous = event.isSend() ? null : lastArrivals.put(message.dest(), event.timeNanos());
            if (previous == null || !Packet.isClient(message.src())) {
                continue;
            }
            boolean isClose = event.timeNanos() - previous <= CLOSE_NANOS;
            if (!isClose && !answered.contains(message)) {
                return Optional.empty();
            }
            requests++;
            close += isClose ? 1 : 0;
            unanswered += answered.contains(message) ? 0 : 1;
        }
        if (unanswered < 2 || StrictMath.pow((double) close / requests, unanswered) > MAX_CHANCE) {
            return Optional.empty();
        }
        return Optional.of(Hint.HANDLE_EACH_LINE.after("Each of the " + unanswered
                + " requests without a response reached its node right behind another message"));
    }
}
