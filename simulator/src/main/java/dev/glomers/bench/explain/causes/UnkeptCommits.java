package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Compares the responses to {@code list_committed_offsets} with the commits. Maelstrom never looks at these responses. */
final class UnkeptCommits {
    private static final String COMMIT = "commit_offsets";
    private static final String LIST = "list_committed_offsets";

    /** Clients rarely ask for committed offsets. */
    private static final int MIN_LISTINGS = 5;

    /** Only the beginning of a passing test is read, so that it stays fast. */
    private static final int MAX_MESSAGES = 8_000;

    /** Nodes get so long to share a commit. */
    private static final long SHARING_NANOS = 1_000_000_000;

    private final CalmPeriods calm;

    /**
     * One key of a response, with the highest offsets that clients had committed. An absent offset counts as 0.
     *
     * @param own acknowledged by the same node
     * @param sentToNode sent to the same node, acknowledged or not
     * @param sent sent to any node
     * @param shared acknowledged by any node, long enough ago for all to know it
     */
    private record Listed(String node, String key, long offset, long own, long sentToNode, long sent, long shared) {}

    private record Commit(Span span, long offset) {}

    UnkeptCommits(Scene scene) {
        calm = new CalmPeriods(scene);
    }

    Optional<Sentences> find(MessageJournal journal) {
        List<Listed> all = listed(journal);

        List<Listed> due = all.stream().filter(each -> each.own > 0).toList();
        long forgotten = due.stream().filter(each -> each.offset <= 0).count();
        if (forgotten >= MIN_LISTINGS && 3 * forgotten > due.size()) {
            return Optional.of(Hint.none("%s left out %s of the first %s committed offsets that clients asked for"
                    .formatted(LIST, forgotten, due.size())));
        }
        // As in Kafka, a node may store the offset of the next message.
        List<Listed> invented =
                all.stream().filter(each -> each.offset > each.sent + 1).toList();
        if (invented.size() >= MIN_LISTINGS) {
            return Optional.of(Hint.none(describe(invented.get(0)) + ", which no client had committed"));
        }
        List<Listed> unshared =
                all.stream().filter(each -> each.shared > each.sentToNode + 1).toList();
        if (unshared.size() >= MIN_LISTINGS && all.stream().allMatch(each -> each.offset <= each.sentToNode + 1)) {
            return Optional.of(Hint.none("In %s, %s showed no commit of another node: %s, after a commit of %s"
                    .formatted(
                            Plural.of(unshared.size(), "case"),
                            LIST,
                            describe(unshared.get(0)),
                            unshared.get(0).shared)));
        }
        return Optional.empty();
    }

    private static String describe(Listed listed) {
        return "%s listed %s for key %s"
                .formatted(listed.node, listed.offset > 0 ? "the offset " + listed.offset : "no progress", listed.key);
    }

    private List<Listed> listed(MessageJournal journal) {
        List<Message> first = journal.messages().stream()
                .filter(message -> message.packet().involvesClient())
                .filter(message ->
                        message.type().startsWith(COMMIT) || message.type().startsWith(LIST))
                .limit(MAX_MESSAGES)
                .toList();
        List<AnsweredRequest> calls = TestTraffic.withReplies(first, (caller, node) -> Packet.isClient(caller));
        Map<Message, Long> acknowledged = new LinkedHashMap<>();
        calls.forEach(call -> acknowledged.put(call.request(), call.answeredNanos()));
        Map<String, List<Commit>> commits = new TreeMap<>();
        first.stream().filter(message -> message.type().equals(COMMIT)).forEach(request -> {
            Span span =
                    new Span(request.dest(), request.sentNanos(), acknowledged.getOrDefault(request, Long.MAX_VALUE));
            request.body()
                    .path("offsets")
                    .forEachEntry((key, offset) -> commits.computeIfAbsent(key, any -> new ArrayList<>())
                            .add(new Commit(span, offset.asLong(0))));
        });
        return calls.stream()
                .filter(call -> call.type().equals(LIST) && call.isOk() && calm.contain(call.span()))
                .flatMap(call -> call.asked()
                        .path("keys")
                        .valueStream()
                        .map(key -> key.asString(""))
                        .map(key -> listed(call, key, commits.getOrDefault(key, List.of()))))
                .toList();
    }

    private static Listed listed(AnsweredRequest call, String key, List<Commit> commits) {
        Span list = call.span();
        Predicate<Span> isOwn = commit -> commit.node().equals(list.node());
        Predicate<Span> isSent = commit -> commit.fromNanos() <= list.toNanos();
        return new Listed(
                list.node(),
                key,
                call.answer().path("offsets").path(key).asLong(0),
                highest(commits, isOwn.and(commit -> commit.toNanos() <= list.fromNanos())),
                highest(commits, isOwn.and(isSent)),
                highest(commits, isSent),
                highest(commits, commit -> commit.toNanos() <= list.fromNanos() - SHARING_NANOS));
    }

    private static long highest(List<Commit> commits, Predicate<Span> counts) {
        return commits.stream()
                .filter(commit -> counts.test(commit.span))
                .mapToLong(Commit::offset)
                .max()
                .orElse(0);
    }
}
