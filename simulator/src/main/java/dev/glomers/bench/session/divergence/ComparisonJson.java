package dev.glomers.bench.session.divergence;

import dev.glomers.wire.Json;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Adds the comparison with a second run to the output of {@code glomers test --format json}. */
public final class ComparisonJson {
    private ComparisonJson() {}

    /** @param comparison empty if the test ran only once */
    public static void addTo(ObjectNode json, Optional<ReplayComparison> comparison, Path store) {
        json.put("reproduced", comparison.map(ReplayComparison::isReproduced).orElse(null));
        if (comparison.isEmpty() || comparison.get().isIdentical()) {
            return;
        }
        ReplayComparison runs = comparison.get();
        ObjectNode divergence = json.putObject("divergence");
        divergence.put("explanation", new ComparisonText(runs).conclusion());
        divergence.put(
                "historyIndex", runs.history().map(HistoryDifference::index).orElse(null));
        divergence.set(
                "firstCall",
                runs.syscalls()
                        .map(SyscallDivergence::first)
                        .map(ComparisonJson::of)
                        .orElse(null));
        divergence.set("firstBehavior", runs.behavior().map(ComparisonJson::of).orElse(null));
        divergence.put("secondRun", store.resolve(ReplayComparison.SECOND_RUN).toString());
    }

    private static ObjectNode of(CallDifference difference) {
        ObjectNode json = Json.object()
                .put("node", difference.life().node())
                .put("life", difference.life().number())
                .put("line", difference.line());
        json.putArray("runs")
                .add(difference.first().map(ComparisonJson::of).orElse(null))
                .add(difference.second().map(ComparisonJson::of).orElse(null));
        return json;
    }

    private static ObjectNode of(RecordedCall call) {
        return Json.object()
                .put("timeNanos", call.timeNanos())
                .put("thread", call.thread())
                .put("threadName", call.threadName())
                .put("program", call.program())
                .put("call", call.call())
                .put("result", call.result());
    }
}
