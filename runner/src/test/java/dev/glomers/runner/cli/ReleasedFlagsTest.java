package dev.glomers.runner.cli;

import dev.glomers.bench.cli.Bench;
import dev.glomers.runner.released.Release;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The commands and flags of the latest release are still there. */
class ReleasedFlagsTest {
    private static final PrintWriter NOWHERE = new PrintWriter(Writer.nullWriter());
    private static final CommandLine GLOMERS = Main.commandLine(NOWHERE, NOWHERE);
    private static final CommandLine BENCH = Bench.commandLine();

    @ParameterizedTest
    @MethodSource(Release.LATEST)
    void everyCommandKeepsItsFlags(Release release) throws IOException {
        List<String> breaks = new ArrayList<>();
        release.sections("flags.txt").forEach((name, flags) -> {
            Optional<CommandLine> command = find(List.of(name.split(" ")));
            if (command.isEmpty()) {
                breaks.add(name + " is gone");
                return;
            }
            Set<String> today = command.get().getCommandSpec().optionsMap().keySet();
            flags.stream().filter(flag -> !today.contains(flag)).forEach(flag -> breaks.add(name + " lost: " + flag));
        });
        release.assertNoBreaks(breaks);
    }

    private static Optional<CommandLine> find(List<String> words) {
        Optional<CommandLine> command = Optional.of(words.get(0).equals("bench") ? BENCH : GLOMERS);
        for (String word : words.subList(1, words.size())) {
            command = command.map(parent -> parent.getSubcommands().get(word));
        }
        return command;
    }
}
