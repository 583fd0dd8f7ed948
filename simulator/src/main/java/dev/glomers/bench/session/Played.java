package dev.glomers.bench.session;

import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.sim.NetworkStats;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Warning;
import java.util.List;
import java.util.function.Predicate;

/**
 * The result of a session, under the names of earlier releases. It keeps programs working that call
 * {@code Outcome.Judged.played()}.
 *
 * @deprecated Use the methods of {@code Outcome}.
 */
@Deprecated
public record Played(TestResult result) {
    public History history() {
        return result.historyOrEmpty();
    }

    public NetworkStats stats() {
        return result.metrics().messages();
    }

    public List<String> nodeWarnings() {
        return texts(warning -> warning.kind().compareTo(Warning.Kind.ISOLATION) < 0);
    }

    public List<String> remarks() {
        return texts(warning -> warning.kind().compareTo(Warning.Kind.ISOLATION) >= 0);
    }

    public List<String> warnings() {
        return texts(warning -> true);
    }

    private List<String> texts(Predicate<Warning> wanted) {
        return result.warnings().stream().filter(wanted).map(Warning::text).toList();
    }
}
