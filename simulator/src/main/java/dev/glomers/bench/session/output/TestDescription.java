package dev.glomers.bench.session.output;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.OptionDomain;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Symbol;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes a test with Jepsen's keys, as at the beginning of jepsen.log. {@code bench check} reads it there. */
final class TestDescription {
    /** The options that are written under their own names. The others have keys of another form. */
    private static final Set<TestOption> PLAIN =
            EnumSet.complementOf(EnumSet.of(TestOption.NODE_COUNT, TestOption.CONCURRENCY, TestOption.LATENCY_DIST));

    private TestDescription() {}

    static String of(TestPlan plan, Optional<Scenario> scenario) {
        NamedWorkload workload = plan.workload();
        Object ofOthers = workload.definition().isPresent() ? definition(workload) : workload.flag();
        Map<Keyword, @Nullable Object> test = Edn.map(
                "name", workload.name(), "workload", workload.isOfMaelstrom() ? Keyword.of(workload.name()) : ofOthers);
        // Jepsen's keys have room for one program, so they name the one that clients talk to. plan.json has all roles.
        Launch launch = plan.roleOf(plan.clients().nodes().get(0)).launch();
        if (launch instanceof Launch.AsProcess process) {
            test.putAll(Edn.map("bin", process.program().toString(), "args", process.arguments()));
        } else if (launch instanceof Launch.InThisJvm program) {
            test.put(Keyword.of("program"), program.command());
        }
        test.putAll(Edn.map("nodes", plan.nodes(), "concurrency", plan.concurrency()));
        if (!plan.clients().nodes().equals(plan.nodes())) {
            test.put(Keyword.of("client-nodes"), plan.clients().nodes());
        }
        PLAIN.forEach(option -> test.put(Keyword.of(option.label()), edn(option, plan.value(option))));
        Keyword distribution = Keyword.of(plan.value(TestOption.LATENCY_DIST));
        long mean = plan.latency().meanMillis();
        test.put(Keyword.of(TestOption.LATENCY.label()), Edn.map("mean", mean, "dist", distribution));
        scenario.ifPresent(each -> test.put(Keyword.of("scenario"), each.name()));
        Keyword clock = Keyword.of(plan.clock().name().toLowerCase(Locale.ROOT));
        test.putAll(Edn.map("seed", plan.seed(), "clock", clock));
        return Edn.pretty(test);
    }

    private static @Nullable Object edn(TestOption option, String value) {
        if (option.isList()) {
            return TestOption.names(value).stream().map(Keyword::of).toList();
        }
        if (option.domain() instanceof OptionDomain.Text) {
            return value.isEmpty() ? null : value;
        }
        Object edn = value.isEmpty() ? null : Edn.read(value);
        return edn instanceof Symbol ? Keyword.of(value) : edn;
    }

    /** The file of a store that defines its workload, if Maelstrom does not have it. */
    static String definition(NamedWorkload workload) {
        return workload.name() + ".yaml";
    }
}
