package dev.glomers.runner.archive;

import dev.glomers.bench.input.PlanFacts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The records of the tests of several shards. Two shards have no test in common, so what is compared is what different tests share:
 * the files of a build, the variables of a command, and the flags. Shards run on different machines, so the {@link
 * TestRecord.Machine} does not count.
 */
final class JoinedRecords {
    private final Map<TestRecord.Build, SortedMap<String, String>> files = new LinkedHashMap<>();
    private final Map<List<Object>, SortedMap<String, String>> variables = new LinkedHashMap<>();
    private Optional<TestRecord.Checks> flags = Optional.empty();
    private Optional<String> raceBudget = Optional.empty();

    /** The builds that shards have made only for this comparison. Their records also have files that no test reads. */
    private final List<TestRecord> builds = new ArrayList<>();

    /** Adds the tests of a shard. Returns their gaps, and what differs from the earlier shards. */
    RecordChanges add(Path directory, RunManifest shard, boolean isHunt) {
        RecordChanges changes = new RecordChanges();
        // An earlier version wrote no records, and a hunt has none for a configuration that it has not reached.
        boolean needsRecords = !isHunt && TestList.in(directory).isPresent();
        List<TestRecord> tests = new ArrayList<>();
        for (String id : shard.plannedIds()) {
            Path folder = Archive.cellFolder(directory, id);
            Optional<TestRecord> test = TestRecord.in(folder);
            test.ifPresent(tests::add);
            if (test.isEmpty() && needsRecords && Archive.isCell(folder)) {
                changes.add("the test " + id + " has no readable " + TestRecord.FILE);
            }
        }
        tests.forEach(test -> compare(test, changes));
        tests.forEach(this::join);
        Objects.requireNonNull(shard.shard()).whole().stream()
                .flatMap(id -> TestRecord.in(TestList.buildFolder(directory, id)).stream())
                .forEach(builds::add);
        compareBuilds(changes);
        return changes;
    }

    private void compare(TestRecord test, RecordChanges changes) {
        changes.compareFiles(filesOf(test), test.files());
        Optional.ofNullable(variables.get(commandOf(test)))
                .ifPresent(earlier -> changes.compareAll(RecordChanges.VARIABLE, earlier, test.variables()));
        TestRecord.Checks checks = test.checks();
        flags.ifPresent(earlier -> {
            changes.compare("--twice", earlier.runsTwice(), checks.runsTwice());
            changes.compare("--fail-disturbed", earlier.failsDisturbed(), checks.failsDisturbed());
        });
        if (!checks.raceBudget().isEmpty()) {
            raceBudget.ifPresent(earlier -> changes.compare("--race-budget", earlier, checks.raceBudget()));
        }
        changes.addGaps(test.gaps());
    }

    private void join(TestRecord test) {
        test.files().forEach(filesOf(test)::putIfAbsent);
        variables.putIfAbsent(commandOf(test), test.variables());
        flags = Optional.of(test.checks());
        if (!test.checks().raceBudget().isEmpty()) {
            raceBudget = Optional.of(test.checks().raceBudget());
        }
    }

    /** A build that differs is named once, for the first shard with which it can be compared. */
    private void compareBuilds(RecordChanges changes) {
        for (TestRecord build : List.copyOf(builds)) {
            RecordChanges found = new RecordChanges();
            found.compareFiles(filesOf(build), build.files());
            if (!found.isEmpty()) {
                changes.addAll(found);
                builds.remove(build);
            }
        }
    }

    private SortedMap<String, String> filesOf(TestRecord test) {
        return files.computeIfAbsent(test.build(), first -> new TreeMap<>());
    }

    private static List<Object> commandOf(TestRecord test) {
        return List.of(test.plan().getOrDefault(PlanFacts.COMMAND, ""), test.build());
    }
}
