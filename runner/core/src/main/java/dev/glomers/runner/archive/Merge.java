package dev.glomers.runner.archive;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.runner.archive.RunManifest.Shard;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the shards of a run or a hunt. The result is the same as that of an undivided one, except for start times and
 * durations. If a shard ran more than once, its newest complete run counts, and the others are passed over.
 */
public record Merge(List<Divided> shards, List<String> passedOver, List<String> problems) {

    /** A run with some of the cells, or a hunt with some of the seeds, and what it lacks to be complete. */
    record Divided(
            Path directory,
            RunManifest run,
            Shard shard,
            @Nullable HuntManifest hunt,
            String lack,
            List<String> parts) {
        private static Divided of(Path directory, HuntManifest hunt, Shard shard) {
            String lack = hunt.run().end() == null ? "that was cut off\n    expected one that has ended" : "";
            return new Divided(directory, hunt.run(), shard, hunt, lack, List.of(shard.label()));
        }

        private static Divided of(Run run, Shard shard) {
            long owed = run.count(Outcome.UNFINISHED);
            String lack = "without %s of its %s tests\n    expected all of them to be finished"
                    .formatted(owed, run.cells().size());
            List<String> cells = run.cells().stream().map(CellRecord::id).toList();
            return new Divided(run.directory(), run.manifest(), shard, null, owed == 0 ? "" : lack, cells);
        }

        private TestList tests() {
            return TestList.in(directory).orElseGet(() -> TestList.ofEarlierVersion(directory, run));
        }

        private List<String> labels() {
            return IntStream.rangeClosed(1, shard.count())
                    .mapToObj(index -> index + "/" + shard.count())
                    .toList();
        }

        private boolean isComplete() {
            return lack.isEmpty() && !Archive.isBeingWritten(directory);
        }
    }

    /** Checks these directories, which are runs only or hunts only, but does not merge them yet. */
    public static Merge of(List<Path> directories) {
        List<String> problems = new ArrayList<>();
        List<Divided> all = new ArrayList<>();
        String kind = directories.stream().anyMatch(HuntRecord::isHunt) ? "hunt" : "run";
        for (Path directory : new LinkedHashSet<>(directories)) {
            HuntManifest hunt = kind.equals("hunt") ? HuntRecord.manifest(directory) : null;
            Shard shard = (hunt == null ? Archive.manifest(directory) : hunt.run()).shard();
            if (shard == null) {
                problems.add("%s: found a %s that is not divided\n    expected one of glomers %s --shard: leave it out"
                        .formatted(directory, kind, kind));
            } else {
                all.add(hunt == null ? Divided.of(Archive.read(directory), shard) : Divided.of(directory, hunt, shard));
            }
        }
        all.sort(Comparator.comparing((Divided one) -> one.shard().index())
                .thenComparing(one -> one.run().start())
                .thenComparing(Divided::directory));
        for (Divided other : all.stream().skip(1).toList()) {
            refusal(all.get(0), other, changes(all.get(0), other), kind).ifPresent(problems::add);
        }
        return problems.isEmpty() ? chosen(all, kind) : new Merge(all, List.of(), problems);
    }

    private static Optional<String> refusal(Divided first, Divided other, RecordChanges changes, String kind) {
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        if (changes.hasGaps() || changes.lacksRawFiles()) {
            String fix = changes.hasGaps()
                    ? "expected complete records: remove the cause, or do the whole " + kind + " without --shard"
                    : "expected the shards with their directories named store: copy these too, or run all shards with"
                            + " the same secret in " + ShardKey.VARIABLE;
            return Optional.of("%s: found a shard that cannot be compared with the others\n    %s\n    %s"
                    .formatted(other.directory(), changes.text(), fix));
        }
        return Optional.of("%s: found a shard of another %s than in %s; they differ in\n    "
                        .formatted(other.directory(), kind, first.directory())
                + changes.text()
                + "\n    expected shards of one %s: leave this one out".formatted(kind));
    }

    private static RecordChanges changes(Divided first, Divided other) {
        RecordChanges changes = first.tests().changes(first.run(), other.tests(), other.run());
        Shard there = first.shard();
        Shard here = other.shard();
        if (there.count() != here.count()) {
            changes.add("shards: there %s, here %s".formatted(there.count(), here.count()));
        } else if (!there.whole().equals(here.whole())) {
            changes.add("which tests were divided");
        }
        if (first.hunt() != null && other.hunt() != null) {
            changes.compare(
                    "the hunt's method (--hunt)",
                    first.hunt().method(),
                    other.hunt().method());
            changes.compare(
                    "seeds",
                    Long.toString(first.hunt().seeds()),
                    Long.toString(other.hunt().seeds()));
        }
        return changes;
    }

    private static Merge chosen(List<Divided> all, String kind) {
        SortedMap<Integer, Divided> byIndex = new TreeMap<>();
        for (Divided one : all) {
            byIndex.merge(
                    one.shard().index(),
                    one,
                    (older, newer) -> newer.isComplete() || !older.isComplete() ? newer : older);
        }
        List<Divided> shards = List.copyOf(byIndex.values());
        List<String> passedOver = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (Divided one : all) {
            Divided taken = byIndex.getOrDefault(one.shard().index(), one);
            String shard = one.shard().label();
            if (!one.directory().equals(taken.directory())) {
                passedOver.add(
                        "%s: shard %s is there again, in %s".formatted(one.directory(), shard, taken.directory()));
            } else if (!one.isComplete()) {
                String problem = Archive.isBeingWritten(one.directory())
                        ? "still being written\n    expected one that has ended: wait for it"
                        : one.lack() + ": run it again with --resume";
                problems.add("%s: found shard %s %s".formatted(one.directory(), shard, problem));
            }
        }
        JoinedRecords records = new JoinedRecords();
        for (Divided shard : shards) {
            refusal(shards.get(0), shard, records.add(shard.directory(), shard.run(), shard.hunt() != null), kind)
                    .ifPresent(problems::add);
        }
        if (problems.isEmpty() && !shards.isEmpty()) {
            problems.addAll(gaps(shards, kind));
        }
        return new Merge(shards, passedOver, problems);
    }

    /**
     * The shards whose tests have all begun, and of which some are unfinished, if these are the only problems. The command
     * line is not at fault then.
     */
    public List<Run> unfinishedShards() {
        List<Run> unfinished = shards.stream()
                .filter(shard -> shard.hunt() == null && !shard.lack().isEmpty())
                .map(shard -> Archive.read(shard.directory()))
                .filter(run -> run.cells().stream()
                        .noneMatch(
                                cell -> cell.status() == CellStatus.NOT_RUN || cell.status() == CellStatus.UNREADABLE))
                .toList();
        return unfinished.size() == problems.size() ? unfinished : List.of();
    }

    /** Parts that are missing, or in two shards. */
    private static List<String> gaps(List<Divided> shards, String kind) {
        List<String> problems = new ArrayList<>();
        Map<String, Divided> owners = new LinkedHashMap<>();
        for (Divided shard : shards) {
            for (String part : shard.parts()) {
                Divided other = owners.put(part, shard);
                if (other != null) {
                    problems.add(
                            "%s: found test %s, which %s has too\n    expected shards of one division: run both again"
                                    .formatted(shard.directory(), part, other.directory()));
                }
            }
        }
        Divided first = shards.get(0);
        List<String> allParts = first.hunt() == null ? first.shard().whole() : first.labels();
        List<String> missing =
                allParts.stream().filter(part -> !owners.containsKey(part)).toList();
        if (!missing.isEmpty()) {
            List<String> absent = new ArrayList<>(first.labels());
            shards.forEach(shard -> absent.remove(shard.shard().label()));
            String parts = kind.equals("hunt") ? "parts of the seeds" : "tests";
            String gap = "found no %s of shard %s, so %s of %s %s are missing, such as %s"
                    .formatted(kind, String.join(", ", absent), missing.size(), allParts.size(), parts, missing.get(0));
            String them = absent.size() == 1 ? "it, or name its directory too" : "them, or name their directories too";
            problems.add(gap + "\n    expected all shards: run " + them);
        }
        return problems;
    }

    /**
     * Writes the merged run or hunt into an archive, with copies of all files, but without reports. Returns its
     * directory.
     */
    public Path into(Archive archive) {
        if (!problems.isEmpty() || shards.isEmpty()) {
            throw new IllegalStateException("these can't be merged: " + problems);
        }
        RunManifest manifest = manifest(shards.stream().map(Divided::run).toList());
        if (shards.get(0).hunt() != null) {
            return new MergedHunt(shards.stream()
                            .map(shard -> HuntRecord.read(shard.directory()))
                            .toList())
                    .into(archive, manifest);
        }
        shards.forEach(shard -> PackedCells.checkUnpacked(shard.directory()));
        RunWriter writer = archive.startRun(manifest);
        Path first = shards.get(0).directory();
        TestList.in(first).ifPresent(whole -> whole.writeIn(writer.directory(), manifest));
        Archive.resolvedTests(first).ifPresent(writer::writeResolvedTests);
        Archive.rawExperiment(first).ifPresent(writer::writeRawExperiment);
        Instant end = manifest.start();
        for (Divided shard : shards) {
            Run part = Archive.read(shard.directory());
            ProgramFates.of(part).addTo(writer);
            for (CellRecord cell : part.cells()) {
                Path source = Archive.cellFolder(shard.directory(), cell.id());
                Path target = writer.cellDirectory(cell.id());
                CellDirectory.copy(source, target);
                // The private part of a record is not in the directory of its test.
                TestRecord.in(source).ifPresent(record -> record.writeIn(target, shard.run()));
                writer.writeCell(cell);
                Instant ended = Objects.requireNonNullElse(
                        shard.run().end(), cell.start().plus(cell.duration()));
                end = ended.isAfter(end) ? ended : end;
            }
        }
        writer.finish(end);
        return writer.directory();
    }

    static RunManifest manifest(List<RunManifest> shards) {
        RunManifest first = shards.get(0);
        Map<String, RunManifest.PlannedCell> planned = new LinkedHashMap<>();
        shards.forEach(shard -> shard.plan().forEach(cell -> planned.put(cell.id(), cell)));
        Instant start = shards.stream()
                .map(RunManifest::start)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        boolean haveOneClock = shards.stream().allMatch(shard -> shard.clock() == first.clock());
        return copy(
                first,
                set(RunManifest::runId).to(RunManifest.RunId.at(start)),
                set(RunManifest::engineReason).to("merged from %s shards".formatted(shards.size())),
                set(RunManifest::provenance).to(provenance(shards)),
                set(RunManifest::argv).to(undivided(first.argv())),
                set(RunManifest::plan)
                        .to(shardOf(first).whole().stream().map(planned::get).toList()),
                set(RunManifest::shard).toNullable(null),
                set(RunManifest::start).to(start),
                set(RunManifest::end).toNullable(null),
                set(RunManifest::resumptions).to(List.of()),
                set(RunManifest::clock).toNullable(haveOneClock ? first.clock() : null));
    }

    private static Shard shardOf(RunManifest run) {
        return Objects.requireNonNull(run.shard(), run::runId);
    }

    /** The command line without the options of a shard. Reports build commands from it that repeat a cell. */
    private static List<String> undivided(List<String> argv) {
        List<String> whole = new ArrayList<>();
        for (int i = 0; i < argv.size(); i++) {
            String word = argv.get(i);
            if (word.equals("--shard")) {
                i++;
            } else if (!word.startsWith("--shard=") && !word.equals("--judge-at-merge")) {
                whole.add(word);
            }
        }
        return whole;
    }

    /** The facts of all shards, with all values where they differ. */
    private static SortedMap<String, String> provenance(List<RunManifest> shards) {
        SortedMap<String, Set<String>> values = new TreeMap<>();
        for (RunManifest shard : shards) {
            SortedMap<String, String> facts = new TreeMap<>(shard.provenance());
            facts.put("shards", shardOf(shard).label() + " " + shard.runId());
            facts.forEach((fact, value) ->
                    values.computeIfAbsent(fact, name -> new LinkedHashSet<>()).add(value));
        }
        SortedMap<String, String> joined = new TreeMap<>();
        values.forEach((fact, all) -> joined.put(fact, String.join("; ", all)));
        return joined;
    }
}
