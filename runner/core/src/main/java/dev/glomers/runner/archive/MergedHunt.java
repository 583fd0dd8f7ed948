package dev.glomers.runner.archive;

import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.archive.HuntManifest.KnownFailure;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** All tests of a hunt's shards, and each find once. */
record MergedHunt(List<HuntRecord> shards) {
    Path into(Archive archive, RunManifest manifest) {
        HuntManifest first = shards.get(0).manifest();
        HuntWriter writer = HuntWriter.start(
                archive,
                HuntManifest.begun(manifest, first.method(), first.seeds(), first.budgetMs())
                        .withCpuBudget(first.isCpuBudget())
                        .withScope(first.scope()));
        try {
            writer.writeChecklist(shards.stream()
                    .flatMap(shard -> shard.manifest().checklist().stream())
                    .toList());
            shards.forEach(shard -> shard.readTests(writer::add));
            shards.forEach(shard -> HuntRecord.cutOffTests(shard.directory(), writer::addCutOff));
            shards.forEach(shard -> BehaviourFile.read(shard.directory(), writer::add));
            shards.forEach(shard -> shard.manifest().warnings().forEach(writer::addWarnings));
            shards.forEach(shard -> InjectionFile.read(shard, writer::add));
            writer.writeSpent(new HuntManifest.TimeSpent(
                    last(hunt -> hunt.spent().wallMs()),
                    last(hunt -> hunt.spent().cpuMs())));
            copyFinds(writer);
            ControlRecord.merge(shards, writer.directory());
            Instant end = last(hunt -> Objects.requireNonNull(hunt.run().end()));
            // If a shard did not try all of its seeds, its reason counts.
            HuntStop stop = last(hunt -> Objects.requireNonNullElse(hunt.stop(), HuntStop.INTERRUPTED));
            writer.writeEnd(end, HuntRecord.read(writer.directory()).outcome(stop), known());
        } finally {
            writer.release();
        }
        return writer.directory();
    }

    /** Copies each find once. If several shards found the same failure, a shortened find wins, then the lowest seed. */
    private void copyFinds(HuntWriter writer) {
        Map<HuntFailure, Path> directories = new LinkedHashMap<>();
        shards.forEach(shard -> shard.finds().forEach(find -> directories.put(find, shard.findsFolder())));
        List<HuntFailure> best = new ArrayList<>(directories.keySet());
        // A failure that one shard knew must not take the place of another shard's new one.
        best.sort(Comparator.comparing((HuntFailure find) -> find.known() != null)
                .thenComparing(find -> find.small() == null)
                .thenComparingLong(HuntFailure::seed));
        Set<List<String>> copied = new HashSet<>();
        for (HuntFailure find : best) {
            if (copied.addAll(find.signatures().stream()
                    .map(each -> List.of(find.cell(), each))
                    .toList())) {
                copy(find, Objects.requireNonNull(directories.get(find)), writer);
            }
        }
    }

    private static void copy(HuntFailure find, Path finds, HuntWriter writer) {
        List<String> endings = new ArrayList<>(List.of(""));
        for (String type : List.of(".txt", ".svg", ".html")) {
            endings.add(type);
            find.others().forEach(other -> endings.add(find.endingOfOther(other) + type));
        }
        for (String ending : endings) {
            Path file = finds.resolve(find.name() + ending);
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                CellDirectory.copy(file, writer.finds().resolve(find.name() + ending));
            }
        }
        writer.write(find);
    }

    private <T extends Comparable<? super T>> T last(Function<HuntManifest, T> fact) {
        return shards.stream()
                .map(HuntRecord::manifest)
                .map(fact)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** A failure that any shard found counts as found. */
    private List<KnownFailure> known() {
        Map<String, KnownFailure> known = new LinkedHashMap<>();
        shards.forEach(shard -> shard.manifest()
                .known()
                .forEach(failure -> known.merge(
                        failure.failure(),
                        failure,
                        (one, other) -> one.standing() == KnownFailure.Standing.FAILS ? one : other)));
        return List.copyOf(known.values());
    }
}
