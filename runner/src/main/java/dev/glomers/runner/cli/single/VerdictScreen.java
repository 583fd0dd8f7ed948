package dev.glomers.runner.cli.single;

import dev.glomers.bench.cli.common.Screen;
import dev.glomers.bench.explain.ProvingOps;
import dev.glomers.bench.explain.ShownText;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Validity;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.cli.help.HelpPointer;
import dev.glomers.runner.report.command.NextStep;
import java.util.List;

/** Prints the parts of a verdict that {@code test}, {@code replay} and {@code check} have in common. */
record VerdictScreen(Terminal terminal) implements Screen {
    private static final String INDENT = "  ";

    /** For example {@code ✗ invalid: lost-write}. */
    @Override
    public void headline(Validity result, String text) {
        switch (result) {
            case VALID -> terminal.text("✓ " + text, Style.GOOD);
            case INVALID -> terminal.text("✗ " + text, Style.BAD);
            case UNKNOWN -> terminal.text("? " + text, Style.DOUBTFUL);
        }
    }

    @Override
    public void text(String text) {
        terminal.text(text);
    }

    @Override
    public void listing(String text) {
        text.lines().forEach(line -> terminal.println(line.isBlank() ? "" : INDENT + Terminal.printable(line)));
    }

    @Override
    public void blankLine() {
        terminal.println();
    }

    /** The lines after the first are indented further. */
    @Override
    public void paragraph(String text) {
        String indent = INDENT;
        for (String line : text.strip().lines().toList()) {
            terminal.folded(Terminal.printable(line), indent).forEach(terminal::println);
            indent = INDENT + INDENT;
        }
    }

    void warning(String text) {
        paragraph("Warning: " + text);
    }

    /**
     * Prints each kind of anomaly with its first example, and the operations that prove that example.
     *
     * @param shown what the user has just read, which is not repeated
     */
    void anomalies(List<Anomaly> anomalies, ShownText shown) {
        CellGroup.by(anomalies, anomaly -> anomaly.kind().name()).forEach((kind, all) -> {
            Anomaly first = all.get(0);
            String count = all.size() == 1 ? "" : " (" + all.size() + " times)";

            terminal.println();
            paragraph(kind + count + ": " + first.kind().description() + "\n" + shown.add(first.explanation()));
            ProvingOps.lines(first).forEach(terminal::detail);
        });
        HelpPointer.forAnomalies(anomalies).ifPresent(this::paragraph);
    }

    void next(NextStep step) {
        step.lines().forEach(line -> terminal.println(Terminal.printable(line)));
    }
}
