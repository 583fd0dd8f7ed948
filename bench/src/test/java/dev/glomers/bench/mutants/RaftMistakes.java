package dev.glomers.bench.mutants;

import dev.glomers.bench.nodes.PeerTamperings;
import dev.glomers.bench.nodes.Tampering;
import dev.glomers.bench.nodes.WrongStorage;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.sim.Latency.Distribution;
import dev.glomers.node.Protocol;
import dev.glomers.node.Storage;
import dev.glomers.protocol.linkv.WrongLinKv;
import dev.glomers.protocol.raft.WrongRaft;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Mistakes that implementations of Raft have made. */
final class RaftMistakes {
    private RaftMistakes() {}

    /** All of them. */
    static List<Mistake> all() {
        return Stream.of(
                        messages().all(),
                        kills().all(),
                        even().all(),
                        members().all(),
                        snapshots().all())
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Elections are quick, so that there are many, and each message has one entry, which reaches a majority on its own.
     */
    private static Supplier<Protocol> nodes(WrongRaft raft) {
        return WrongLinKv.entryByEntry(raft, "--election-timeout=200ms", "--heartbeat-interval=50ms");
    }

    private static Mistakes in(Supplier<Protocol> right, String... faults) {
        return Mistakes.in(right, "lin-kv", faults)
                .with(simulation -> simulation.rate(60).nemesisInterval(Duration.ofMillis(700)));
    }

    private static Mistakes messages() {
        return in(nodes(WrongRaft.RIGHT), "partition", "duplicate")
                .wrong(
                        "votes for all who ask",
                        24,
                        "vesoft-inc/nebula#2405: a server sends two votes to different servers in one term",
                        nodes(WrongRaft.VOTES_TWICE))
                .wrong(
                        "forgets its vote",
                        0,
                        "ktoso/akka-raft#56: nodes should not forget who they voted for",
                        nodes(WrongRaft.FORGETS_ITS_VOTE))
                .wrong(
                        "cuts its log at an old message",
                        255,
                        "ktoso/akka-raft#66: should only delete entries if they conflict with a new one",
                        nodes(WrongRaft.CUTS_ITS_LOG))
                .wrong(
                        "commits entries that may be others",
                        11,
                        "scylladb/scylladb#9965: a follower may mark obsolete entries committed",
                        nodes(WrongRaft.COMMITS_WHAT_IT_HAS))
                .wrong(
                        "reads without asking whether it leads",
                        4,
                        "sofastack/sofa-jraft#25: reads of a stale leader",
                        nodes(WrongRaft.READS_UNCONFIRMED))
                .tampered(
                        "carries out copies",
                        13,
                        "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, section 8",
                        PeerTamperings::carriesOutCopies);
    }

    private static Mistakes kills() {
        return in(nodes(WrongRaft.RIGHT), "partition", "kill")
                .with(simulation -> simulation
                        .rate(30)
                        .latency(new Latency(Distribution.EXPONENTIAL, 20))
                        .nemesisInterval(Duration.ofMillis(400)))
                .tampered(
                        "answers before its disk does",
                        2,
                        "Jepsen, NATS 2.12.1: acknowledged before it is flushed",
                        () -> disk(WrongStorage::unsynced))
                .tampered(
                        "does not keep its vote",
                        799,
                        "datatechnology/cornerstone#65: term and votedFor are not persisted",
                        () -> disk(storage -> WrongStorage.without("ballot", storage)))
                .wrong(
                        "compares lengths",
                        0,
                        "sile/noraft#22: the up-to-date check compares only the index",
                        nodes(WrongRaft.COMPARES_LENGTHS))
                .wrong(
                        "compares terms",
                        63,
                        "markwylde/liferaft#6: term and index comparison on voting",
                        nodes(WrongRaft.COMPARES_TERMS))
                .wrong(
                        "counts old terms",
                        0,
                        "logcabin/logcabin#44: commitment of entries from prior terms",
                        nodes(WrongRaft.COUNTS_OLD_TERMS))
                .wrong(
                        "counts what is on its way",
                        1,
                        "Gjengset, Students' Guide to Raft, Term confusion",
                        nodes(WrongRaft.COUNTS_WHAT_IS_ON_ITS_WAY))
                .wrong(
                        "takes followers' logs for its own",
                        2,
                        "apache/ratis#805: matchIndex is initialized too high",
                        nodes(WrongRaft.TAKES_LOGS_FOR_ITS_OWN))
                .wrong(
                        "reads too early",
                        42,
                        "etcd-io/etcd#7331: ReadIndex may read stale value",
                        nodes(WrongRaft.READS_TOO_EARLY));
    }

    private static Mistakes even() {
        return in(nodes(WrongRaft.RIGHT), "partition")
                .with(simulation -> simulation.nodes(4).nemesisInterval(Duration.ofSeconds(5)))
                .wrong(
                        "takes half for enough",
                        7,
                        "andrewjstone/rafter#16: the quorum is incorrect for even numbers of servers",
                        nodes(WrongRaft.HALF_IS_ENOUGH));
    }

    /**
     * For this bug, two leaders must change the members at the same time, so n0 is cut off from second 3 on, and n3
     * gets nothing from the next leader, n1. In the end, n0 and n3 reach each other. The seed decides who leaves and
     * joins, and when.
     */
    private static final String LINKS = """
            n1,n2,n3 -> * request_vote lost until 1000
            n0 -> n3 lost from 3000 until 8000
            n0 -> n1,n2 lost from 3000
            n1,n2 -> n0 append lost from 3000
            n2,n3 -> * request_vote lost from 3000
            n1 -> n3 append lost from 3000
            """;

    private static Mistakes members() {
        return in(WrongLinKv.of(WrongRaft.RIGHT), "membership")
                .with(simulation -> simulation
                        .nodes(4)
                        .rate(30)
                        .timeLimit(Duration.ofSeconds(12))
                        .latency(Duration.ZERO)
                        .nemesisInterval(Duration.ofMillis(600))
                        .scenario(Scenario.read("links", LINKS)))
                .wrong(
                        "changes members too early",
                        4,
                        "Ongaro, bug in single-server membership changes, raft-dev, 2015",
                        WrongLinKv.of(WrongRaft.CHANGES_MEMBERS_TOO_EARLY));
    }

    private static Supplier<Protocol> compacting(WrongRaft raft) {
        return WrongLinKv.of(raft, "--compact-after=5");
    }

    private static Mistakes snapshots() {
        return in(compacting(WrongRaft.RIGHT), "partition", "slow", "kill")
                .wrong(
                        "goes back to old states",
                        0,
                        "databendlabs/openraft#543: a smaller snapshot should not be installed",
                        compacting(WrongRaft.GOES_BACK_TO_OLD_STATES))
                .wrong(
                        "drops what follows a state",
                        0,
                        "etcd-io/etcd#1763: restore should never truncate the log at current term",
                        compacting(WrongRaft.DROPS_WHAT_FOLLOWS_A_STATE))
                .tampered(
                        "forgets its snapshot's term",
                        0,
                        "RedisLabs/raft#2: after a snapshot, the last log term is 0",
                        () -> disk(WrongStorage::inFirstTerm));
    }

    private static Tampering disk(UnaryOperator<Storage> wrong) {
        return new Tampering() {
            @Override
            public Storage storage(Storage right) {
                return wrong.apply(right);
            }
        };
    }
}
