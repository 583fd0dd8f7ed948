package dev.glomers.runner.cli.summary;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.programs.fate.ProgramFate;
import java.nio.file.Files;
import java.nio.file.Path;

/** What the last screen of a run says about the programs of a directory. */
final class FateLines {
    private FateLines() {}

    /** Explains the broken programs that no test has explained, and offers to keep the choice. */
    static void print(Terminal terminal, Run run) {
        for (ProgramFate broken : ProgramFates.of(run).brokenWithoutTest()) {
            terminal.remark(Terminal.printable(broken.title()), Terminal.Style.BAD, broken.evidence());
        }
        Path offered = run.directory().resolve(ProgramFates.EXPERIMENT);
        // The command must not overwrite a choice that the user has edited.
        if (Files.exists(offered) && !Files.exists(Path.of(ProgramFates.EXPERIMENT))) {
            terminal.pasteable("To keep or edit the choice of programs: ", "cp " + ShellWords.quoted(offered) + " .");
        }
    }
}
