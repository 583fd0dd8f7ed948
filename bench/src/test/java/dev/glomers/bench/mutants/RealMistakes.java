package dev.glomers.bench.mutants;

import dev.glomers.bench.nodes.BlockIds;
import dev.glomers.bench.nodes.KafkaLogs;
import dev.glomers.bench.nodes.KafkaNode;
import dev.glomers.bench.nodes.PeerTamperings;
import dev.glomers.bench.nodes.RegisterProxy;
import dev.glomers.bench.nodes.SharedLogs;
import dev.glomers.bench.nodes.ShippedNodes;
import dev.glomers.bench.nodes.StoredTxns;
import dev.glomers.bench.nodes.ToldCounter;
import dev.glomers.bench.nodes.ToldSet;
import dev.glomers.bench.nodes.VersionedTxns;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Mistakes that real systems had, or that those who teach how to build them warn of: what hunts are measured with. */
final class RealMistakes {
    // No pauses: a node that slept for more than five seconds is muted for its late answers, right or wrong.
    private static final String[] ALL_BUT_KILL = {"partition", "loss", "duplicate", "slow"};
    private static final String[] ALL = {"partition", "loss", "duplicate", "slow", "kill"};

    private RealMistakes() {}

    /** All of them. */
    static List<Mistake> all() {
        return Stream.of(
                        RaftMistakes.all(),
                        registers().all(),
                        transactions().all(),
                        versionedTransactions().all(),
                        logs().all(),
                        pagedLogs().all(),
                        toldCounters().all(),
                        sets().all(),
                        broadcasts().all(),
                        ids().all())
                .flatMap(List::stream)
                .toList();
    }

    private static Mistakes registers() {
        return Mistakes.in(() -> new RegisterProxy("lin-kv"), "lin-kv", ALL)
                .tampered(
                        "asks again what is in doubt",
                        55,
                        "jira.mongodb.org, SERVER-55305: a retryable write may execute more than once",
                        () -> PeerTamperings.asksAgain(Duration.ofMillis(70)));
    }

    private static Mistakes transactions() {
        return Mistakes.in(() -> new StoredTxns(StoredTxns.Flaw.NONE), "txn-list-append", ALL)
                .wrong(
                        "does again what is in doubt",
                        43,
                        "Jepsen, MongoDB 4.2.6 (SERVER-48307): transactions that are retried are done twice",
                        () -> new StoredTxns(StoredTxns.Flaw.RETRIES_WHAT_IS_IN_DOUBT))
                .wrong(
                        "reads what it knew last",
                        43,
                        "kubernetes/kubernetes#59848: stale reads from a cache",
                        () -> new StoredTxns(StoredTxns.Flaw.READS_ITS_CACHE));
    }

    private static Mistakes versionedTransactions() {
        return Mistakes.in(() -> new VersionedTxns(VersionedTxns.Flaw.NONE), "txn-list-append", "kill")
                .with(simulation -> simulation.nemesisInterval(Duration.ofMillis(500)))
                .wrong(
                        "commits what is not written yet",
                        11,
                        "Maelstrom's guide, chapter 5, section 3",
                        () -> new VersionedTxns(VersionedTxns.Flaw.COMMITS_BEFORE_IT_WRITES))
                .wrong(
                        "names versions twice",
                        8,
                        "pathosDev/actor-ts#726: numbers begin at 1 again after a restart",
                        () -> new VersionedTxns(VersionedTxns.Flaw.NAMES_VERSIONS_TWICE));
    }

    private static Mistakes logs() {
        return Mistakes.in(() -> new SharedLogs(SharedLogs.Flaw.NONE), "kafka", ALL)
                .wrong(
                        "reads over gaps",
                        4,
                        "Eventuous/eventuous#222: subscriptions sometimes skip events",
                        () -> new SharedLogs(SharedLogs.Flaw.READS_OVER_GAPS))
                .wrong(
                        "appends again what is in doubt",
                        9,
                        "Jepsen, Redpanda 21.10.1 (redpanda#3039): duplicate writes",
                        () -> new SharedLogs(SharedLogs.Flaw.APPENDS_AGAIN));
    }

    private static Mistakes pagedLogs() {
        return Mistakes.in(() -> new KafkaNode(KafkaLogs::right), "kafka", ALL_BUT_KILL)
                .wrong(
                        "leaves out what begins a page",
                        11,
                        "cloudamqp/lavinmq#1771: a wrong position behind the end of a segment",
                        () -> new KafkaNode(KafkaLogs::paged));
    }

    private static Mistakes toldCounters() {
        return Mistakes.in(() -> new ToldCounter(ToldCounter.Flaw.NONE), "g-counter", ALL_BUT_KILL)
                .wrong(
                        "counts old copies",
                        1,
                        "nats-io/nats-server#7302: a message is processed again after the duplicate window",
                        () -> new ToldCounter(ToldCounter.Flaw.COUNTS_OLD_COPIES))
                .wrong(
                        "takes old ones for copies",
                        42,
                        "apache/pulsar#6273: deduplication drops valid messages with old numbers",
                        () -> new ToldCounter(ToldCounter.Flaw.TAKES_OLD_ONES_FOR_COPIES));
    }

    private static Mistakes sets() {
        return Mistakes.in(() -> new ToldSet(ToldSet.Flaw.NONE), "g-set", "kill")
                .wrong(
                        "keeps later",
                        5,
                        "Jepsen, NATS 2.12.1: acknowledged before it is flushed",
                        () -> new ToldSet(ToldSet.Flaw.KEEPS_LATER))
                .wrong(
                        "waits for news before it goes on telling",
                        7,
                        "reductstore/reductstore#427: after a restart, a server needs new records to replicate old ones",
                        () -> new ToldSet(ToldSet.Flaw.WAITS_FOR_NEWS));
    }

    private static Mistakes broadcasts() {
        return Mistakes.in(ShippedNodes.of("broadcast", "--strategy", "gossip"), "broadcast", "partition")
                .with(simulation -> simulation.nemesisInterval(Duration.ofSeconds(10)))
                .tampered(
                        "acknowledges over gaps",
                        4,
                        "apache/pulsar#10431: a cumulative acknowledgement may lose messages",
                        PeerTamperings::acknowledgesOverGaps);
    }

    private static Mistakes ids() {
        return Mistakes.in(() -> new BlockIds(BlockIds.Flaw.NONE), "unique-ids", ALL)
                .wrong(
                        "takes blocks blindly",
                        5,
                        "Mininglamp-OSS/octo-lib#114: two replicas can be issued the same block",
                        () -> new BlockIds(BlockIds.Flaw.WRITES_BLINDLY))
                .wrong(
                        "trusts what is in doubt",
                        13,
                        "Mininglamp-OSS/octo-lib#114: two replicas can be issued the same block",
                        () -> new BlockIds(BlockIds.Flaw.TRUSTS_WHAT_IS_IN_DOUBT));
    }
}
