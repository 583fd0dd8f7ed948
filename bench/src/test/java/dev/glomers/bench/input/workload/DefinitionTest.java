package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.Rpc;
import dev.glomers.bench.client.Schema;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.lookup.WorkloadLoader.UnusableWorkloadException;
import dev.glomers.bench.nodes.RegisterProxy;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.UniqueIdsChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.evidence.BlamedOps;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workloads of users. */
final class DefinitionTest {
    private static final String LOCK = """
            workload:
              keys: 2
              requests:
                acquire:
                  send: {type: acquire, lock: $key}
                  reply: {token: int}
                release:
                  after: acquire
                  send: {type: release, lock: $key, token: $acquire}
              check: lock
            """;

    @TempDir
    private Path folder = Path.of("");

    /** Each node has locks of its own, so with several nodes, a lock has several holders. */
    private static final class LocalLocks implements Protocol {
        private final Map<Integer, Long> held = new TreeMap<>();
        private long lastToken;

        @Override
        public void start(Node node) {
            node.on("acquire", message -> {
                int lock = message.body().path("lock").asInt();
                if (held.containsKey(lock)) {
                    node.reply(message, Json.body("error").put("code", 22).put("text", "taken"));
                } else {
                    held.put(lock, ++lastToken);
                    node.reply(message, Json.body("acquire_ok").put("token", lastToken));
                }
            });
            node.on("release", message -> {
                boolean isHolder = held.remove(
                        message.body().path("lock").asInt(),
                        message.body().path("token").asLong());
                node.reply(
                        message,
                        isHolder ? Json.body("release_ok") : Json.body("error").put("code", 22));
            });
        }
    }

    private String file(String text) throws IOException {
        return Files.writeString(folder.resolve("mine.yaml"), text).toString();
    }

    private static Outcome.Judged judged(Simulation simulation) {
        return assertInstanceOf(Outcome.Judged.class, simulation.run(), "not judged");
    }

    @Test
    void aClientReleasesWhatItHasAcquiredWithTheTokenThatItGot() throws IOException {
        Outcome.Judged outcome =
                judged(Simulation.of(file(LOCK), LocalLocks::new).nodes(1).clients(4));

        assertEquals(Validity.VALID, outcome.verdict().validity());
        Map<Integer, String> last = new TreeMap<>();
        List<Op> released = new ArrayList<>();
        for (Op op : outcome.history()) {
            if (op.type() == OpType.INVOKE && op.f().equals("release")) {
                assertEquals("acquire", last.get(op.process()));
                released.add(op);
            } else if (op.type() != OpType.INVOKE) {
                assertTrue(op.type() == OpType.OK || op.f().equals("acquire"), () -> "refused: " + op);
                last.put(op.process(), op.f());
            }
        }
        assertTrue(released.size() > 10, released::toString);
    }

    private static final String RIVALS = """
            workload:
              requests:
                add: {value: $unique, send: {type: add, element: $value}, weight: 2}
                more: {value: $unique, send: {type: add, element: $value}, with: add}
                read: {read-only: true, at-end: only, send: {type: read}, reply: {value: [int]}}
              check: {set: {add: [add, more]}}
            """;

    @Test
    void theRequestThatWithNamesComesNextAndHasAValueOfItsOwn() throws IOException {
        Protocol accepting = node -> {
            node.on("add", message -> node.reply(message, Json.body("add_ok")));
            node.on("read", message -> {});
        };
        List<Op> begun = judged(Simulation.of(file(RIVALS), () -> accepting).nodes(3))
                .history()
                .clientOps()
                .filter(op -> op.type() == OpType.INVOKE && !op.isFinal())
                .toList();

        String names = begun.stream().map(Op::f).collect(Collectors.joining(" "));
        assertTrue(names.contains("more add") && !names.contains("more more"), names);
        assertEquals(begun.size(), begun.stream().map(Op::value).distinct().count());
    }

    @Test
    void theRequestThatWithNamesHasTheSameKey() throws IOException {
        Protocol accepting = node -> {
            node.on("add", message -> node.reply(message, Json.body("add_ok")));
            node.on("read", message -> {});
        };
        String keyed = RIVALS.replace("  requests:", "  keys: 5\n  requests:").replace("{type: ", "{key: $key, type: ");
        List<Op> begun = judged(Simulation.of(file(keyed), () -> accepting).nodes(3))
                .history()
                .clientOps()
                .filter(op -> op.type() == OpType.INVOKE && !op.isFinal())
                .toList();

        List<Object> sharedKeys = new ArrayList<>();
        for (int index = 1; index < begun.size(); index++) {
            if (begun.get(index - 1).f().equals("more")) {
                Object key = RequestOrder.key(begun.get(index - 1).value());
                assertEquals(key, RequestOrder.key(begun.get(index).value()));
                sharedKeys.add(key);
            }
        }
        assertTrue(sharedKeys.stream().distinct().count() > 1, sharedKeys::toString);
    }

    @Test
    void withNeedsARequestThatIsSentAtAnyTime() throws IOException {
        String message = messageOf(RIVALS.replace("with: add", "with: read"));

        assertTrue(message.contains("requests.more.with") && message.contains("one of add, more"), message);
    }

    @Test
    void twoHoldersAreNamed() throws IOException {
        Outcome.Judged outcome =
                judged(Simulation.of(file(LOCK), LocalLocks::new).nodes(3));

        assertEquals(Validity.INVALID, outcome.verdict().validity());
        String results = outcome.verdict().results().toString();
        assertTrue(results.matches("(?s).*Lock [0-9]+ had two holders: process .*"), results);
    }

    /** Else a shrunk test could fail because of its clients. */
    @Test
    void aClientOfAScenarioOnlyMakesOpsThatTheWorkloadAllows() throws IOException {
        Scenario scenario = Scenario.read("odd.txt", """
                0 client 0 release [1 nil]
                100 client 0 acquire [1 nil]
                200 client 0 release [0 nil]
                300 client 0 acquire [1 nil]
                400 client 0 release [1 nil]
                500 client 0 acquire [0 nil]
                """);
        Outcome.Judged outcome =
                judged(Simulation.of(file(LOCK), LocalLocks::new).scenario(scenario));

        assertEquals(
                List.of("acquire 1", "release 1", "acquire 0"),
                outcome.history()
                        .clientOps()
                        .filter(op -> op.type() == OpType.OK)
                        .map(op -> op.f() + " " + Template.part(op.value(), List.of("0")))
                        .toList());
        String leftOut = ": left out, since client 0 can't do it here: ";
        assertEquals(
                List.of(
                        "odd.txt:1" + leftOut + "release only follows acquire that succeeded.",
                        "odd.txt:3" + leftOut + "release never follows acquire: first comes its release.",
                        "odd.txt:4" + leftOut + "acquire never follows acquire: first comes its release."),
                outcome.warnings());
    }

    /** It may have been written for another one: a shrunk run has fewer clients. */
    @Test
    void anOpOfAScenarioNamesTheClientThatMakesIt() throws IOException {
        Outcome.Judged outcome = judged(Simulation.of(
                        file("""
                        workload:
                          requests:
                            put:
                              value: {by: c$client, process: [$process, 5], drawn: $0..9}
                              send: {type: put}
                          check: {unique-ids: {generate: put}}
                        """), () -> node -> node.on("put", message -> node.reply(message, Json.body("put_ok"))))
                .scenario(Scenario.read("moved.txt", "0 client 1 put {:by \"c3\" :process [3 6] :drawn 7}")));
        assertEquals(
                "{:by \"c1\", :process [1 6], :drawn 7}",
                Edn.write(outcome.history().ops().get(0).value()));
    }

    /** A shrunk scenario names ops that only succeeded because of a bug. */
    @Test
    void aScenarioIsValidIfRightNodesRefuseSomeOfItsOps() throws IOException {
        Scenario scenario = Scenario.read("fixed.txt", """
                0 client 0 acquire [1 nil]
                100 client 1 acquire [1 nil]
                200 client 1 release [1 nil]
                """);
        judged(Simulation.of(file(LOCK), LocalLocks::new).nodes(1).clients(2).scenario(scenario))
                .assertValid();
        judged(Simulation.of("lin-kv", () -> new RegisterProxy("lin-kv"))
                        .nodes(1)
                        .clients(2)
                        .scenario(Scenario.read("cas.txt", """
                        0 client 0 write [0 1]
                        100 client 1 cas [0 [2 3]]
                        """)))
                .assertValid();
    }

    @Test
    void aKeyIsReplacedAfterItsWrites() throws IOException {
        Outcome.Judged outcome = judged(Simulation.of(file(LOCK), LocalLocks::new)
                .nodes(1)
                .clients(4)
                .keyCount(3)
                .maxWritesPerKey(4));

        Map<Object, Integer> writes = new TreeMap<>();
        outcome.history()
                .clientOps()
                .filter(op -> op.type() == OpType.OK)
                .forEach(op -> writes.merge(String.valueOf(Template.part(op.value(), List.of("0"))), 1, Integer::sum));
        assertTrue(writes.size() > 3, writes::toString);
        // Those that ran when the key was full may still succeed.
        assertTrue(writes.values().stream().allMatch(count -> count <= 4 + 4), writes::toString);
    }

    @Test
    void aFileIsFoundFromTheHomeFolder() throws IOException {
        Path file =
                Files.writeString(folder.resolve("ours.yaml"), WordTable.text(WorkloadFileReader.class, "lock.yaml"));
        Path home = Path.of(ShellWords.withHome("~/")).toRealPath();
        // After an equals sign, the shell leaves this as it is.
        String flag = "~/" + home.relativize(file.toRealPath());
        assertEquals("ours", WorkloadLoader.find(flag, Path.of("")).name());
    }

    @Test
    void aWorkloadCanBeWrittenInJava() {
        Outcome.Judged outcome = judged(Simulation.of(
                options -> Workload.of(
                        () -> (op, exchange) -> exchange.refuse("not today"),
                        Generators.repeat(Plan.invoke("generate", null)),
                        new UniqueIdsChecker()),
                LocalLocks::new));

        assertTrue(outcome.history().clientOps().anyMatch(op -> op.type() == OpType.FAIL));
    }

    /** The example of docs/workload-file.md, in a jar. */
    public static final class Tickets implements Function<WorkloadOptions, Workload> {
        @Override
        public Workload apply(WorkloadOptions options) {
            Rpc draw = Rpc.of("draw", "number", Schema.INT);
            return Workload.of(
                    () -> (op, exchange) -> exchange.call(
                            draw,
                            Json.object(),
                            reply -> exchange.ok(reply.get("number").asLong())),
                    Generators.repeat(Plan.invoke("generate", null)),
                    new UniqueIdsChecker());
        }
    }

    @Test
    void aClassInAJarIsAWorkload() throws IOException {
        Path jar = folder.resolve("tickets.jar");
        String name = Tickets.class.getName();
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                InputStream in = Objects.requireNonNull(
                        Tickets.class.getResourceAsStream("/" + name.replace('.', '/') + ".class"))) {
            out.putNextEntry(new ZipEntry(name.replace('.', '/') + ".class"));
            in.transferTo(out);
        }

        Outcome.Judged outcome = judged(Simulation.of(jar + ":" + name, () -> node -> {
            long[] last = {0};
            node.on("draw", message -> node.reply(message, Json.body("draw_ok").put("number", ++last[0])));
        }));

        assertEquals(Validity.INVALID, outcome.verdict().validity(), "each node counts alone");
        assertThrows(IllegalArgumentException.class, () -> Simulation.of(jar + ":Nobody", LocalLocks::new));
    }

    @Test
    void eachMistakeIsReportedWithItsPlace() throws IOException {
        String path = file("""
                workload:
                  keys: 0
                  requests:
                    acquire:
                      send: {typ: acquire, lock: $kay}
                      reply: {token: integer}
                    release:
                      after: aquire
                      send: {type: release, lock: $keys, token: $1..5}
                      reply: {token: integer}
                    pay:
                      value: {from: $9..1, to: $other, note: "5 $"}
                      at-end: sometimes
                      read-only: perhaps
                      send: {type: pay, from: $value.from}
                  check: {linearizabel: mutex}
                """);

        String message =
                String.valueOf(assertThrows(UnusableWorkloadException.class, () -> WorkloadLoader.find(path, folder))
                        .getMessage());

        assertEquals("""
                mine.yaml:2:9: workload.keys: found 0; expected a whole number from 1 to 1000
                mine.yaml:5:13: workload.requests.acquire.send: found no type; write type instead of typ
                    expected a map with the message's type, such as {type: add, element:
                      $value}
                mine.yaml:8:14: workload.requests.release.after: found "aquire"; did you mean acquire?
                    expected another request: acquire, pay
                mine.yaml:9:35: workload.requests.release.send.lock: found "$keys"; did you mean key?
                    expected one of $value, $key, $client, $process, $unique, $nodes,
                      $topology, $acquire, $release, $pay
                mine.yaml:9:49: workload.requests.release.send.token: found "$1..5"; draw $1..5 in the request's value: here, $value stands for what was drawn
                    expected one of $value, $key, $client, $process, $unique, $nodes,
                      $topology, $acquire, $release, $pay
                mine.yaml:10:22: workload.requests.release.reply.token: found "integer"; write int
                    expected int, number, text, boolean or any; a list such as [int]; an
                      object such as {id: int}; or a constant such as true or =done
                mine.yaml:12:21: workload.requests.pay.value.from: found "$9..1"; expected a range from the least to the greatest number, such as $1..9
                mine.yaml:12:32: workload.requests.pay.value.to: found "$other"; expected $1..9, $a|b|c, $client, $process, $unique (a value is drawn for each request)
                mine.yaml:12:46: workload.requests.pay.value.note: found "5 $"; write $$ for a dollar sign
                    expected $1..9, $a|b|c or a $name
                mine.yaml:13:15: workload.requests.pay.at-end: found "sometimes"; expected also or only: whether each client sends the request once more at the end, or only then
                mine.yaml:14:18: workload.requests.pay.read-only: found "perhaps"; expected true or false
                mine.yaml:16:11: workload.check.linearizabel: found an unknown key; did you mean linearizable?
                """, message.replace(path, "mine.yaml").replaceFirst("(?s) {4}expected one of queue, .*", ""));
    }

    @Test
    void aWorkloadNeedsARequestToBeginWith() throws IOException {
        String path = file("""
                workload:
                  requests:
                    read:
                      at-end: only
                      send: {type: read}
                      reply: {value: int}
                  check: {linearizable: counter}
                """);

        String message =
                String.valueOf(assertThrows(UnusableWorkloadException.class, () -> WorkloadLoader.find(path, folder))
                        .getMessage());

        assertTrue(message.contains("expected a request without after and at-end: only, to begin with"), message);
    }

    @Test
    void aResultThatNamesAFieldWhichTheReplyLacksIsAMistake() throws IOException {
        String message = messageOf("""
                workload:
                  requests:
                    generate: {send: {type: generate}, result: $reply.id}
                  check: unique-ids""");

        assertTrue(message.startsWith("mine.yaml:3:48: workload.requests.generate.result: "), message);
    }

    @Test
    void aRequestWithoutARoleMayStandBesideLinearizableUnlessItCanChangeAKey() throws IOException {
        String message = messageOf("""
                workload:
                  keys: 2
                  requests:
                    write: {value: $unique, send: {type: write, key: $key, value: $value}}
                    read: {read-only: true, send: {type: read, key: $key}, reply: {value: int}}
                    move-leader: {value: $1..3, send: {type: lead, node: $value}}
                    move-key: {read-only: true, send: {type: move, key: $key}}
                    erase: {send: {type: erase, key: $key}}
                  check: {linearizable: register}
                """);

        assertTrue(message.contains("workload.requests.erase:"), message);
        assertFalse(message.contains("move-"), message);
    }

    @Test
    void requestsHaveTheNamesThatTheCheckerKnows() throws IOException {
        String requests = """
                workload:
                  requests:
                    reserve: {send: {type: reserve}}
                    release: {send: {type: cancel}}
                  check:""";

        assertEquals("""
                mine.yaml:3:5: workload.requests.reserve: found a request that the check does not know; name its role below check, or write read-only: true if it changes no data
                    expected one of acquire, release""", messageOf(requests + " {linearizable: mutex}"));
        assertEquals("""
                mine.yaml:5:10: workload.check: found lock, but no request that it judges; say which one it is: {lock: {acquire: reserve}}
                    expected a request with the name acquire""", messageOf(requests + " lock"));
        assertEquals("""
                mine.yaml:5:27: workload.check.lock.acquire: found "reserv"; did you mean reserve?
                    expected a request without another role: reserve, release""", messageOf(requests + " {lock: {acquire: reserv}}"));
    }

    @Test
    void theExampleForMissingRolesKeepsTheModelAndReadsWithTheReadOnlyRequest() throws IOException {
        assertEquals("""
                mine.yaml:5:11: workload.check.linearizable: found linearizable, but no request that it judges; say which one it is: {linearizable: {model: register, read: get, write: put}}
                    expected a request with the name read or write or cas""", messageOf("""
                workload:
                  requests:
                    put: {value: $0..4, send: {type: put, value: $value}}
                    get: {read-only: true, send: {type: get}, reply: {value: any}}
                  check: {linearizable: register}"""));
    }

    private static final String SEATS = """
            workload:
              keys: 5
              requests:
                reserve: {send: {type: reserve}, reply: {customer: text}}
                cancel: {after: reserve, send: {type: cancel}}
                seats: {send: {type: seats}, reply: {seats: {seat: text}}}
              check:""";

    private Checker checker(String definition) throws IOException {
        WorkloadOptions options = WorkloadOptions.forChecker(List.of("strict-serializable"), false);
        return WorkloadLoader.find(file(definition), folder).create(options).checker();
    }

    /** Ops that are ok, one after another: {@code "0 acquire [1 nil]"} is one of process 0. */
    private static History history(String... ops) {
        List<Op> all = new ArrayList<>();
        for (String op : ops) {
            String[] words = op.split(" ", 3);
            for (OpType type : List.of(OpType.INVOKE, OpType.OK)) {
                int process = Integer.parseInt(words[0]);
                all.add(new Op(all.size(), 0, type, process, words[1], Edn.read(words[2]), Map.of()));
            }
        }
        return new History(all);
    }

    private static final History TWO_HOLDERS = history("0 reserve [1 \"b\"]", "1 seats [1 {}]", "2 reserve [1 \"a\"]");

    @Test
    void aRequestCanHaveAnotherNameThanTheCheckerKnows() throws IOException {
        for (String check : List.of(
                "{lock: {acquire: reserve, release: [cancel]}}",
                "{linearizable: {model: mutex, " + "acquire: reserve, release: cancel}}")) {
            String definition = SEATS.replaceAll("    seats: .*\n", "") + " " + check;
            Verdict verdict = checker(definition).check(TWO_HOLDERS);
            assertEquals(Validity.INVALID, verdict.validity(), verdict::explain);
            assertTrue(verdict.explain().contains(":index 5"), "not the history's index: " + verdict.explain());
        }
    }

    /** What reserves an item returns it, too. */
    @Test
    void evidenceNamesOnlyRequestsThatTheCheckLooksAt() throws IOException {
        Outcome.Judged outcome = judged(Simulation.of(file("""
                        workload:
                          requests:
                            reserve: {send: {type: reserve}, reply: {item: int}}
                            buy: {after: reserve, send: {type: buy}, reply: {item: int}}
                          check: {unique-ids: {generate: buy}}
                        """), () -> node -> {
                    node.on(
                            "reserve",
                            message ->
                                    node.reply(message, Json.body("reserve_ok").put("item", 1)));
                    node.on(
                            "buy",
                            message -> node.reply(message, Json.body("buy_ok").put("item", 1)));
                })
                .nodes(1));
        Verdict verdict = outcome.verdict();
        List<Finding> findings = BlamedOps.of(verdict.results(), verdict.explanations(), outcome.history());
        assertEquals(
                Set.of("buy"),
                findings.get(0).ops().stream().map(Op::f).collect(Collectors.toSet()),
                findings::toString);
    }

    @Test
    void theWorkBetweenAnAcquireAndItsReleaseNeedsNoCheck() throws IOException {
        String workload = """
                workload:
                  requests:
                    acquire: {send: {type: acquire}}
                    work: {after: acquire, send: {type: work}}
                    release: {after: work, send: {type: release}}
                  check: lock
                """;

        assertEquals(List.of(), checker(workload).warnings());
        assertEquals(
                1,
                checker(workload.replace("after: acquire, ", "").replace("after: work", "after: acquire"))
                        .warnings()
                        .size());
    }

    @Test
    void aRequestThatNoCheckLooksAtCausesAWarning() throws IOException {
        String lock = " {lock: {acquire: reserve, release: cancel}}";
        assertEquals(
                List.of("The check lock ignores the request seats, so any response to it is valid.\n"
                        + "Fix: add a check for it, or name its role below check."),
                checker(SEATS + lock).warnings());
        assertEquals(
                "The check unique-ids ignores the requests cancel and seats, so any response to them is valid.\n"
                        + "Fix: add checks for them, or name their roles below check.",
                checker(SEATS + " {unique-ids: {generate: reserve}}").warnings().get(0));
        assertEquals(
                List.of(),
                checker(SEATS + " [" + lock + ", {set: {read: seats}}]").warnings());
    }

    @Test
    void theWritesOfAWorkloadWithTheCheckNoneCauseNoWarning() throws IOException {
        assertEquals(List.of(), checker(SEATS + " {none: seats}").warnings());
    }

    @Test
    void eachOfSeveralChecksHasAPartOfTheResults() throws IOException {
        Checker checker =
                checker(SEATS + " [{set: {read: reserve}}, {lock: {acquire: reserve}}, {lock: {acquire: cancel}}]");
        Map<Keyword, @Nullable Object> results = checker.check(TWO_HOLDERS).toEdn();
        assertEquals(Validity.INVALID, checker.check(TWO_HOLDERS).validity());
        assertEquals(false, Edn.at(results.get(Keyword.of("lock")), "valid?"));
        assertEquals(":unknown", Edn.display(Edn.at(results.get(Keyword.of("lock-2")), "valid?")));
        assertTrue(Explained.of(results).isPresent(), "no sentence for the screen: " + results);
    }

    @Test
    void theTokenInAnHttpResponseIsAFencingToken() throws IOException {
        String lock = """
                workload:
                  keys: 5
                  requests:
                    reserve: {http: POST /locks/$key, reply: {token: int}}
                    cancel: {http: DELETE /locks/$key, after: reserve}
                  check: {lock: {acquire: reserve, release: cancel}}
                """;

        assertEquals(Validity.VALID, afterEachOther(lock, "1", "2"));
        assertEquals(Validity.INVALID, afterEachOther(lock, "2", "1"));
    }

    /** A customer is none, so it need not grow. */
    @Test
    void onlyAFieldWithTheNameTokenIsAFencingToken() throws IOException {
        String check = " {lock: {acquire: reserve, release: cancel}}";
        String numbered = SEATS.replace("customer: text", "customer: int");
        String both = SEATS.replace("customer: text", "customer: text, token: int");
        String named = SEATS.replace("customer: text}", "fence: int}, result: {token: $reply.fence}");
        String falling = "{:customer \"c\", :token %d}";

        // Without tokens, two clients that never compete show nothing about the lock.
        assertEquals(Validity.UNKNOWN, afterEachOther(SEATS + check, "\"b\"", "\"a\""));
        assertEquals(Validity.UNKNOWN, afterEachOther(numbered + check, "2", "1"));
        assertEquals(
                Validity.INVALID,
                afterEachOther(
                        LOCK.replace("acquire:", "reserve:")
                                .replace("release:", "cancel:")
                                .replace("check: lock", "check:" + check)
                                .replace("after: acquire", "after: reserve")
                                .replace("$acquire", "$reserve"),
                        "2",
                        "1"));
        assertEquals(Validity.INVALID, afterEachOther(both + check, falling.formatted(2), falling.formatted(1)));
        assertEquals(Validity.INVALID, afterEachOther(named + check, "{:token 2}", "{:token 1}"));
        assertEquals(
                "The lock has no fencing tokens, though reserve returns customer.\n"
                        + "Hint: if that is one, write result: {token: $reply.customer}.",
                checker(numbered + check).warnings().get(1));
    }

    /** Reports show only what stands in the results. */
    @Test
    void theResultsHaveTheSentenceOfACheckerOfYours() {
        Checker yours = history -> new Verdict(Validity.INVALID, Map.of(), Map.of("seats", "Seat 3 vanished."));
        Verdict verdict = Explained.inResults(yours).check(TWO_HOLDERS);
        assertEquals(Optional.of("Seat 3 vanished."), Explained.of(verdict.results()));
    }

    @Test
    void aCheckerOfYoursCanAllowMoreInAScenario() {
        Checker yours = new Checker() {
            @Override
            public Verdict check(History history) {
                return Verdict.of(Validity.INVALID);
            }

            @Override
            public Checker ofScenario() {
                return history -> Verdict.of(Validity.VALID);
            }
        };
        Verdict verdict = Explained.inResults(yours).ofScenario().check(TWO_HOLDERS);
        assertEquals(Validity.VALID, verdict.validity());
    }

    @Test
    void eachKeyIsJudgedByItself() throws IOException {
        String definition = """
                workload:
                  keys: 5
                  requests:
                    put: {value: $0..4, send: {type: put, value: $value}}
                    take: {send: {type: take}, reply: {value: int}}
                  check: {queue-once: {enqueue: put, dequeue: take}}
                """;
        History right = history("0 put [1 7]", "0 put [2 7]", "0 take [1 7]", "0 take [2 7]", "0 put [3 7]");
        History wrong = history("0 put [1 7]", "0 put [2 8]", "0 take [1 7]", "0 take [2 7]");
        assertEquals(Validity.VALID, checker(definition).check(right).validity());
        assertEquals(Validity.INVALID, checker(definition).check(wrong).validity());
        assertEquals(Validity.UNKNOWN, checker(definition).check(history()).validity());
    }

    /** Two clients get a lock, one after the other. */
    private Validity afterEachOther(String definition, String first, String second) throws IOException {
        return checker(definition)
                .check(history("0 reserve [1 " + first + "]", "0 cancel [1 nil]", "1 reserve [1 " + second + "]"))
                .validity();
    }

    /** After a timeout, a client goes on as another process. */
    @Test
    void aRequestCanNameItsClientItsProcessAndANumberOfItsOwn() throws IOException {
        List<String> sent = new ArrayList<>();
        Outcome.Judged outcome = judged(Simulation.of(file("""
                        workload:
                          requests:
                            put:
                              value: [$client, $process, $unique]
                              send: {type: put, client: $client, process: $process, value: $value}
                            get:
                              send: {type: get, id: $unique}
                              result: "$client $unique"
                          check: {set: {add: put, read: get}}
                        """), () -> node -> {
                    node.on("put", message -> sent.add(message.src() + " " + message.body()));
                    node.on("get", message -> {
                        sent.add(message.body().path("id").toString());
                        node.reply(message, Json.body("get_ok"));
                    });
                })
                .nodes(1)
                .clients(2));

        Set<Object> seen = new HashSet<>();
        for (Op op : outcome.history()) {
            if (op.f().equals("put") && op.type() == OpType.INVOKE) {
                List<?> value = (List<?>) Objects.requireNonNull(op.value());
                assertEquals(List.of((long) op.process() % 2, (long) op.process()), value.subList(0, 2));
                assertTrue(seen.add(value.get(2)), "twice: " + op);
                String message = "\"client\":%s,\"process\":%s,\"value\":[%1$s,%2$s,%s]"
                        .formatted(value.get(0), value.get(1), value.get(2));
                assertTrue(
                        sent.stream().anyMatch(text -> text.contains(message)), () -> message + " is not in " + sent);
            } else if (op.f().equals("get") && op.type() == OpType.OK) {
                String[] result = String.valueOf(op.value()).split(" ", -1);
                assertEquals(String.valueOf(op.process() % 2), result[0]);
                assertTrue(sent.contains(result[1]), result[1]);
            }
        }
        assertTrue(seen.size() > 3, seen::toString);
    }

    private String messageOf(String definition) throws IOException {
        String path = file(definition);
        return String.valueOf(assertThrows(UnusableWorkloadException.class, () -> WorkloadLoader.find(path, folder))
                        .getMessage())
                .replace(path, "mine.yaml");
    }
}
