package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.os.ProcessCpu;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.archive.HuntRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hunts tell the failures of real processes apart, and count their CPU time. */
final class SignaturesIT {
    /** An echo node, with commands that run for each request, with its number in $echo. */
    private static final String NODE = """
            #!/bin/sh
            echo start >> "$(dirname "$0")/starts"
            while read -r line; do
              id=${line#*\\"msg_id\\":} client=${line#*\\"src\\":\\"} echo=${line#*Please echo } type=init
              echo=${echo%%%%\\"*}
              case $line in *Please*) type=echo; %s;; *) echo=;; esac
              printf '{"src":"n0","dest":"%%s","body":{"type":"%%s_ok","in_reply_to":%%s,"echo":"Please echo %%s"}}\\n' \\
                "${client%%%%\\"*}" $type "${id%%%%[,\\}]*}" "$echo"
            done
            """;

    private static final String TWO_CRASHES =
            "[ $echo -lt 64 ] && echo \"no room for $echo\" >&2 || echo \"bad key k$echo\" >&2; exit 3";
    private static final String NO_ROOM = "crashed: exit status 3 after: no room for #";
    private static final String BAD_KEY = "crashed: exit status 3 after: bad key #";

    @TempDir
    private Path folder = Path.of("");

    private int hunts;
    private Printed printed = Printed.by("--version");

    @BeforeEach
    void needsVirtualTime() {
        needs(Need.NAMESPACES, Need.PYTHON);
    }

    private void node(String onRequest) throws IOException {
        Path script = Files.writeString(folder.resolve("node"), NODE.formatted(onRequest));
        assertTrue(script.toFile().setExecutable(true));
    }

    private void known(String entry) throws IOException {
        Files.writeString(folder.resolve("known-failures.yaml"), "- {" + entry + ", why: harmless, since: today}\n");
    }

    private HuntRecord hunt(String... flags) throws IOException {
        return huntIn("""
                question: Does it echo?
                workload: echo
                node: ./node
                options: {node-count: 1, time-limit: 1, rate: 5}
                """, flags);
    }

    private HuntRecord huntIn(String experiment, String... flags) throws IOException {
        Path file = Files.writeString(folder.resolve("x.yaml"), experiment);
        Path results = folder.resolve("results" + ++hunts);
        List<String> line = new ArrayList<>(List.of("hunt", file.toString(), "--results", results.toString()));
        line.addAll(List.of("--hunt", "seeds", "--jobs", "1", "--no-shrink"));
        line.addAll(List.of(flags));
        printed = Printed.by(line);
        return HuntRecord.read(Archive.open(results).hunts().get(0));
    }

    private static List<String> news(HuntRecord hunt) {
        return hunt.news().stream()
                .flatMap(find -> find.signatures().stream())
                .sorted()
                .toList();
    }

    @Test
    void eachCrashIsFoundAndReplayedOnce() throws IOException {
        node(TWO_CRASHES);

        HuntRecord hunt = hunt("--seeds", "12");

        assertEquals(List.of(BAD_KEY, NO_ROOM), news(hunt), printed::toString);
        assertEquals(12, hunt.testCount());
        assertEquals(12 + 2, Files.readAllLines(folder.resolve("starts")).size());
    }

    @Test
    void acceptingOneCrashHidesNoOtherButAKindAcceptsAll() throws IOException {
        node(TWO_CRASHES);

        known("signature: \"" + NO_ROOM + "\"");
        HuntRecord hunt = hunt("--until", "crashed");
        assertEquals(List.of(BAD_KEY), news(hunt), printed::toString);
        assertEquals(HuntStop.ENOUGH_FOUND, hunt.manifest().stop());

        known("kind: crashed");
        assertEquals(List.of(), news(hunt("--seeds", "6")));
        assertEquals(4, printed.exitCode(), "no test has passed");
        assertTrue(printed.out().contains("known-failures.yaml:1: "), printed::toString);
    }

    @Test
    void keepTakesTheNewCrashOfAHuntThatAlsoHasAKnownOne() throws IOException {
        node(TWO_CRASHES);
        known("signature: \"" + NO_ROOM + "\"");
        HuntRecord hunt = hunt("--seeds", "6");
        assertEquals(2, hunt.finds().size(), printed::toString);
        Path kept = folder.resolve("kept");

        Printed keep =
                Printed.by("keep", hunt.directory().toString(), "--directory", kept.toString(), "--variations", "0");

        assertEquals(0, keep.exitCode(), keep::toString);
        String file = Files.readString(kept.resolve("crash.txt"));
        assertTrue(file.contains(BAD_KEY), file);
        assertFalse(file.contains("STDOUT"), file);
    }

    @Test
    void aWrongResponseBeforeAKnownCrashIsNew() throws IOException {
        node("[ -n \"$answered\" ] && exit 3; answered=yes echo=wrong");
        known("kind: crashed");

        HuntFailure find = hunt("--seeds", "1").news().get(0);

        assertEquals(List.of("wrong-echo"), find.signatures());
        assertEquals("wrong-echo", find.failure());
    }

    @Test
    void manyKnownCrashesDoNotCrowdOutAWrongResponse() throws IOException {
        // Each node has last words of its own.
        node(
                "[ -n \"$answered\" ] && echo \"bad $(echo \"$me\" | tr 0-9 g-p)\" >&2 && exit 3; answered=yes echo=wrong");
        Path script = folder.resolve("node");
        Files.writeString(
                script,
                Files.readString(script)
                        .replace("  case", "  me=${line#*\\\"dest\\\":\\\"}; me=${me%%\\\"*}\n  case")
                        .replace("\"n0\"", "\"'$me'\""));
        known("kind: crashed");

        HuntRecord hunt = huntIn("""
                question: Does it echo?
                workload: echo
                node: ./node
                options: {node-count: 9, time-limit: 1, rate: 100}
                """, "--seeds", "1");

        assertEquals(List.of("wrong-echo"), news(hunt), printed::toString);
    }

    @Test
    void serverErrorsOfOneRequestAreToldApartByTheirCauses() throws IOException {
        Path app = Path.of("../bench/src/test/resources/nodes/web_jobs.py").toAbsolutePath();

        HuntRecord hunt = huntIn("""
                question: Are jobs accepted?
                services: {app: {command: [/usr/bin/python3, "%s", deadlocks, overflows]}}
                workload:
                  requests:
                    submit: {value: $unique, http: POST /jobs, send: $value}
                    done: {read-only: true, at-end: only, http: GET /jobs, reply: [int]}
                  check: {once: {request: submit, effects: done}}
                  server-errors: fail
                options: {time-limit: 2, rate: 20}
                """.formatted(app), "--seeds", "2");

        assertEquals(
                List.of(
                        "server-error in submit: 500 deadlock detected in transaction #",
                        "server-error in submit: 500 integer out of range"),
                news(hunt));
    }

    @Test
    void aFaultInCHasTheLineOfTheProgram() throws IOException, InterruptedException {
        Path source = Files.writeString(folder.resolve("crash.c"), """
                #include <string.h>
                char *volatile nowhere;
                int main(int argc, char **argv) {
                    if (argc > 1) *nowhere = 1;
                    return (int) strlen(nowhere);
                }
                """);
        String program = folder.resolve("crash").toString();
        assertEquals(
                0,
                new ProcessBuilder("cc", "-g", "-o", program, source.toString())
                        .start()
                        .waitFor());
        node("[ $echo -lt 64 ] && exec \"${0%/*}/crash\" write; exec \"${0%/*}/crash\"");

        assertEquals(
                List.of("crashed: SIGSEGV at crash.c:4", "crashed: SIGSEGV at crash.c:5"), news(hunt("--seeds", "6")));
    }

    @Test
    void theCpuTimeOfAKilledNodeAndItsOrphansIsCollected() throws IOException {
        // The orphan hashes 300 MB, which takes any processor a good part of a second, and then waits to be killed.
        node("[ -n \"$spun\" ] || ( (head -c 300M /dev/zero | md5sum >&2; exec sleep 99) & ); spun=yes");
        Duration before = ofChildren();

        assertEquals(1, hunt("--seeds", "1").testCount());

        assertTrue(ofChildren().minus(before).toMillis() >= 300, printed::toString);
    }

    private static Duration ofChildren() {
        return ProcessCpu.ofFinishedWork()
                .minus(ProcessHandle.current().info().totalCpuDuration().orElseThrow());
    }

    @Test
    void aHuntEndsWhenItsCpuTimeIsSpent() throws IOException {
        node("[ -n \"$i\" ] || for i in $(seq 100000); do :; done");
        Duration budget = ProcessCpu.total().plusSeconds(2);

        HuntRecord hunt = hunt("--budget", budget.toSeconds() + "s-cpu");

        assertEquals(HuntStop.OUT_OF_TIME, hunt.manifest().stop(), printed::toString);
        assertFalse(printed.out().contains("✗"), printed::toString);
    }
}
