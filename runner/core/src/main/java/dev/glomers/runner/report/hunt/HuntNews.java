package dev.glomers.runner.report.hunt;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.report.format.ProvenanceLines;
import dev.glomers.runner.support.statistics.Interval;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Changes since the previous hunt: finds, and cells that clearly pass more or less often (95 % intervals). */
public record HuntNews(String since, List<String> changes) {
    /** Null if no earlier hunt ended. */
    static @Nullable HuntNews of(HuntRecord hunt, Archive archive) {
        return archive.huntsOf(hunt.manifest().run().experiment()).stream()
                .flatMap(directory -> earlier(directory, hunt).stream())
                .findFirst()
                .map(before -> between(before, hunt))
                .orElse(null);
    }

    private static Optional<HuntRecord> earlier(Path directory, HuntRecord hunt) {
        // The page of all hunts reports the ones that can't be read. Here, an older one takes their place.
        return IfReadable.get(() -> HuntRecord.manifest(directory).run())
                .filter(run -> run.start().isBefore(hunt.manifest().run().start()))
                .filter(run -> run.end() != null && run.shard() == null)
                .flatMap(run -> IfReadable.get(() -> HuntRecord.read(directory)));
    }

    private static HuntNews between(HuntRecord before, HuntRecord now) {
        List<String> changes = new ArrayList<>();
        add(changes, "new: ", now.finds(), find -> before.finds().stream().noneMatch(find::isSameAs));
        add(changes, "again: ", now.finds(), find -> before.finds().stream().anyMatch(find::isSameAs));
        List<String> tested = now.cells().stream()
                .filter(tally -> !tally.rate().isEmpty())
                .map(tally -> tally.cell().id())
                .toList();
        add(
                changes,
                "not found this time: ",
                before.finds(),
                find -> tested.contains(find.cell()) && now.finds().stream().noneMatch(find::isSameAs));
        for (HuntRecord.Tally cell : now.cells()) {
            for (HuntRecord.Tally old : before.cells()) {
                Interval rise = old.rate().riseTo(cell.rate());
                if (old.cell().id().equals(cell.cell().id()) && (rise.isAboveZero() || rise.isBelowZero())) {
                    changes.add("%s passes %s often: %s, before %s"
                            .formatted(old.cell().id(), rise.isAboveZero() ? "more" : "less", cell.rate(), old.rate()));
                }
            }
        }
        String version = ProvenanceLines.inWords(before.manifest().run().provenance());
        return new HuntNews(
                before.manifest().run().runId() + (version.isEmpty() ? "" : " of " + version),
                changes.isEmpty() ? List.of("nothing has changed") : changes);
    }

    private static void add(List<String> changes, String what, List<HuntFailure> finds, Predicate<HuntFailure> which) {
        finds.stream().filter(which).forEach(find -> changes.add(what + find.cell() + ": " + find.signature()));
    }
}
