package dev.glomers.bench.cli;

import dev.glomers.bench.hunt.FaultSeeds;
import dev.glomers.bench.input.OptionFlags;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.TestFlags;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.tracer.Handover;
import dev.glomers.bench.process.tracer.LinuxContainer;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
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

    /** Returns the test of these flags, if it has to run on this machine. See {@link PreparedTest#handOver}. */
    static PreparedTest prepare(TestFlags flags, CommandSpec command, Path directory, PrintStream out) {
        PreparedTest test = flags.test(directory, BenchCommand::randomSeed);
        List<String> line = command.root().commandLine().getParseResult().originalArgs();
        test.handOver(new Handover(Main.class, line, LinuxContainer.IMAGE), directory)
                .ifPresent(out::println);
        return test;
    }

    private static long randomSeed(int nodes, Function<TestOption, String> options) {
        RandomGenerator random = RandomGenerator.getDefault();
        LongSupplier next = () -> random.nextLong(Integer.MAX_VALUE);
        return FaultSeeds.first(nodes, options, LongStream.generate(next)).orElseGet(next);
    }

    /** By default, the command has the flags of a test. */
    default CommandLine commandLine() {
        return OptionFlags.parser(this, List.of(TestOption.values()));
    }

    /**
     * Returns the exit code. The directory is absolute, for relative paths. Throws {@link InvalidTestException} for a flag's
     * wrong value.
     */
    int run(Path directory, PrintStream out) throws IOException, InterruptedException;
}
