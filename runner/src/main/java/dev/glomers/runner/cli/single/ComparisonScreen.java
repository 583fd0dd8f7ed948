package dev.glomers.runner.cli.single;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.session.divergence.ComparisonText;
import dev.glomers.bench.session.divergence.ReplayComparison;
import dev.glomers.bench.support.store.SyscallRecords;
import dev.glomers.checkers.Validity;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import java.nio.file.Path;

/**
 * Prints whether the second run of a test reproduced the first, and where they diverge.
 *
 * @param store the store of the first run, as the user can name it
 */
record ComparisonScreen(Terminal terminal, ReplayComparison comparison, Path store) {
    void print(PreparedTest test) {
        ComparisonText text = new ComparisonText(comparison);
        if (comparison.isIdentical()) {
            terminal.text("Reproduced. " + text.conclusion(), Style.BOLD);
            return;
        }
        VerdictScreen screen = new VerdictScreen(terminal);
        if (!comparison.isReproduced()) {
            screen.headline(Validity.INVALID, "not reproducible");
            screen.paragraph(text.conclusion());
        } else {
            Style style = comparison.behavior().isPresent() ? Style.DOUBTFUL : Style.BOLD;
            terminal.text("Reproduced. " + text.conclusion(), style);
        }
        for (String paragraph : text.details()) {
            terminal.println();
            screen.paragraph(paragraph);
        }
        terminal.println();
        if (!test.plan().hasProcesses()) {
            screen.paragraph(ComparisonText.ADVICE_FOR_PROTOCOLS);
        } else if (!comparison.hasSyscallRecords()) {
            screen.paragraph("To find the system call at which the runs diverge, add --twice.");
        }
        Path second = store.resolve(ReplayComparison.SECOND_RUN);
        screen.paragraph("The history and the logs of the second run are in " + second);
        if (comparison.hasSyscallRecords()) {
            screen.paragraph("The records of system calls are in\n" + new SyscallRecords(store).directory() + "\n"
                    + new SyscallRecords(second).directory());
        }
        screen.paragraph("See " + ComparisonText.GUIDE + ".");
        terminal.println();
    }
}
