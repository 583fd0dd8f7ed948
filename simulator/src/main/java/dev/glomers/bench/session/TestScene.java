package dev.glomers.bench.session;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import java.math.BigDecimal;
import java.util.Locale;

/** Collects the data for the pictures of a test. */
public final class TestScene {
    private TestScene() {}

    public static Scene of(TestPlan plan, History history) {
        return new Scene(plan.workload().name(), details(plan), plan.nodes(), plan.clients(), Fault.kinds(), history);
    }

    /** Describes the most important options in a few words. */
    private static String details(TestPlan plan) {
        String faults =
                String.join(", ", plan.faults().labels().stream().sorted().toList());
        return Plural.of(plan.nodes().size(), "node") + " · " + Plural.of(plan.concurrency(), "client")
                + " · rate " + plain(plan.rate()) + " Hz · latency "
                + plain(plan.latency().meanMillis()) + " ms · "
                + (faults.isEmpty() ? "" : "nemesis " + faults + " · ")
                + plan.clock().name().toLowerCase(Locale.ROOT) + " clock · seed " + plan.seed();
    }

    /** Formats a number as a person would write it: 50, 0.7. */
    private static String plain(double number) {
        return new BigDecimal(String.valueOf(number)).stripTrailingZeros().toPlainString();
    }
}
