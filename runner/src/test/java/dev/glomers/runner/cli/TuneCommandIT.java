package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("short")
final class TuneCommandIT {
    @TempDir
    private Path folder = Path.of("");

    private Printed tune(String experiment, String results, String... flags) throws IOException {
        Path file = Files.writeString(folder.resolve("x.yaml"), experiment);
        List<String> line = new ArrayList<>(List.of(
                "tune", file.toString(), "--results", folder.resolve(results).toString()));
        line.addAll(List.of(flags));
        return Printed.by(line);
    }

    private static final String BROADCAST = """
        question: q
        workload: broadcast
        node: {program: broadcast, args: {strategy: epoch}}
        options: {node-count: 3, time-limit: 3, rate: 20, latency: 10}
        expectations: {stable-latency.max: "< 300 ms"}
        tune: {max-latency: {from: 50 ms, to: 2 s}}
        """;

    @Test
    @Tag("long")
    void theBestParametersAreTheSameOnOneCoreAndOnTwo() throws IOException {
        Printed one = tune(BROADCAST, "one", "--trials", "12", "--seeds", "2", "--check", "2", "--jobs", "1");
        assertEquals(0, one.exitCode(), one.toString());
        Matcher node = Pattern.compile(
                        "(?m)^ {4}node: \\{program: broadcast, args: \\{strategy: epoch, max-latency: (\\d+)ms}}$")
                .matcher(one.out());
        assertTrue(node.find(), one.out());
        int found = Integer.parseInt(node.group(1));
        assertTrue(found > 200 && found < 500, one.out());

        Printed two = tune(BROADCAST, "two", "--trials", "12", "--seeds", "2", "--check", "2", "--jobs", "2");
        Pattern paths = Pattern.compile("(?m)^(Report|All runs): .*$");
        assertEquals(
                paths.matcher(one.out()).replaceAll(""),
                paths.matcher(two.out()).replaceAll(""));

        String results = folder.resolve("one").toString();
        assertTrue(Printed.by("list", "--results", results).out().contains("x-tune/"));
        assertTrue(
                Printed.by("show", "x-tune", "--results", results).out().contains("Which max-latency needs the least"));
        String report =
                Files.readString(Archive.open(Path.of(results)).runs().get(0).resolve("report.md"));
        assertTrue(
                report.contains("ms costs least: msgs-per-op is ")
                        && report.contains("(report-1-stable-latency.max.svg)"),
                report);
        assertFalse(report.contains("the limit stable-latency.max"), report);
    }

    @Test
    void eachTableOfAMatrixNamesItsConfigurationAndHasTheReportedMetric() throws IOException {
        String matrix = BROADCAST.replace("node-count: 3, ", "")
                + "matrix: {node-count: [2, 3]}\nreport: {metrics: [stable-latency.p95]}\n";
        String out = tune(matrix, "results", "--trials", "2", "--seeds", "1", "--check", "1")
                .out();

        for (String part : List.of("op with node-count=2?", "op with node-count=3?", "stable-latency.p95")) {
            assertTrue(out.contains(part), out);
        }
    }

    @Test
    void whereNothingKeepsTheLimitsItSaysSo() throws IOException {
        String impossible = BROADCAST.replace("stable-latency.max: \"< 300 ms\"", "ops: \"< 1\"");
        Printed printed = tune(impossible, "results", "--trials", "8", "--seeds", "1", "--check", "1");
        assertEquals(1, printed.exitCode(), printed.toString());
        assertTrue(printed.out().contains("No candidate met all expectations"), printed.out());

        Printed again = tune(impossible, "results", "--trials", "8", "--seeds", "1", "--check", "1");
        assertEquals(1, again.exitCode(), again.toString());
        assertTrue(again.out().contains("Ran no test."), again.out());
    }

    @Test
    @Tag("long")
    void aNodeInPythonGetsArgumentsAndVariables() throws IOException {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
        // Its argument and its variable say how many messages it sends.
        Path node = Files.writeString(folder.resolve("node.py"), """
            #!/usr/bin/env python3
            import json, os, sys
            count = int(os.environ.get("MORE", 9)) + int(sys.argv[sys.argv.index("--extra") + 1] if "--extra" in sys.argv else 9)
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                def send(dest, **fields):
                    print(json.dumps({"src": message["dest"], "dest": dest, "body": fields}), flush=True)
                if body["type"] == "echo":
                    for i in range(count):
                        send("n1" if message["dest"] == "n0" else "n0", type="noise")
                if body["type"] != "noise":
                    send(message["src"], **{**body, "type": body["type"] + "_ok", "in_reply_to": body["msg_id"]})
            """);
        assertTrue(node.toFile().setExecutable(true));
        Printed printed = tune("""
            question: q
            workload: echo
            node: ./node.py
            options: {node-count: 2, time-limit: 2, rate: 5}
            tune: {env.MORE: ["4", "2"], args.extra: {from: 1, to: 3}}
            """, "results", "--seeds", "1", "--check", "1");
        assertEquals(0, printed.exitCode(), printed.toString());
        assertTrue(printed.out().contains("--extra, 1], cwd: "), printed.out());
        assertTrue(printed.out().contains("env: {MORE: 2}}}"), printed.out());
        Printed single = tune("""
            question: q
            workload: echo
            node: ./node.py
            options: {node-count: 2, time-limit: 2, rate: 5}
            tune: {env.MORE: ["4", "2"]}
            """, "single", "--seeds", "1", "--check", "1");
        assertTrue(single.out().contains("\nenv.MORE 2 costs least"), single.out());
    }

    @Test
    void wrongFlagsAreRefusedBeforeAnythingRuns() throws IOException {
        assertTrue(tune(BROADCAST, "results", "--minimize", "ok-fraction")
                .err()
                .startsWith(
                        "--minimize: found \"ok-fraction\"; expected a metric of which less is better: fail-count,"));
        assertTrue(tune(BROADCAST.replaceFirst("tune: .*", ""), "results")
                .err()
                .contains("x.yaml: tune: found no configuration with parameters to tune"));
    }
}
