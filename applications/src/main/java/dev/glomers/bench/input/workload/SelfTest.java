package dev.glomers.bench.input.workload;

import dev.glomers.bench.check.standin.Defect;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tests the test: runs a workload against broken stand-ins, and warns if its checks pass them. It says nothing unless a
 * correct stand-in passes too, since only that shows that the stand-in understands the workload's requests.
 *
 * @param checks the checks that are about the same data
 * @param data that data, with the requests of all these checks
 * @param options only those for checkers matter
 */
record SelfTest(Definition definition, List<Check> checks, CheckedData data, WorkloadOptions options) {
    /** A defect counts as undetectable if it passes with this many seeds. */
    private static final int TRIALS = 3;

    /** One warning for each piece of data whose loss or staleness the workload cannot detect. */
    static List<Sentences> warnings(Definition definition, WorkloadOptions options) {
        List<Check> all = definition.checks().checks();
        if (all.stream().anyMatch(Check::isOfUser)) {
            return List.of(); // A class of the user's may detect anything.
        }
        List<Sentences> warnings = new ArrayList<>();
        for (List<Check> related : groupByData(all)) {
            new SelfTest(definition, related, sharedData(related), options)
                    .warning()
                    .ifPresent(warnings::add);
        }
        return warnings;
    }

    /** Checks are about the same data if they have a request in common. */
    private static List<List<Check>> groupByData(List<Check> checks) {
        List<List<Check>> groups = new ArrayList<>();
        for (Check check : checks) {
            if (check.data().isPresent()) {
                List<Check> group = new ArrayList<>();
                for (List<Check> earlier : List.copyOf(groups)) {
                    if (earlier.stream().anyMatch(other -> !Collections.disjoint(other.seen(), check.seen()))) {
                        group.addAll(earlier);
                        groups.remove(earlier);
                    }
                }
                group.add(check);
                groups.add(group);
            }
        }
        return groups;
    }

    private static CheckedData sharedData(List<Check> checks) {
        Map<String, String> roles = new LinkedHashMap<>();
        checks.forEach(check -> check.data().orElseThrow().roles().forEach(roles::putIfAbsent));
        CheckedData first = checks.get(0).data().orElseThrow();
        return new CheckedData(first.type(), roles);
    }

    private Optional<Sentences> warning() {
        boolean serviceChoosesValues =
                writes().stream().anyMatch(write -> write.result().isPresent());
        if (serviceChoosesValues) {
            return Optional.empty();
        }
        List<Request> reads = reads();
        if (data.type().isReadByValue()
                && !reads.isEmpty()
                && reads.stream().noneMatch(Request::resultDependsOnResponse)) {
            String read = reads.get(0).name();
            return Optional.of(new Sentences(
                    "This workload cannot detect lost or stale data: no check sees what " + read + " returns",
                    "say with reply: or result: which part of the response to " + read + " is the value"));
        }
        List<Defect> missed =
                Arrays.stream(Defect.values()).filter(this::passes).toList();
        if (missed.isEmpty() || run(0, Optional.empty()) != Validity.VALID) {
            return Optional.empty();
        }
        String what = missed.stream().map(SelfTest::symptom).collect(Collectors.joining(" or "));
        String cause = "This workload cannot detect " + what + " data: a stand-in that " + behaviour(missed.get(0))
                + " passes " + checks.stream().map(Check::name).collect(Collectors.joining(" and "));
        return Optional.of(new Sentences(cause, fix(missed)));
    }

    private boolean passes(Defect defect) {
        for (int trial = 0; trial < TRIALS; trial++) {
            if (run(trial, Optional.of(defect)) != Validity.VALID) {
                return false;
            }
        }
        return true;
    }

    private Validity run(int trial, Optional<Defect> defect) {
        StandInRun run = StandInRun.of(definition, data, options, trial);
        return run.judge(defect.map(data.type()::broken).orElseGet(data.type()::correct), checks);
    }

    private static String symptom(Defect defect) {
        return switch (defect) {
            case FORGETS -> "lost";
            case STALE -> "stale";
        };
    }

    private static String behaviour(Defect defect) {
        return switch (defect) {
            case FORGETS -> "forgets every write";
            case STALE -> "keeps returning an old value";
        };
    }

    /** Names the first thing that the workload lacks. */
    private String fix(List<Defect> missed) {
        List<Request> reads = reads();
        if (reads.isEmpty()) {
            return "add a request that reads the data, with the name "
                    + data.type().reads().get(0);
        }
        if (!writes().isEmpty() && writtenValues() == 1) {
            return "let " + writes().get(0).name() + " send different values, such as value: $unique";
        }
        Request read = reads.get(0);
        SelfTest withFinalRead = new SelfTest(definition.withFinalRequest(read.name()), checks, data, options);
        if (read.atEnd() == Request.AtEnd.NO && missed.stream().noneMatch(withFinalRead::passes)) {
            return "write at-end: also below " + read.name();
        }
        return "add a check that compares reads with acknowledged writes, such as "
                + data.type().thoroughCheck();
    }

    /** The number of different values among some that the writes draw. */
    private long writtenValues() {
        List<Object> values = new ArrayList<>();
        for (Request write : writes()) {
            for (int draw = 0; draw < 20; draw++) {
                values.add(write.value().draw(StandInRun.seed(draw), draw, draw, draw));
            }
        }
        return values.stream().distinct().count();
    }

    private List<Request> reads() {
        return definition.requests().values().stream()
                .filter(request -> data.isReadBy(request.name()))
                .toList();
    }

    private List<Request> writes() {
        return definition.requests().values().stream()
                .filter(request -> data.isWrittenBy(request.name()))
                .toList();
    }
}
