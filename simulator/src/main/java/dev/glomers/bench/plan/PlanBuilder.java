package dev.glomers.bench.plan;

import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.workload.NamedWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Creates a {@link TestPlan}. Only the roles must be given. By default, the nodes are called n0, n1 and so on in the
 * order of the roles, each serving node has one client, there are no faults, the seed is 0, and time is virtual.
 */
public final class PlanBuilder {
    private NamedWorkload workload;
    private List<Role> roles = new ArrayList<>();
    private @Nullable List<String> nodeIds;
    private @Nullable Integer concurrency;
    private FaultPlan faults = FaultPlan.NONE;
    private TestSettings settings = TestSettings.DEFAULT;
    private long seed;
    private Clock clock = Clock.VIRTUAL;
    private Optional<Origin> origin = Optional.empty();

    PlanBuilder(NamedWorkload workload) {
        this.workload = workload;
    }

    public PlanBuilder workload(NamedWorkload other) {
        workload = other;
        return this;
    }

    /** Adds a role, which starts after the earlier ones are ready. */
    public PlanBuilder role(Role role) {
        roles.add(role);
        return this;
    }

    /** Replaces all roles, and gives the nodes their default ids again. */
    public PlanBuilder roles(List<Role> all) {
        roles = new ArrayList<>(all);
        nodeIds = null;
        return this;
    }

    /** Describes a system of equal nodes with these ids, which all serve clients and start as the workload expects. */
    public PlanBuilder equalNodes(Launch launch, List<String> ids) {
        return roles(List.of(Role.serving(Role.DEFAULT_NAME, ids.size(), launch, Readiness.of(workload))))
                .nodeIds(ids);
    }

    /** Names the nodes, in the order of their roles. Mocks have no ids. */
    public PlanBuilder nodeIds(List<String> ids) {
        nodeIds = ids;
        return this;
    }

    /** Sets the number of clients. */
    public PlanBuilder concurrency(int clients) {
        concurrency = clients;
        return this;
    }

    public PlanBuilder faults(FaultPlan other) {
        faults = other;
        return this;
    }

    public PlanBuilder settings(TestSettings other) {
        settings = other;
        return this;
    }

    /**
     * Replaces the faults and the settings by those that options describe. An option that is missing has its default.
     * The node count and the concurrency are ignored.
     *
     * @param values texts that {@link OptionRules#mistake} accepts
     */
    public PlanBuilder options(Map<TestOption, String> values) {
        OptionValues options = new OptionValues(values);
        return faults(options.faults()).settings(options.settings());
    }

    public PlanBuilder seed(long other) {
        seed = other;
        return this;
    }

    public PlanBuilder clock(Clock other) {
        clock = other;
        return this;
    }

    public PlanBuilder origin(Optional<Origin> other) {
        origin = other;
        return this;
    }

    /**
     * Returns the plan. It has a role for each mock of the workload, whether or not the caller has added that role.
     *
     * @throws IllegalArgumentException if the parts do not fit together; the message says how to correct them
     */
    public TestPlan build() {
        List<Role> all = new ArrayList<>(roles);
        for (String mock : workload.mocks()) {
            if (!all.contains(Role.mock(mock))) {
                all.add(Role.mock(mock));
            }
        }
        int nodeCount = 0;
        int servingCount = 0;
        for (Role role : roles) {
            nodeCount += role.isMock() ? 0 : role.count();
            servingCount += role.servesClients() ? role.count() : 0;
        }
        return new TestPlan(
                all,
                nodeIds == null
                        ? IntStream.range(0, nodeCount).mapToObj(i -> "n" + i).toList()
                        : nodeIds,
                workload,
                concurrency == null ? servingCount : concurrency,
                faults,
                settings,
                seed,
                clock,
                origin);
    }
}
