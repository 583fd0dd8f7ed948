package dev.glomers.runner.cli.single;

import dev.glomers.bench.cli.common.ShrinkSummary;
import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.hunt.shrink.ShrinkListener;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.Terminal;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/** Counts the trials of a search below its summary, and ends the search after Ctrl-C. */
final class ShrinkProgress implements ShrinkListener, AutoCloseable {
    private final ShrinkSummary summary;
    private final BarLine line;
    private final BooleanSupplier isStopped;

    ShrinkProgress(Terminal terminal, BooleanSupplier isStopped) {
        this.summary = new ShrinkSummary(new VerdictScreen(terminal));
        this.line = new BarLine(terminal);
        this.isStopped = isStopped;
    }

    @Override
    public void failed(FailureKind kind, ScenarioRun original) {
        line.clear();
        summary.failed(kind, original);
    }

    @Override
    public void beginsOther(Path file) {
        summary.beginsOther(file);
    }

    @Override
    public void smaller(ScenarioRun run) {
        line.clear();
        summary.smaller(run);
    }

    @Override
    public void progress(int trials) {
        line.show("  " + Plural.of(trials, "trial") + " so far. Ctrl-C keeps the smallest scenario.");
    }

    @Override
    public boolean isStopped() {
        return isStopped.getAsBoolean();
    }

    @Override
    public void close() {
        line.close();
    }
}
