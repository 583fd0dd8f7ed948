package dev.glomers.bench.jepsen;

import dev.glomers.bench.result.EvidenceGap;
import dev.glomers.bench.result.NodeActivity;
import dev.glomers.bench.result.TestEvidence;
import dev.glomers.bench.sim.PeerTraffic;
import dev.glomers.checkers.picture.Scene;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds out which evidence a stored test lacks. */
final class StoredEvidence {
    private StoredEvidence() {}

    /** The bench knows more than its logs show, so it writes this into its results. */
    static TestEvidence of(EdnMap results, Scene scene, List<String> muted, List<String> withBadLines) {
        EdnMap written = results.map("bench").map("evidence");
        if (written.entries().isEmpty()) {
            // Maelstrom counts the messages between all nodes together, and does not see their sockets.
            boolean isSilent =
                    results.map("net").map("servers").number("msg-count").orElse(1) == 0;
            PeerTraffic traffic = isSilent ? PeerTraffic.UNCERTAIN : PeerTraffic.SEEN;
            return TestEvidence.of(scene, new NodeActivity(muted, withBadLines, node -> traffic, 0), false);
        }
        List<EvidenceGap> gaps = new ArrayList<>();
        for (Object gap : written.items("missing")) {
            for (EvidenceGap.Kind kind : EvidenceGap.Kind.values()) {
                if (kind.label().equals(EdnMap.name(EdnMap.of(gap).get("kind")))) {
                    gaps.add(new EvidenceGap(kind, String.valueOf(EdnMap.of(gap).get("explanation"))));
                }
            }
        }
        return new TestEvidence(
                gaps,
                written.items("muted").stream().map(String::valueOf).toList(),
                Boolean.TRUE.equals(written.get("servers?")),
                List.of());
    }

    /** Whether no checker has found anything, so that only missing evidence or a missed fault can cast doubt. */
    static boolean haveCheckersPassed(EdnMap results) {
        return results.valid().orElse(!results.map("bench").entries().isEmpty())
                && results.entries().values().stream()
                        .allMatch(part -> !(part instanceof Map<?, ?>)
                                || EdnMap.of(part).valid().orElse(false));
    }
}
