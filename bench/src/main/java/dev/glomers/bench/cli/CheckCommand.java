package dev.glomers.bench.cli;

import dev.glomers.bench.cli.common.CheckFlags;
import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.OptionFlags;
import dev.glomers.bench.offline.CheckReport;
import dev.glomers.bench.offline.CheckRequest;
import dev.glomers.bench.offline.HistoryCheck;
import dev.glomers.bench.offline.InvalidCheckException;
import dev.glomers.bench.offline.InvalidCheckException.WrongValue;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Nearest;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** {@code bench check}: checks a history in a file. */
final class CheckCommand implements BenchCommand {
    private static final List<String> FORMATS = List.of("edn", "json");

    private static final String DESCRIPTION = """
            Check an existing history, and print the checker's results.

            The command reads the histories of Glomers, Maelstrom, Jepsen, Knossos and Elle. Options that no flag sets
            are taken from the store that contains the history, and comments before the results show them. See
            docs/checks.md.

            With --format json, the field `valid` is true, false or "unknown". `workload` or `checker` names what was
            checked, and `results` has the same keys as the EDN. Three lists of sentences follow: `notes` says what was
            assumed, `warnings` has the warnings, and `findings` says why the verdict is invalid or unknown.

            Exit codes: 0 if the history is valid, 1 if it is invalid, 2 if the verdict is unknown, and 254 if the file
            or a flag is wrong.
            """;

    // Without annotations, since Java takes as long to read them as to check a short history.
    private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this).name("check");

    @Override
    public CommandLine commandLine() {
        spec.usageMessage().description(DESCRIPTION).footer("bench check store/latest --out found");
        spec.addPositional(PositionalParamSpec.builder()
                .paramLabel("FILE")
                .type(Path.class)
                .required(true)
                .description("FILE is a history, which may be compressed with gzip, or the store that contains its"
                        + " `history.edn`.")
                .build());
        spec.addOption(
                CheckFlags.option(String.class, "NAME", "Use the checker of this workload.", "-w", "--workload"));
        String formats = "Print the results as `edn` or as `json`. Default: edn.";
        spec.addOption(CheckFlags.option(String.class, "NAME", formats, "--format"));
        String out = "Write the results, and pictures of the ops and the anomalies, to this directory. The"
                + " directory must be new or empty.";
        spec.addOption(CheckFlags.option(Path.class, "DIR", out, "--out"));
        BenchCommand.addHelp(spec);
        CommandLine command = OptionFlags.parser(spec, CheckRequest.COMMON_OPTIONS);
        CheckFlags.addTo(spec);
        return command;
    }

    private <T> @Nullable T value(String name) {
        return spec.findOption(name).getValue();
    }

    @Override
    public int run(Path baseDirectory, PrintStream out) throws IOException {
        Path file = spec.positionalParameters().get(0).getValue();
        String format = Objects.requireNonNullElse(value("--format"), FORMATS.get(0));
        if (!FORMATS.contains(format)) {
            throw InvalidTestException.ofFlag(
                    "--format", format, "one of " + String.join(", ", FORMATS), Nearest.hint(format, FORMATS));
        }
        CheckReport report;
        try {
            Map<TestOption, String> options = OptionFlags.checked(spec);
            // This command stands in for Maelstrom.
            options.putIfAbsent(TestOption.STRICT, "false");
            CheckRequest request = CheckFlags.request(spec, value("--workload"), options);
            report = HistoryCheck.run(file, request, Optional.ofNullable(value("--out")), baseDirectory);
        } catch (InvalidCheckException e) {
            throw inMaelstromsWords(e);
        }
        if (format.equals("json")) {
            out.println(CheckReport.pretty(report.toJson()));
        } else {
            out.print(report.toEdn());
        }
        return Bench.exitCode(report.verdict().validity());
    }

    private static InvalidTestException inMaelstromsWords(InvalidCheckException error) {
        if (error.wrongValue().isEmpty()) {
            return new InvalidTestException(String.valueOf(error.getMessage()));
        }
        WrongValue wrong = error.wrongValue().get();
        TestOption.Mistake mistake = wrong.mistake();
        return mistake.expected().isEmpty()
                ? InvalidTestException.ofFlag(wrong.flag(), mistake.found(), mistake.fix())
                : InvalidTestException.ofFlag(wrong.flag(), mistake.found(), mistake.expected(), mistake.fix());
    }
}
