package dev.glomers.runner.cli.help;

import static dev.glomers.runner.cli.help.Markup.block;
import static dev.glomers.runner.cli.help.Markup.code;
import static dev.glomers.runner.cli.help.Markup.paragraph;

import dev.glomers.bench.input.system.ReadyMade;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.cli.help.HelpEntry.Section;
import java.util.List;
import java.util.stream.Collectors;

/** The entries of the ready-made services, which show their definitions in ready-made.yaml. */
final class ServiceEntries {
    private static final Section SERVICES =
            new Section(Topic.READY_MADE, "use", "ready-made service", "Ready-made services");

    private ServiceEntries() {}

    static List<HelpEntry> all() {
        String file = WordTable.text(ReadyMade.class, "ready-made.yaml");
        return ReadyMade.names().stream().map(name -> entry(name, file)).toList();
    }

    private static HelpEntry entry(String name, String file) {
        String definition = file.lines()
                .dropWhile(line -> !line.startsWith(name + ":"))
                .skip(1)
                .takeWhile(line -> line.isEmpty() || line.startsWith(" "))
                .collect(Collectors.joining("\n"));
        String text =
                "The keys that a service gets from " + code("use: " + name) + ". Those below `on-machine` apply if"
                        + " the service runs this machine's programs, and those below `in-image` if it has an image. The"
                        + " [manual](experiment-file.md#ready-made-services) says how to connect to the service.";
        return SERVICES.entry(
                name, paragraph(text) + block("yaml", definition.stripTrailing().stripIndent()));
    }
}
