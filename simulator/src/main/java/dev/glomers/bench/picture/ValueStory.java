package dev.glomers.bench.picture;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.sim.DiskWords;
import dev.glomers.bench.sim.NodeNames;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.picture.Scene;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What happened to a value that a client should have seen, from its acknowledgement on. */
final class ValueStory {
    private static final int MAX_VALUE_LENGTH = 40;
    private static final int MAX_NAMES = 3;
    private static final int MAX_KILLS = 3;
    /** What a server says when it takes over: etcd and others, Redis, and those with the Raft of HashiCorp. */
    private static final Pattern TAKES_OVER =
            Pattern.compile("became (the )?(leader|master|primary)|MASTER MODE enabled|entering leader state");

    private final Scene scene;
    private final MissingValue missing;
    private final List<Message> messages;
    /**
     * Present if a program of the user carried out the ops. The program's node holds no value, so the story follows the
     * disk and the kills of this server. What the server has answered is unknown.
     */
    private final Optional<String> serverOfProgram;

    private final String origin;
    private Optional<Op> firstGap = Optional.empty();
    private final Set<String> readers = new LinkedHashSet<>();
    private final List<FaultInterval> faults;
    private final List<Outage> outages;
    private final long recordedNanos;
    private final boolean isRecorded;
    private final long slowestNanos;
    /** The messages that may have carried the value in a form that the bench can't read. */
    private final List<Message> possibleCarriers;
    /** If the journal has no message between nodes, they may have used sockets that the harness does not see. */
    private final boolean hasPeerMessages;

    private final List<Step> steps = new ArrayList<>();
    /** The messages by which other nodes and services got the value. */
    private final Map<String, Message> arrivals;
    /** The first completed read of each node from which on the value was missing. */
    private final Map<String, Op> gaps = new LinkedHashMap<>();

    /** When the last read of each node began that showed the value. */
    private final Map<String, Long> lastSeenNanos = new LinkedHashMap<>();

    /**
     * A part of the sentence, about an {@link Op}, a {@link Message} or a {@link LogLine}. The value is stuck if it got
     * no further.
     */
    record Step(String words, @Nullable Object event, boolean isStuck) {}

    private record Read(String node, Op op, boolean hasValue) {}

    ValueStory(Scene scene, MessageJournal journal, Legibility legibility, List<LogLine> lines, MissingValue missing) {
        this.scene = scene;
        this.missing = missing;
        boolean isOfProgram =
                ProgramOps.isReported(missing.added()) || missing.added().isMarked(ProgramOps.CALLED_IN);
        this.serverOfProgram = isOfProgram ? Optional.of(server(scene, journal)) : Optional.empty();
        this.origin = node(missing.added());
        this.faults = scene.effectiveFaults();
        this.outages = Outage.of(scene);
        long end = missing.missed().map(Op::timeNanos).orElse(Long.MAX_VALUE);
        this.messages = ValueMessages.of(scene, journal, missing).stream()
                .filter(message -> message.sentNanos() <= end)
                .toList();
        this.arrivals = ValueMessages.arrivals(messages, origin, missing.added().timeNanos(), end);
        List<MessageJournal.Event> events = journal.events();
        this.recordedNanos =
                events.isEmpty() ? 0 : events.get(events.size() - 1).timeNanos();
        this.isRecorded = !events.isEmpty()
                && journal.isComplete()
                && scene.history()
                        .clientOps()
                        .allMatch(op -> op.type() != OpType.INVOKE || op.timeNanos() <= recordedNanos);
        this.slowestNanos = journal.messages().stream()
                .filter(Message::isReceived)
                .mapToLong(message -> message.receivedNanos() - message.sentNanos())
                .max()
                .orElse(0);
        this.possibleCarriers = legibility.possibleCarriers(missing, messages);
        this.hasPeerMessages = journal.messages().stream()
                .anyMatch(message -> !message.packet().involvesClient());
        findGaps();
        tell(lines);
    }

    String value() {
        return Edn.excerpt(missing.value(), MAX_VALUE_LENGTH)
                + (missing.key() == null ? "" : " of key " + Edn.display(missing.key()));
    }

    List<Step> steps() {
        return steps;
    }

    /** The messages that carried the value from node to node. */
    List<Message> messages() {
        return messages;
    }

    /** One sentence: {@code What happened to 13: n2 acknowledged it at 4.21 s; ...} */
    String words() {
        return "What happened to " + value() + ": "
                + steps.stream().map(Step::words).collect(Collectors.joining("; ")) + ".";
    }

    /** When the value was on its way for the last time. */
    long stuckNanos() {
        Object stuck = steps.stream().filter(Step::isStuck).findFirst().orElseThrow().event;
        return stuck instanceof Message message ? message.sentNanos() : stuck instanceof Op op ? op.timeNanos() : 0;
    }

    private String node(Op op) {
        return serverOfProgram.orElseGet(() -> caller(op));
    }

    /** The node at which an op has ended. For a program's op, that is the program's node, and not its server. */
    private String caller(Op op) {
        return scene.node(op.process()).orElseGet(() -> "process " + op.shownProcess());
    }

    /** The node that answered a client program, if only one did. Otherwise the history does not show which it was. */
    private static String server(Scene scene, MessageJournal journal) {
        List<String> programs = scene.clients().nodes();
        List<String> servers = journal.messages().stream()
                .map(Message::packet)
                .filter(packet -> !packet.involvesClient())
                .filter(packet -> programs.contains(packet.dest()) && !programs.contains(packet.src()))
                .map(Packet::src)
                .distinct()
                .toList();
        return servers.size() == 1 && journal.isComplete() ? servers.get(0) : "the system";
    }

    /** When a node or a service first had the value; the largest number if it never did. */
    private long heldSince(String party) {
        Message arrival = arrivals.get(party);
        long otherwise = party.equals(origin) ? missing.added().timeNanos() : Long.MAX_VALUE;
        return arrival == null ? otherwise : arrival.receivedNanos();
    }

    /** When a node was last known to have the value; the largest number if it never had it. */
    private long heldUntil(String node) {
        return Math.max(heldSince(node), lastSeenNanos.getOrDefault(node, 0L));
    }

    /** Finds the nodes that should have shown the value, and did not. */
    private void findGaps() {
        firstGap = missing.missed();
        firstGap.ifPresent(missed -> gaps.put(node(missed), missed));
        if (firstGap.isPresent() || missing.key() != null) {
            return;
        }
        History history = scene.history();
        List<Read> reads = history.clientOps()
                .filter(op -> op.type() == OpType.OK
                        && history.began(op) > missing.added().index())
                .sorted(Comparator.comparing(history::began))
                .flatMap(op -> op.value() instanceof Collection<?> all
                        ? Stream.of(new Read(node(op), op, all.contains(missing.value())))
                        : Stream.empty())
                .toList();
        for (Read read : reads) {
            readers.add(read.node);
            if (read.hasValue) {
                gaps.remove(read.node);
                lastSeenNanos.put(
                        read.node, history.invocation(read.op).orElse(read.op).timeNanos());
            } else {
                gaps.putIfAbsent(read.node, read.op);
            }
        }
        // The first read from which on none of these nodes shows the value.
        for (Read read : reads) {
            if (gaps.containsKey(read.node)) {
                firstGap = read.hasValue ? Optional.empty() : firstGap.or(() -> Optional.of(read.op));
            }
        }
    }

    private void tell(List<LogLine> lines) {
        Op added = missing.added();
        String succeeded = serverOfProgram.isPresent() ? "'s call succeeded at " : " acknowledged it at ";
        add(caller(added) + succeeded + seconds(added.timeNanos()), added);
        diskEvidence().duringRequest().forEach(fact -> add(fact.clause(), null));
        List<String> without = scene.nodes().stream()
                .filter(node -> heldSince(node) == Long.MAX_VALUE && (gaps.isEmpty() || gaps.containsKey(node)))
                .toList();
        if (!messages.isEmpty() || isRecorded) {
            List<Message> lost = lost(without);
            String sender = lost.isEmpty() ? "" : lost.get(0).src();
            if (sender.equals(origin)) {
                tellLost(lost, (serverOfProgram.isPresent() ? sender + " " : "") + "sent it to ");
            }
            tellArrivals();
            if (!lost.isEmpty() && !sender.equals(origin)) {
                tellLost(lost, sender + " sent it to ");
            }
            tellWithout(
                    without.stream()
                            .filter(node -> possibleCarriers.stream().noneMatch(message -> message.hasReached(node)))
                            .toList(),
                    lost);
        }
        long gapNanos = firstGap.map(Op::timeNanos).orElse(Long.MAX_VALUE);
        lines.stream()
                .filter(line -> line.timeNanos() > missing.added().timeNanos() && line.timeNanos() < gapNanos)
                .filter(line -> !line.node().equals(origin)
                        && TAKES_OVER.matcher(line.text()).find())
                .findFirst()
                .ifPresent(line -> add(line.node() + " took over at " + seconds(line.timeNanos()), line));
        if (!tellDisk()) {
            tellKills();
        }
        tellGaps();
        if (steps.stream().noneMatch(Step::isStuck)) {
            Step first = steps.get(0);
            steps.set(0, new Step(first.words, first.event, true));
        }
    }

    private void add(String words, @Nullable Object event) {
        steps.add(new Step(words, event, false));
    }

    /**
     * The messages of one sender that never reached these nodes. That is the sender of the last one, which the cause of the failure
     * names too. TCP retransmits by itself, so for servers the first node comes first.
     */
    private List<Message> lost(List<String> without) {
        List<Message> all = messages.stream()
                .filter(message -> !message.isReceived() && without.contains(message.dest()))
                .toList();
        Optional<String> sender = all.stream()
                .filter(message -> !message.packet().isSegment())
                .filter(message -> possibleCarriers.stream()
                        .noneMatch(other -> other.dest().equals(message.dest())))
                .reduce((earlier, later) -> later)
                .map(Message::src)
                .or(() -> all.stream().map(Message::src).min(Comparator.comparing(src -> !src.equals(origin))));
        return all.stream()
                .filter(message -> message.src().equals(sender.orElse("")))
                .toList();
    }

    private void tellLost(List<Message> lost, String how) {
        Message last = lost.get(lost.size() - 1);
        List<String> receivers =
                new ArrayList<>(lost.stream().map(Message::dest).distinct().toList());
        // A long list ends in "and 5 others", who must not include the receiver in the picture.
        if (receivers.size() > MAX_NAMES + 1) {
            receivers.sort(Comparator.comparing(receiver -> !receiver.equals(last.dest())));
        }
        String first = seconds(lost.get(0).sentNanos());
        String end = seconds(last.sentNanos());
        String times = receivers.size() == 1 ? lost.size() + " times " : "";
        boolean isOnce = lost.size() == receivers.size() || first.equals(end);
        String when = isOnce ? " at " + first : " " + times + "from " + first + " to " + end;
        String why = lost.stream()
                .map(message -> reason(message, receivers.size() > 1))
                .filter(reason -> !reason.isEmpty())
                .distinct()
                .collect(Collectors.joining(" or "));
        String words = how + names(receivers) + when + " (lost" + (why.isEmpty() ? "" : ": " + why) + ")";
        steps.add(new Step(words, last, true));
    }

    /** Why a message was lost; empty if unknown. A fault can begin while it is on its way. */
    private String reason(Message message, boolean isOneOfSeveral) {
        String src = message.src();
        String dest = message.dest();
        long from = message.sentNanos();
        long to = from + slowestNanos;
        for (FaultInterval fault : faults) {
            if (fault.startNanos() <= to && fault.stopNanos(Long.MAX_VALUE) >= from) {
                if (fault.fault().name().equals("loss")) {
                    return "the network dropped messages";
                }
                // [:isolated {receiver #{senders}}]
                if (Edn.at(fault.start().last().value(), 1) instanceof Map<?, ?> drops
                        && drops.get(dest) instanceof Collection<?> senders
                        && senders.contains(src)) {
                    return src + (isOneOfSeveral ? " was cut off from them" : " and " + dest + " were partitioned");
                }
            }
        }
        // A pause that ends only delays a message.
        return outages.stream()
                .filter(outage -> outage.hasEndedNode() || outage.toNanos() == Outage.NEVER)
                .filter(outage -> outage.node().equals(dest) && outage.fromNanos() <= to && outage.toNanos() >= from)
                .map(outage -> dest + " was " + outage.what())
                .findFirst()
                .orElse("");
    }

    /** Names the nodes that received the value and did not show it, or else all that received it. */
    private void tellArrivals() {
        List<String> all = arrivals.keySet().stream()
                .filter(party -> !party.equals(origin))
                .sorted(Comparator.comparing(this::heldSince))
                .toList();
        List<String> forgetful = all.stream().filter(gaps::containsKey).toList();
        List<String> told = forgetful.isEmpty() ? all : forgetful;
        if (!told.isEmpty()) {
            Message last = Objects.requireNonNull(arrivals.get(told.get(told.size() - 1)));
            boolean isBefore = last.receivedNanos() < missing.added().timeNanos();
            String when = (told.size() == 1 ? "at " : "by ") + seconds(last.receivedNanos());
            String words = isBefore ? " had received it by then" : " received it " + when;
            steps.add(new Step(names(inOrder(told)) + words, last, !forgetful.isEmpty()));
        }
    }

    private void tellWithout(List<String> without, List<Message> lost) {
        String until = isRecorded ? "" : " by " + seconds(recordedNanos) + ", when the record of messages ends";
        boolean isAllOthers = without.size() == scene.nodes().size() - 1 && without.size() > 1;
        // The value of a key can be a part of something else, so it may have been there.
        if (without.isEmpty() || !hasPeerMessages || missing.key() != null && lost.isEmpty()) {
            return;
        }
        if (messages.isEmpty()) {
            if (possibleCarriers.isEmpty()) {
                add("no message passed it on" + until, null);
            }
        } else if (lost.isEmpty()) {
            add("no message took it to " + names(without) + until, null);
        } else {
            add((isAllOthers ? "no other node" : names(without) + " never") + " received it" + until, null);
        }
    }

    private DiskEvidence diskEvidence() {
        Op added = missing.added();
        long requestNanos = scene.history().invocation(added).orElse(added).timeNanos();
        long gapNanos = firstGap.map(Op::timeNanos).orElse(Long.MAX_VALUE);
        return new DiskEvidence(scene.history(), origin, requestNanos, added.timeNanos(), heldUntil(origin), gapNanos);
    }

    /** Tells of later damage to the origin's files. Returns whether the story now names a fault that damaged them. */
    private boolean tellDisk() {
        DiskEvidence evidence = diskEvidence();
        if (evidence.duringRequest().stream().anyMatch(DiskEvidence.Fact::isLoss)) {
            return true;
        }
        List<DiskEvidence.Fact> later = gaps.containsKey(origin) ? evidence.afterRequest() : List.of();
        later.forEach(fact -> add("later on " + origin + ", " + fact.clause(), null));
        return !later.isEmpty();
    }

    /**
     * Tells of the kills of one node after it last had the value, and before it did not show it. Any of them may be the
     * cause.
     */
    private void tellKills() {
        List<Outage> all = outages.stream()
                .filter(outage -> outage.hasEndedNode() && outage.fromNanos() > heldUntil(outage.node()))
                .filter(outage -> Stream.ofNullable(gaps.get(outage.node()))
                        .anyMatch(gap -> outage.fromNanos() < gap.timeNanos()))
                .toList();
        List<Outage> kills = all.stream()
                .filter(outage -> outage.node().equals(all.get(0).node()))
                .toList();
        for (Outage kill : kills.subList(0, Math.min(kills.size(), MAX_KILLS))) {
            String how = kill.isPowerFailure() ? " lost power at " : " was " + kill.what() + " at ";
            add(kill.node() + how + seconds(kill.fromNanos()) + position(kill), null);
        }
        if (kills.size() > MAX_KILLS) {
            add(kills.get(0).node() + " went down " + kills.size() + " times in all", null);
        }
    }

    /** Between which changes of files a kill has struck. Empty if it was not aimed. */
    private String position(Outage kill) {
        return DiskWords.position(scene.history().nemesisOps().stream()
                .filter(op -> op.timeNanos() == kill.fromNanos())
                .flatMap(op -> DiskEvent.of(op, kill.node()).stream())
                .toList());
    }

    private void tellGaps() {
        if (firstGap.isPresent()) {
            Op first = firstGap.get();
            String when = seconds(first.timeNanos());
            String where = missing.missed().isPresent()
                    ? "what " + caller(first) + " returned at " + when
                    : reads() + " from " + when + " on";
            add("missing in " + where, first);
        } else if (missing.key() != null) {
            add("no client ever saw it", null);
        }
    }

    /** {@code n3's reads}, {@code all reads but n2's}. */
    private String reads() {
        List<String> others =
                readers.stream().filter(node -> !gaps.containsKey(node)).toList();
        if (serverOfProgram.isPresent()) {
            return "all reads";
        }
        if (gaps.size() == 1) {
            return gaps.keySet().iterator().next() + "'s reads";
        }
        return others.size() > 1
                ? "the reads of " + names(inOrder(gaps.keySet()))
                : "all reads" + (others.isEmpty() ? "" : " but " + others.get(0) + "'s");
    }

    /** Sorts nodes by their position in the test. Services come first. */
    private List<String> inOrder(Collection<String> parties) {
        return parties.stream()
                .sorted(Comparator.comparing(scene.nodes()::indexOf))
                .toList();
    }

    private static String names(List<String> nodes) {
        return NodeNames.list(nodes, MAX_NAMES);
    }

    private static String seconds(long nanos) {
        return Seconds.hundredths(nanos);
    }
}
