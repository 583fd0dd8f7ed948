package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.text.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The warnings about workloads that cannot detect lost or stale data. {@link EveryCheckIT} shows that sound workloads
 * get none.
 */
final class SelfTestIT {
    private static final String WRITE = "write: {value: $unique, send: {type: write, key: 0, value: $value}}";
    private static final String READ = "read: {read-only: true, send: {type: read, key: 0}, reply: {value: any}}";
    private static final String FINAL_READ = READ.replace("read-only", "at-end: also, read-only");
    private static final String CONSTANT_WRITE = WRITE.replace("$unique", "5");

    @TempDir
    private Path folder = Path.of("");

    private Path workload(String check, String... requests) throws IOException {
        String text = "workload:\n  check: " + check + "\n  requests:\n"
                + String.join("\n", requests).indent(4);
        return Files.writeString(folder.resolve("workload.yaml"), text);
    }

    private List<Sentences> warnings(String check, String... requests) throws IOException {
        return warnings(workload(check, requests), "strict-serializable");
    }

    private List<Sentences> warnings(Path workload, String consistencyModel) {
        WorkloadOptions options = WorkloadOptions.forChecker(List.of(consistencyModel), false);
        return WorkloadLoader.find(workload.toString(), folder).selfTest().apply(options);
    }

    private static void assertWarns(String data, String fix, List<Sentences> warnings) {
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(
                warnings.get(0).cause().startsWith("This workload cannot detect " + data + " data"),
                warnings::toString);
        assertEquals(fix, warnings.get(0).fix());
    }

    @Test
    void aWorkloadThatNeverReadsIsToldToAddARead() throws IOException {
        assertWarns(
                "stale",
                "add a request that reads the data, with the name read",
                warnings(
                        "{linearizable: register}",
                        WRITE.replace("$unique", "$0..1"),
                        "cas: {value: [$0..1, $0..1], send: {type: cas}}"));
    }

    @Test
    void aBankThatIsNotReadAtTheEndIsToldToAddAFinalRead() throws IOException {
        String bank = "{bank: {accounts: 'a,b', total: 100}}";
        String transfer = "transfer: {value: {from: $a|b, to: $a|b, amount: $1..5}, send: {type: transfer}}";

        assertWarns(
                "stale",
                "write at-end: also below read",
                warnings(bank, transfer, "read: {weight: 9, " + READ.substring(7)));
        assertEquals(List.of(), warnings(bank, transfer, FINAL_READ));
    }

    @Test
    void aWorkloadThatAlwaysWritesTheSameValueIsToldToVaryIt() throws IOException {
        assertWarns(
                "stale",
                "let write send different values, such as value: $unique",
                warnings("{linearizable: register}", CONSTANT_WRITE, READ));
    }

    @Test
    void aReadWhoseResponseIsIgnoredIsToldToNameTheValue() throws IOException {
        assertWarns(
                "lost or stale",
                "say with reply: or result: which part of the response to read is the value",
                warnings(
                        "{linearizable: counter}",
                        "add: {value: $1..5, send: {type: add}}",
                        "read: {send: {type: read}}"));
    }

    @Test
    void aCheckThatAllowsOldValuesIsOnlyWeakWithoutOneThatForbidsThem() throws IOException {
        assertWarns(
                "stale",
                "add a check that compares reads with acknowledged writes, such as set-full",
                warnings("causal-reverse", WRITE, FINAL_READ));
        assertEquals(List.of(), warnings("[causal-reverse, {set-full: {add: write}}]", WRITE, FINAL_READ));
    }

    @Test
    void aSoundCheckOfOtherDataDoesNotHideAWeakOne() throws IOException {
        List<Sentences> warnings = warnings(
                "[{linearizable: register}, {counter: {add: add, read: count}}]",
                CONSTANT_WRITE,
                READ,
                "add: {value: $1..5, send: {type: add}}",
                "count: {send: {type: count}, reply: {value: int}}");

        assertWarns("stale", "let write send different values, such as value: $unique", warnings);
        assertTrue(warnings.get(0).cause().endsWith(" passes linearizable"), warnings::toString);
    }

    @Test
    void theConsistencyModelOfTheTestCounts() throws IOException {
        Path workload = workload(
                "list-append",
                "add: {value: [[append, $0..1, $unique]], send: {type: txn, txn: $value}, reply: {txn: any}}",
                "get: {value: [[r, $0..1, null]], send: {type: txn, txn: $value}, reply: {txn: any}}");

        assertEquals(List.of(), warnings(workload, "strict-serializable"));
        assertEquals(1, warnings(workload, "read-committed").size());
    }

    @Test
    void withoutAStandInThereIsNoWarning() throws IOException {
        assertEquals(List.of(), warnings("leader", "leader: {send: {type: leader}, reply: {leader: text, term: int}}"));
        assertEquals(
                List.of(),
                warnings("{linearizable: register}", CONSTANT_WRITE.replace("send:", "result: $reply, send:"), READ));
    }

    @Test
    void theBenchWarnsBeforeTheResultsAndStoresTheWarning() throws IOException {
        workload("{linearizable: register}", CONSTANT_WRITE, READ);

        BenchRun run =
                BenchRun.of(folder, "test -w workload.yaml --program lin-kv --node-count 1 --time-limit 3 --seed 1");

        int warning = run.console().indexOf("This workload cannot detect stale data");
        assertTrue(warning >= 0 && warning < run.console().indexOf(":valid?"), run::toString);
        assertTrue(run.warnings().get(0).startsWith("This workload cannot detect"), run::toString);
    }
}
