package dev.glomers.runner.cli.selection;

import dev.glomers.bench.input.OptionFlags;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.cli.help.HelpPointer;
import dev.glomers.runner.support.UserError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Reads the {@link OptionFlags} of {@code glomers}, whose durations may have a unit. */
public final class TestOptionFlags {

    private TestOptionFlags() {}

    /**
     * The options that the user has set.
     *
     * @throws UserError if a value is wrong
     */
    public static Map<TestOption, String> values(CommandSpec command) {
        Map<TestOption, String> values = OptionFlags.written(command);
        values.replaceAll((option, written) -> {
            Optional<TestOption.Mistake> mistake = OptionRules.mistakeWithUnit(option, written);
            if (mistake.isPresent()) {
                throw error(option, asAxis(option, written, mistake.get()).orElse(mistake.get()));
            }
            return option.withoutUnit(written);
        });
        return values;
    }

    /** Points to an experiment, if the user has listed several values of which each is right. */
    private static Optional<TestOption.Mistake> asAxis(TestOption option, String written, TestOption.Mistake mistake) {
        List<String> values = Stream.of(written.split(",")).map(String::strip).toList();
        if (values.size() < 2
                || values.stream()
                        .anyMatch(value ->
                                OptionRules.mistakeWithUnit(option, value).isPresent())) {
            return Optional.empty();
        }
        String fix = "to test each value, " + ExperimentArgument.START_ONE + ", and add matrix: {" + option.label()
                + ": " + values + "}";
        return Optional.of(new TestOption.Mistake(mistake.found(), mistake.expected(), fix));
    }

    public static UserError error(TestOption option, TestOption.Mistake mistake) {
        String fix = mistake.fix().isEmpty() ? "" : mistake.fix() + "\n    ";
        String message = "--" + option.label() + ": found \"" + mistake.found() + "\"; " + fix + "expected "
                + mistake.expected();
        return new UserError(HelpPointer.below(message, HelpPointer.forFlag(option.label())));
    }
}
