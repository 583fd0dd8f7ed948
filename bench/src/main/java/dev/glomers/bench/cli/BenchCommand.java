package dev.glomers.bench.cli;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.tracer.Handover;
import dev.glomers.bench.process.tracer.LinuxContainer;
import dev.glomers.bench.replay.PreparedTest;
import dev.glomers.bench.text.ShellWords;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A command of the bench. Its parser sets its fields. {@link TestOption}s are among its flags. */
interface BenchCommand {
    /** Adds what {@code mixinStandardHelpOptions} adds, but faster. */
    static void addHelp(CommandSpec command) {
        command.addOption(OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Show this help message and exit.")
                .build());
        command.addOption(OptionSpec.builder("-V", "--version")
                .versionHelp(true)
                .description("Print version information and exit.")
                .build());
    }

    /** Returns the test if it has to run on this machine. See {@link PreparedTest#handOver}. */
    static PreparedTest handOver(PreparedTest test, CommandSpec command, Path directory, PrintStream out) {
        List<String> line = command.root().commandLine().getParseResult().originalArgs();
        test.handOver(new Handover(Main.class, line, LinuxContainer.IMAGE), directory)
                .ifPresent(out::println);
        return test;
    }

    /** By default, the command has the flags of a test. */
    default CommandLine commandLine() {
        return commandLine(this, List.of(TestOption.values()));
    }

    /**
     * Returns the exit code. The directory is absolute, for relative paths. Throws {@link BadArguments} for a flag's
     * wrong value.
     */
    int run(Path directory, PrintStream out) throws IOException, InterruptedException;

    /** A command with these flags, and those that its annotations define. */
    static CommandLine commandLine(Object command, Collection<TestOption> options) {
        // Like Maelstrom: the last of several equal flags wins, and an argument that begins with @ is not a file.
        CommandLine commandLine =
                new CommandLine(command).setOverwrittenOptionsAllowed(true).setExpandAtFiles(false);
        commandLine.registerConverter(Path.class, text -> Path.of(ShellWords.withHome(text)));
        for (TestOption option : options) {
            OptionSpec.Builder flag = OptionSpec.builder("--" + option.label())
                    .paramLabel(option.placeholder())
                    .description(option.help()
                            + (option.isSwitch() || option.defaultValue().isEmpty()
                                    ? ""
                                    : " Default: " + option.defaultValue() + "."))
                    // Without this, a command line that is parsed again would keep its earlier values.
                    .initialValue(null);
            if (option.isList()) {
                flag.type(List.class)
                        .auxiliaryTypes(String.class)
                        .splitRegex("\\s*,\\s*")
                        .splitRegexSynopsisLabel(",");
            } else {
                flag.type(option.isSwitch() ? Boolean.class : String.class).arity(option.isSwitch() ? "0" : "1");
            }
            commandLine.getCommandSpec().addOption(flag.build());
        }
        return commandLine;
    }

    static Map<TestOption, String> values(CommandSpec command) {
        Map<TestOption, String> values = new EnumMap<>(TestOption.class);
        for (TestOption option : TestOption.values()) {
            OptionSpec flag = command.findOption("--" + option.label());
            Object value = flag == null ? null : flag.getValue();
            if (value != null) {
                String text = value instanceof List<?> names
                        ? String.join(",", names.stream().map(String::valueOf).toList())
                        : value.toString();
                option.mistake(text).ifPresent(mistake -> refuse(option, mistake));
                values.put(option, text);
            }
        }
        for (TestOption option : values.keySet()) {
            option.conflict(values).ifPresent(mistake -> refuse(option, mistake));
        }
        return values;
    }

    private static void refuse(TestOption option, TestOption.Mistake mistake) {
        throw BadArguments.value("--" + option.label(), mistake.found(), mistake.expected(), mistake.fix());
    }
}
