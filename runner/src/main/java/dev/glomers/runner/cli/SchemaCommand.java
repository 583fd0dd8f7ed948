package dev.glomers.runner.cli;

import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints one of the JSON Schemas beside this class, which a test generates from the tables of keys. */
@Command(name = "schema", description = """
                Print the JSON Schema of an experiment or a workload file.

                Editors use the schema to complete and check the keys of these YAML files.
                """, footer = """
                glomers schema experiment > experiment.schema.json
                """)
final class SchemaCommand extends GlomersCommand {
    /** Lower case, because users type these. */
    enum Kind {
        experiment,
        workload
    }

    @Parameters(paramLabel = "KIND", description = "KIND is `experiment` or `workload`.")
    private Kind kind = Kind.experiment;

    @Override
    protected ExitCode run() {
        WordTable.text(SchemaCommand.class, kind + ".schema.json").lines().forEach(out()::println);
        return ExitCode.MET;
    }
}
