package dev.glomers.runner.cli.single;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.text.UserError;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Offers {@link TestOption}s as flags. They have the names and the values that they have in an experiment. */
final class TestOptionFlags {

    private TestOptionFlags() {}

    static void addTo(CommandSpec command, List<TestOption> options) {
        for (TestOption option : options) {
            boolean hasDefault = !option.isSwitch() && !option.defaultValue().isEmpty();
            OptionSpec.Builder flag = OptionSpec.builder(flag(option))
                    .paramLabel(option.placeholder())
                    .description(option.help() + (hasDefault ? " Default: " + option.defaultValue() + "." : ""))
                    .initialValue(null);
            if (option.isList()) {
                flag.type(List.class).auxiliaryTypes(String.class);
            } else {
                flag.type(option.isSwitch() ? Boolean.class : String.class).arity(option.isSwitch() ? "0" : "1");
            }
            command.addOption(flag.build());
        }
    }

    /**
     * The options that the user has set.
     *
     * @throws UserError if a value is wrong
     */
    static Map<TestOption, String> values(CommandSpec command) {
        Map<TestOption, String> values = new EnumMap<>(TestOption.class);
        for (TestOption option : TestOption.values()) {
            OptionSpec flag = command.findOption(flag(option));
            Object value = flag == null ? null : flag.getValue();
            if (value != null) {
                String text = value instanceof List<?> names
                        ? names.stream().map(String::valueOf).collect(Collectors.joining(","))
                        : option.withoutUnit(value.toString());
                Optional<TestOption.Mistake> mistake = option.mistake(text);
                if (mistake.isPresent()) {
                    throw error(
                            option,
                            mistake.get(),
                            option.isList() ? mistake.get().found() : value.toString());
                }
                values.put(option, text);
            }
        }
        return values;
    }

    private static UserError error(TestOption option, TestOption.Mistake mistake, String found) {
        String fix = mistake.fix().isEmpty() ? "" : mistake.fix() + "\n    ";
        return new UserError(flag(option) + ": found \"" + found + "\"; " + fix + "expected " + mistake.expected());
    }

    private static String flag(TestOption option) {
        return "--" + option.label();
    }
}
