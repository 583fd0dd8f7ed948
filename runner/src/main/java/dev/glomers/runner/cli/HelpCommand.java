package dev.glomers.runner.cli;

import dev.glomers.bench.cli.common.HelpText;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.help.Catalog;
import dev.glomers.runner.cli.help.EntryText;
import dev.glomers.runner.cli.help.HelpEntry;
import dev.glomers.runner.cli.help.Topic;
import dev.glomers.runner.experiment.ChallengeCase;
import dev.glomers.runner.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

@Command(name = "help", description = """
                Describe a command, key, option, check, fault, metric or anomaly.

                NAME can also be a flag, a built-in workload, a model, a status or a warning. If a name has several meanings,
                you see them all, and a qualified name such as `service.ready` selects one.

                These names print a list: all (the commands), keys, options, checks, models, faults, workloads,
                metrics, statuses, warnings, anomalies, ready-made, debugger, sql and exit-codes.
                """, footer = """
                glomers help faults
                glomers help lost-update
                glomers help service.ready
                """)
final class HelpCommand extends GlomersCommand {
    private static final int MAX_SUGGESTIONS = 8;

    @Parameters(paramLabel = "NAME", description = "The name to look up, in upper or lower case.")
    private List<String> words = new ArrayList<>();

    /** Lets users look up a flag as they type it: {@code glomers help --node-count}. */
    @Override
    public void addOptions(CommandSpec command) {
        command.parser().unmatchedOptionsArePositionalParams(true);
    }

    @Override
    protected ExitCode run() {
        text(String.join(" ", words).strip()).lines().forEach(out()::println);
        return ExitCode.MET;
    }

    private String text(String name) {
        if (name.isEmpty()) {
            return Overview.firstScreen();
        }
        if (name.equalsIgnoreCase("all") || name.equalsIgnoreCase("commands")) {
            return HelpText.of(spec().root(), Overview.text());
        }
        Catalog catalog = Catalog.load();
        List<HelpEntry> meanings = catalog.named(name);
        Optional<String> text = usage(name).or(() -> Topic.named(name).map(topic -> EntryText.ofTopic(catalog, topic)));
        if (text.isPresent()) {
            return text.get() + EntryText.ofOtherMeanings(meanings);
        }
        String flag = name.startsWith("-") ? name : "--" + name.toLowerCase(Locale.ROOT);
        boolean isTestOption =
                meanings.stream().anyMatch(entry -> entry.section().topic() == Topic.OPTIONS);
        List<OptionSpec> flags = isTestOption ? List.of() : flags(flag);
        if (!flags.isEmpty() && (meanings.isEmpty() || name.equals(flag))) {
            return describe(flags);
        }
        if (meanings.isEmpty()) {
            throw unknown(name, catalog);
        }
        return EntryText.ofMeanings(meanings)
                + (flags.isEmpty() ? "" : "\n`glomers help " + flag + "` describes the flag of this name.");
    }

    /** The flag with this name in each command that has one. */
    private List<OptionSpec> flags(String name) {
        return Main.commandLine(out(), err()).getSubcommands().values().stream()
                .flatMap(command -> HelpText.flags(command.getCommandSpec()).stream())
                .filter(flag -> List.of(flag.names()).contains(name))
                .toList();
    }

    private static String describe(List<OptionSpec> flags) {
        List<String> texts = new ArrayList<>();
        CellGroup.by(flags, flag -> String.join(" ", flag.description())).forEach((description, alike) -> {
            List<String> commands =
                    alike.stream().map(flag -> flag.command().name()).toList();
            String title = HelpText.label(alike.get(0)) + " (flag of " + Enumeration.and(commands) + ")";
            texts.add(HelpText.wrap("", title) + "\n" + HelpText.wrap("  ", description));
        });
        return String.join("\n", texts);
    }

    /** The help of a command such as {@code run} or {@code baseline set}. */
    private Optional<String> usage(String name) {
        List<String> path = List.of(name.toLowerCase(Locale.ROOT).split(" ", -1));
        if (!Overview.names().contains(path.get(0))) {
            return Optional.empty();
        }
        Optional<CommandLine> command = Optional.of(Main.commandLine(out(), err(), Overview.askedFor(path)));
        for (String word : path) {
            if (!word.startsWith("-")) {
                command = command.map(parent -> parent.getSubcommands().get(word));
            }
        }
        return command.map(CommandLine::getUsageMessage);
    }

    private static UserError unknown(String name, Catalog catalog) {
        List<String> near =
                ChallengeCase.looksLikeName(name) ? List.of(ChallengeCase.KEY) : catalog.near(name, Overview.names());
        List<String> lists = Stream.of(Topic.values()).map(Topic::label).toList();

        StringBuilder message = new StringBuilder("glomers help: found no entry named \"" + name + "\"\n");
        if (!near.isEmpty()) {
            message.append(HelpText.wrap("    Related names: ", Enumeration.some(near, MAX_SUGGESTIONS)));
        }
        return new UserError(message + HelpText.wrap("    Lists of names: ", "all, " + String.join(", ", lists)));
    }
}
