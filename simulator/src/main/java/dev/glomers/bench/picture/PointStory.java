package dev.glomers.bench.picture;

import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says at which points the faults of a test have struck, as their completions name them under {@code :at}. */
final class PointStory {
    private static final Keyword AT = Keyword.of("at");

    /** More faults than these, as in a test that has not been shrunk, say nothing about its failure. */
    private static final int MAX_FAULTS = 3;

    private PointStory() {}

    static Optional<String> of(History history) {
        List<Op> aimed = history.nemesisOps().stream()
                .filter(op -> op.extra().get(AT) instanceof String)
                .toList();
        // The story of a kill between two calls already names both.
        String sentences = aimed.stream()
                .filter(op -> DiskEvent.of(op).stream().noneMatch(event -> event.kind() == DiskEvent.Kind.NEXT_CALL))
                .map(op -> "At " + Seconds.shown(op.timeNanos()) + ", " + op.f() + " began at the injection point "
                        + Edn.write(op.extra().get(AT)) + ".")
                .collect(Collectors.joining(" "));
        return sentences.isEmpty() || aimed.size() > MAX_FAULTS ? Optional.empty() : Optional.of(sentences);
    }
}
