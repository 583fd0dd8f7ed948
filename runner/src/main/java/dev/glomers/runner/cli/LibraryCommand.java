package dev.glomers.runner.cli;

import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints one of the files in the directory {@code library} beside this class. */
@Command(name = "library", description = """
                Print the file that lets Glomers call your functions.

                With this file beside your code, the operations of a workload can be functions that use your client library. The file has no dependencies.
                """, footer = """
                glomers library python > glomers.py
                glomers library javascript > glomers.cjs
                glomers library java > Glomers.java
                """)
final class LibraryCommand extends GlomersCommand {
    /** Lower case, because users type these. */
    enum Language {
        python("glomers.py"),
        javascript("glomers.cjs"),
        java("Glomers.java");

        private final String file;

        Language(String file) {
            this.file = file;
        }
    }

    @Parameters(paramLabel = "LANGUAGE", description = "LANGUAGE is `python`, `javascript` or `java`.")
    private Language language = Language.python;

    @Override
    protected ExitCode run() {
        WordTable.text(LibraryCommand.class, "library/" + language.file).lines().forEach(out()::println);
        return ExitCode.MET;
    }
}
