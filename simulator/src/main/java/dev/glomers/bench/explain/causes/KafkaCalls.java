package dev.glomers.bench.explain.causes;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.MissingValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** What the nodes have answered to sends and polls. Unlike the history, this has the offsets that polls asked for. */
final class KafkaCalls {
    private static final int MAX_SAMPLED = 200;

    /** Some messages arrive during a send by chance. */
    private static final double MIN_SHARE = 0.8;

    final List<Send> sends = new ArrayList<>();
    final List<Poll> polls = new ArrayList<>();

    private final Map<String, List<Send>> sendsByKey = new TreeMap<>();
    private final List<AnsweredRequest> commits;

    record Send(AnsweredRequest call, String key, long message, long offset) {
        String node() {
            return call.node();
        }

        String name() {
            return "message " + message + " of key " + key;
        }

        /** Whether the key of a service, or the map in it, names this log. */
        boolean isAbout(KeyAccess access) {
            return NestedNumbers.inText(access.call.key()).contains(key)
                    || access.value().findValue(key) != null;
        }

        /** What an access has of this log. */
        JsonNode partOf(KeyAccess access) {
            return NestedNumbers.inText(access.call.key()).contains(key)
                    ? access.value()
                    : access.value().findPath(key);
        }

        Optional<Trail> trail(TestTraffic traffic) {
            return traffic.clientOps()
                    .filter(op -> op.isOk("send") && key.equals(Edn.at(op.value(), 0, 1)))
                    .filter(op -> Objects.equals(message, Edn.at(op.value(), 0, 2, 1)))
                    .findFirst()
                    .map(op -> Trail.of(traffic, name(), new MissingValue(key, message, op, Optional.empty())));
        }
    }

    /** One key of a poll, with the offset that was asked for. */
    record Poll(AnsweredRequest call, String key, long from, List<Long> offsets, List<Long> messages) {
        String node() {
            return call.node();
        }

        String name() {
            return "%s answered a poll of key %s from offset %s".formatted(node(), key, from);
        }

        String without(Send send) {
            return name() + " without offset " + send.offset;
        }

        boolean has(Send send) {
            return key.equals(send.key) && offsets.contains(send.offset);
        }

        boolean lacks(Send send) {
            return key.equals(send.key) && from <= send.offset && !offsets.contains(send.offset);
        }

        boolean skips(Send send) {
            return lacks(send) && offsets.stream().anyMatch(offset -> offset > send.offset);
        }
    }

    KafkaCalls(TestTraffic traffic) {
        commits = traffic.acknowledged("commit_offsets");
        for (AnsweredRequest call : traffic.acknowledged("send")) {
            if (call.answer().path("offset").isIntegralNumber()) {
                Send send = new Send(
                        call,
                        call.key(),
                        call.asked().path("msg").asLong(0),
                        call.answer().path("offset").asLong(0));
                sends.add(send);
                sendsByKey.computeIfAbsent(send.key, first -> new ArrayList<>()).add(send);
            }
        }
        for (AnsweredRequest call : traffic.acknowledged("poll")) {
            call.asked().path("offsets").forEachEntry((key, from) -> {
                JsonNode entries = call.answer().path("msgs").path(key);
                polls.add(new Poll(call, key, from.asLong(0), column(entries, 0), column(entries, 1)));
            });
        }
    }

    private static List<Long> column(JsonNode entries, int index) {
        return entries.valueStream().map(entry -> entry.path(index).asLong(-1)).toList();
    }

    boolean hasUnsentMessage(History history) {
        Set<String> sent = new TreeSet<>();
        history.clientOps()
                .filter(op -> op.isInvocation("send"))
                .forEach(op -> sent.add(Edn.at(op.value(), 0, 1) + " " + Edn.at(op.value(), 0, 2)));
        return polls.stream()
                .anyMatch(poll -> poll.messages.stream().anyMatch(message -> !sent.contains(poll.key + " " + message)));
    }

    /** Whether the nodes assign offsets without waiting for another node or a service. */
    boolean areAssignedAlone(TestTraffic traffic) {
        List<Send> sample = sends.stream().limit(MAX_SAMPLED).toList();
        return sample.stream()
                        .filter(send -> traffic.wasAlone(send.call.span()))
                        .count()
                >= MIN_SHARE * sample.size();
    }

    List<Send> sendsTo(String key) {
        return sendsByKey.getOrDefault(key, List.of());
    }

    Optional<Send> sendOf(String key, long message) {
        return sendsTo(key).stream().filter(send -> send.message == message).findFirst();
    }

    /** The offsets of a key that clients had committed when a node answered this request. */
    List<Long> committedBefore(String key, AnsweredRequest call) {
        return commits.stream()
                .filter(commit -> commit.span().fromNanos() <= call.answeredNanos()
                        && commit.asked().path("offsets").has(key))
                .map(commit -> commit.asked().path("offsets").path(key).asLong(0))
                .toList();
    }
}
