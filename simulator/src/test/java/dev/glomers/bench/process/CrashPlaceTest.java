package dev.glomers.bench.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.process.program.NodeCommand;
import dev.glomers.bench.sim.RunningNode.Crash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrashPlaceTest {
    private static final String VALKEY = """
            5063001:S 14 Dec 2027 22:13:25.348 # === ASSERTION FAILED ===
            5063001:S 14 Dec 2027 22:13:25.348 # ==> kvstore.c:958 '!ht || hashtableSize(ht) == 0' is not true
            """;

    private static final String DUMP = "  a line of the dump\n";
    private static final String EXITING = "ERROR ServiceUtils - Exiting JVM with code 1";
    private static final String EXITED = "exit status 1 after: ERROR ServiceUtils - Exiting JVM with code #";

    private static Crash crash(int status, String stderr, String stdout) {
        ProcessReport report = new ProcessReport(new NodeCommand(Path.of("/bin/sh"), List.of(), Path.of("/")));
        stderr.lines().forEach(report::logged);
        stdout.lines().forEach(line -> report.printed(line.getBytes(UTF_8)));
        return report.ofCrash(status, "");
    }

    private static String place(int status, String stderr, String... stdout) {
        return crash(status, stderr, String.join("\n", stdout)).place();
    }

    private static String recorded(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/panics", name + ".txt"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            go-index    | panic at index.go:12
            go-map      | fatal error at index.go:34
            go-library  | panic at main.go:14
            rust-index  | panic at main.rs:2
            python-key  | KeyError at n.py:4
            java-list   | ArrayIndexOutOfBoundsException at Node.java:12
            java-cause  | NullPointerException at Node.java:6
            node-type   | TypeError at n.js:3
            node-assert | AssertionError at n.js:7
            cpp-assert  | ct: t.cpp:4: int main(int, char ): Assertion `n == #' failed.
            cpp-throw   | terminate called after throwing an instance of #: no such key
            """)
    void aRuntimesReportGivesTheTypeAndTheProgramsOwnLine(String log, String expected) throws IOException {
        assertEquals(
                expected,
                Signature.ofCrash("", place(1, recorded(log))).withoutMessage().place());
    }

    @Test
    void theWordsOfTheMessageFollowTheLine() throws IOException {
        assertEquals(
                "panic at main.rs:2, saying: index out of bounds the len is # but the index is #",
                place(1, recorded("rust-index")));
        assertEquals("KeyError at n.py:4", place(1, recorded("python-key")));
    }

    @Test
    void anErrorOfANativeModuleOfNodeKeepsItsWords() {
        assertEquals("panic at run_main:123, saying: Error bad block #", place(1, """
                node:internal/modules/run_main:123
                    triggerUncaughtException(
                    ^

                [Error: bad block 12]

                Node.js v20.20.2
                """));
    }

    @Test
    void bugsThatShareAFunctionForChecksHaveTheLinesOfItsCallers() {
        assertEquals("panic at main.go:31, saying: no such user qwxz", place(2, """
                panic: no such user qwxz

                goroutine 1 [running]:
                main.must(...)
                \t/src/main.go:9
                main.checkpoint(0xc000012345)
                \t/src/main.go:31 +0x65
                """));
        assertEquals("RuntimeError at node.py:40, saying: term #", place(1, """
                Traceback (most recent call last):
                  File "/src/node.py", line 40, in apply
                    check(term >= 0)
                  File "/src/node.py", line 7, in check
                    raise RuntimeError(why)
                RuntimeError: term -3
                """));
        assertEquals("IllegalStateException at Raft.java:88, saying: is stale", place(1, """
                Exception in thread "pool-3" java.lang.IllegalStateException: n2 is stale
                \tat org.example.Checks.checkState(Checks.java:5)
                \tat org.example.Raft.commit(Raft.java:88)
                """));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            2026/01/02 10:11:12 n3 has a gap at 17 in [4, 5]                 | has a gap at # in #
            12:S 01 Jan 2026 00:00:03.120 # Cannot open 'abc' at 0x7ffe12    | Cannot open # at #
            {"level":"fatal","ts":17.5,"msg":"lost the WAL","id":"abcdef"}   | lost the WAL
            *** /src/log.c:42: entry 550e8400-e29b-41d4-a716-44665544 is bad | log.c:42: entry # is bad
            """)
    void aLastLineCountsWithoutWhatVaries(String line, String expected) {
        assertEquals("exit status 3 after: " + expected, place(3, "started\n" + line));
    }

    @Test
    void anErrorThatTheProgramHasSurvivedIsNotItsCause() throws IOException {
        assertEquals(
                "exit status 1 after: FATAL: no quorum", place(1, recorded("python-key") + "FATAL: no quorum\nbye"));
        assertEquals("SIGSEGV", place(139, recorded("python-key") + "handled a request\n".repeat(20)));
    }

    @Test
    void aRoutineLineAfterTheErrorIsNotItsCause() throws IOException {
        String routine = "[sender] INFO Will not authenticate (unknown error)\n";

        assertEquals(place(1, recorded("python-key")), place(1, recorded("python-key") + routine));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            7:M 14 Dec 2027 22:13:25.348 # Guru Meditation: Unknown type 9 #object.c:402            | object.c:402
            F20271214 22:13:25.348120 77 replica.cc:88] Check failed: a == b (3 vs. 4) db.local:80  | replica.cc:88
            2027-12-14 22:13:25 0x7f  InnoDB: Assertion failure in file ./btr/btr0cur.cc line 310   | btr0cur.cc:310
            [ERROR] [MY-013183] [InnoDB] Assertion failure: fil0fil.cc:75:n > 0 thread 1403         | fil0fil.cc:75
            TRAP: failed Assert("lsn > 0"), File: "xlog.c", Line: 51, PID: 4711                     | xlog.c:51
            TRAP: FailedAssertion("lsn > 0", File: "xlog.c", Line: 52, PID: 4711)                   | xlog.c:52
            {"s":"F","msg":"Invariant failure","attr":{"expr":"ok","file":"db/op.cpp","line":9}}    | op.cpp:9
            db: src/log.c:4: main: Assertion `n == 1' failed.                                       | log.c:4
            logger.go:20: assertion failed at raft.go:61                                            | raft.go:61
            """)
    void aFailedAssertionCountsBehindALongDump(String line, String site) {
        assertEquals("SIGABRT, following: assertion at " + site, place(134, "", line, DUMP.repeat(500)));
    }

    @Test
    void anAssertionOfTwoLinesIsQuotedWhole() {
        Crash valkey = crash(134, "", VALKEY + DUMP.repeat(500));
        String innoDb = "InnoDB: Assertion failure in file a.cc line 3\nInnoDB: Failing assertion: page\n";

        assertEquals("SIGABRT, following: assertion at kvstore.c:958", valkey.place());
        assertTrue(valkey.why().cause().contains("kvstore.c:958 '!ht || hashtableSize(ht) == 0' is not true"));
        assertTrue(crash(134, innoDb + DUMP, "").why().cause().contains("line 3 InnoDB: Failing assertion: page"));
    }

    @Test
    void neitherASurvivedAssertionNorAFailedHealthCheckIsTheOrigin() {
        assertEquals("exit status 1", place(1, VALKEY + DUMP.repeat(500)));
        assertEquals("SIGABRT", place(134, "probe.go:12: health check failed: timeout\n" + DUMP.repeat(50)));
    }

    @Test
    void theErrorBeforeANoticeOfTheExitTellsCrashesApart() throws IOException {
        String exception = recorded("java-list");
        String expected = EXITED + ", following: " + place(1, exception);

        assertEquals(expected, place(1, exception + "INFO Audit is disabled.\n" + EXITING));
        assertEquals(expected, place(1, "", exception, EXITING));
        assertEquals(EXITED + ", following: ERROR a gap at #", place(1, exception + "ERROR a gap at 7\n" + EXITING));
        assertEquals(EXITED, place(1, exception + "INFO served\n".repeat(20) + EXITING));
        assertEquals("exit status 1 after: FATAL no quorum, exiting", place(1, exception + "FATAL no quorum, exiting"));
    }

    @Test
    void theSignatureOfAnEarlierReleaseStillMatchesButThatOfAnotherAssertionDoesNot() {
        Signature first = Signature.ofCrash("db", place(134, "", VALKEY + DUMP.repeat(9)));
        Signature second = Signature.parse(first.toString().replace("958", "95"));

        assertTrue(first.matches("crashed in db: SIGABRT"));
        assertTrue(first.isSameAfterEdits("crashed in db: SIGABRT"));
        assertFalse(first.matches(second.toString()));
        assertNotEquals(first.withoutMessage(), second.withoutMessage());
    }

    @Test
    void longLastWordsDoNotCutOffTheOrigin() {
        String lastWords = "SIGABRT after: " + "word ".repeat(50) + "end, saying: more";
        Signature signature = Signature.ofCrash("", lastWords + ", following: assertion at log.c:4");

        assertTrue(signature.withoutMessage().place().endsWith("log.c:4"));
        assertTrue(signature.matches(Signature.ofCrash("", lastWords).toString()));
    }

    @Test
    void aServersLogMayBeOnStdoutButAMessageIsNoLog() {
        assertEquals("exit status 1 after: Bad file format", place(1, "", "Bad file format"));
        assertEquals("exit status 1", place(1, "", "{\"src\":\"n1\",\"dest\":\"c1\",\"body\":{\"type\":\"error\"}}"));
    }
}
