package dev.glomers.runner.cli.selection;

import dev.glomers.bench.input.OptionFlags;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.cli.help.HelpPointer;
import dev.glomers.runner.support.UserError;
import java.util.Map;
import java.util.Optional;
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
                throw error(option, mistake.get());
            }
            return option.withoutUnit(written);
        });
        return values;
    }

    public static UserError error(TestOption option, TestOption.Mistake mistake) {
        String fix = mistake.fix().isEmpty() ? "" : mistake.fix() + "\n    ";
        String message = "--" + option.label() + ": found \"" + mistake.found() + "\"; " + fix + "expected "
                + mistake.expected();
        return new UserError(HelpPointer.below(message, HelpPointer.forFlag(option.label())));
    }
}
