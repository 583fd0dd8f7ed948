package dev.glomers.bench.session;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.text.Sentences;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Notices two replicas that answer each other without a pause. Only the latency limits the CPU time of such a loop. */
final class MessageFlood implements NetworkLog {
    private static final long WINDOW_NANOS = Duration.ofSeconds(1).toNanos();

    /** A link with a latency of 5 ms turns around 200 times in a second. */
    private static final int MIN_TURNS = 1000;

    /** The ops of clients can explain this many turns each. */
    private static final int TURNS_PER_OP = 50;

    /** @param turns how often the direction of a link has changed. A large transfer has many messages, but few turns */
    private record Exchange(long sinceNanos, String lastSender, int turns) {}

    private final TestPlan plan;
    private final LongSupplier nowNanos;
    private final Map<String, String> roles = new LinkedHashMap<>();
    private final Map<List<String>, Exchange> exchanges = new LinkedHashMap<>();
    private Optional<String> warning = Optional.empty();

    MessageFlood(TestPlan plan, LongSupplier nowNanos) {
        this.plan = plan;
        this.nowNanos = nowNanos;
        if (plan.hasServers()
                && plan.clock() == TestPlan.Clock.VIRTUAL
                && plan.latency().meanMillis() == 0) {
            plan.nodeRoles().forEach(role -> plan.nodesOf(role).forEach(node -> roles.put(node, role.name())));
        }
    }

    @Override
    public void received(Packet packet) {
        String sender = packet.src();
        String role = roles.get(sender);
        if (role == null
                || warning.isPresent()
                || !role.equals(roles.get(packet.dest()))
                || packet.isSegment() && packet.payloadBytes() == 0) {
            return;
        }
        List<String> link =
                sender.compareTo(packet.dest()) < 0 ? List.of(sender, packet.dest()) : List.of(packet.dest(), sender);
        Exchange before = exchanges.get(link);
        if (before == null || nowNanos.getAsLong() - before.sinceNanos > WINDOW_NANOS) {
            exchanges.put(link, new Exchange(nowNanos.getAsLong(), sender, 0));
        } else if (before.turns > Math.max(MIN_TURNS, TURNS_PER_OP * plan.rate())) {
            String cause = "%s exchanged over %s messages within a second at a latency of 0"
                    .formatted(String.join(" and ", link), before.turns - 1);
            warning = Optional.of(
                    Sentences.withHint(cause, "if they retry without a pause, the option latency: 5 saves CPU time")
                            .text());
        } else if (!before.lastSender.equals(sender)) {
            exchanges.put(link, new Exchange(before.sinceNanos, sender, before.turns + 1));
        }
    }

    Optional<String> warning() {
        return warning;
    }
}
