package dev.glomers.bench.session;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.checkers.OnceChecker;
import dev.glomers.checkers.OpText;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the fault that may have hit a node while it worked on a request whose effect is lost. */
final class InterruptedWork {
    /** Without evidence in a log, only a fault this soon after the request is worth mentioning. */
    private static final long SOON_NANOS = Duration.ofSeconds(1).toNanos();

    private InterruptedWork() {}

    /** Describes the first lost effect of a verdict. Empty if there is none, or if nothing links it to a fault. */
    static Optional<Explanation> of(Verdict verdict, History history, RecentLogs logs) {
        return verdict.anomalies().stream()
                .filter(anomaly -> anomaly.kind().equals(OnceChecker.LOST_EFFECT))
                .flatMap(anomaly -> anomaly.ops().stream().limit(1))
                .findFirst()
                .flatMap(request -> of(request, history, logs))
                .map(text -> new Explanation(Explanation.Kind.CAUSE, text));
    }

    private static Optional<String> of(Op request, History history, RecentLogs logs) {
        String value = Edn.display(request.value());
        // A number must not match a part of a time or of an address.
        Pattern mention = Pattern.compile("(?<![\\w.:-])" + Pattern.quote(value) + "(?![\\w:-]|\\.\\w)");
        long acknowledgedNanos = history.completion(request).orElse(request).timeNanos();
        Optional<String> soon = Optional.empty();
        for (Op fault : history.nemesisOps()) {
            FaultKind kind = FaultKind.of(fault.f());
            if (fault.index() < request.index()
                    || history.isOfHarmlessFault(fault)
                    || !kind.begins().equals(fault.f())
                    || !(fault.value() instanceof Map<?, ?> byNode)
                    || byNode.isEmpty()) {
                continue;
            }
            List<String> nodes = byNode.keySet().stream().map(String::valueOf).toList();
            String struck =
                    "The fault %s hit %s at %s".formatted(kind.name(), String.join(", ", nodes), OpText.time(fault));
            Optional<RecentLogs.Line> last = logs.between(request.timeNanos(), fault.timeNanos()).stream()
                    .filter(line -> nodes.contains(line.node())
                            && mention.matcher(line.text()).find())
                    .reduce((first, second) -> second);
            if (last.isPresent()) {
                return Optional.of("%s, %s after %s had logged \"%s\"."
                        .formatted(
                                struck,
                                millis(fault.timeNanos() - last.get().timeNanos()),
                                last.get().node(),
                                QuotedOutput.of(last.get().text().strip())));
            }
            if (soon.isEmpty() && fault.timeNanos() - acknowledgedNanos <= SOON_NANOS) {
                soon = Optional.of("%s, %s after the request with the value %s began."
                        .formatted(
                                struck,
                                millis(fault.timeNanos() - request.timeNanos()),
                                OpText.value(request.value())));
            }
        }
        return soon;
    }

    private static String millis(long nanos) {
        return Duration.ofNanos(nanos).toMillis() + " ms";
    }
}
