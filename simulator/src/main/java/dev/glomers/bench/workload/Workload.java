package dev.glomers.bench.workload;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.client.MockService;
import dev.glomers.bench.client.OnError;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.OpRule;
import dev.glomers.checkers.Checker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The ops of a test, the client that runs them, and the checker.
 *
 * @param client creates the client of a process
 * @param reusableClients whether a thread keeps its client when its process is replaced
 * @param onError what an error in a reply means, by the op's function
 * @param timeout the timeout for each reply
 * @param generator the ops, without a rate and without an end
 * @param finalGenerator the ops after the recovery from all faults
 * @param rule what both generators observe, and scenarios must
 * @param mocks how each mock role of the plan responds, by the role's name
 */
public record Workload(
        Supplier<WorkloadClient> client,
        boolean reusableClients,
        Function<String, OnError> onError,
        Duration timeout,
        Generator generator,
        Optional<Generator> finalGenerator,
        OpRule rule,
        Checker checker,
        Map<String, MockService> mocks,
        Tolerance tolerance) {
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    /**
     * A workload with a client for every process, which trusts the codes of errors, without an order of ops and without
     * final ops.
     */
    public static Workload of(Supplier<WorkloadClient> client, Generator generator, Checker checker) {
        return new Workload(
                client,
                false,
                function -> OnError.TRUST_CODE,
                DEFAULT_TIMEOUT,
                generator,
                Optional.empty(),
                OpRule.ANY_ORDER,
                checker,
                Map.of(),
                Tolerance.DEFAULT);
    }

    public Workload withReusableClients() {
        return copy(this, set(Workload::reusableClients).to(true));
    }

    /**
     * Each error crashes the client, and the op is indeterminate, as in Maelstrom's clients without
     * {@code with-errors}.
     */
    public Workload withoutCatchingErrors() {
        return withOnError(function -> OnError.CRASH);
    }

    public Workload withIdempotent(String... functions) {
        return withOnError(function -> List.of(functions).contains(function) ? OnError.FAIL : OnError.TRUST_CODE);
    }

    private Workload withOnError(Function<String, OnError> meaning) {
        return copy(this, set(Workload::onError).to(meaning));
    }

    public Workload withTimeout(Duration perReply) {
        return copy(this, set(Workload::timeout).to(perReply));
    }

    public Workload withFinalGenerator(Generator last) {
        return copy(this, set(Workload::finalGenerator).to(Optional.of(last)));
    }

    public Workload withoutFinalGenerator() {
        return copy(this, set(Workload::finalGenerator).to(Optional.empty()));
    }

    public Workload withRule(OpRule observed) {
        return copy(this, set(Workload::rule).to(observed));
    }

    public Workload withChecker(Checker other) {
        return copy(this, set(Workload::checker).to(other));
    }

    public Workload withMocks(Map<String, MockService> servers) {
        return copy(this, set(Workload::mocks).to(servers));
    }

    public Workload withTolerance(Tolerance other) {
        return copy(this, set(Workload::tolerance).to(other));
    }
}
