package dev.glomers.bench.serial;

import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Segment;
import dev.glomers.bench.sim.TcpGate;
import dev.glomers.node.Timer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Lets no statement reach a database while another connection commits there. A job that is started just before a commit
 * would otherwise see the commit in some serial rounds and miss it in others, and its bug would pass for a field that
 * varies. Now the job misses it only in the round that holds the commit.
 */
final class QuickCommits implements TcpGate {
    /** A commit may itself wait for another connection. */
    private static final long MAX_WAIT_NANOS = Duration.ofMillis(20).toNanos();

    private static final int MAX_COMMIT_BYTES = 24;

    private final EventLoop loop;
    private final TcpGate next;

    /** By the ids of their databases. */
    private final Map<String, Commit> running = new TreeMap<>();

    private record Commit(String connection, Timer limit, List<Runnable> waiting) {}

    /** @param next decides about the data that this gate has let through */
    QuickCommits(EventLoop loop, TcpGate next) {
        this.loop = loop;
        this.next = next;
    }

    @Override
    public void connects(Data syn) {
        next.connects(syn);
    }

    @Override
    public boolean admits(Data data, Runnable release) {
        Commit commit = running.get(data.isRequest() ? data.receiver() : data.sender());
        boolean isOwn = commit != null && commit.connection.equals(data.connection());
        if (commit != null && data.isRequest() && !isOwn) {
            commit.waiting.add(() -> {
                if (admits(data, release)) {
                    release.run();
                }
            });
            return false;
        }
        if (isOwn && !data.isRequest()) {
            end(data.sender());
        }
        boolean isAdmitted = next.admits(data, release);
        if (isAdmitted && commit == null && data.isRequest() && isCommit(data.segment())) {
            Timer limit = loop.schedule(MAX_WAIT_NANOS, () -> end(data.receiver()));
            running.put(data.receiver(), new Commit(data.connection(), limit, new ArrayList<>()));
        }
        return isAdmitted;
    }

    private static boolean isCommit(Segment segment) {
        String text = new String(segment.beginning(MAX_COMMIT_BYTES), StandardCharsets.ISO_8859_1);
        return text.contains("\0") && text.toUpperCase(Locale.ROOT).contains("COMMIT");
    }

    private void end(String database) {
        Commit commit = Objects.requireNonNull(running.remove(database));
        commit.limit.cancel();
        commit.waiting.forEach(statement -> loop.schedule(0, statement));
    }
}
