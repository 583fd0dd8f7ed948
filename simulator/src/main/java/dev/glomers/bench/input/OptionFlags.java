package dev.glomers.bench.input;

import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.ShellWords;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Offers {@link TestOption}s as flags. They have the names and the values that they have in an experiment. */
public final class OptionFlags {
    private OptionFlags() {}

    public static void addTo(CommandSpec command, Collection<TestOption> options) {
        for (TestOption option : options) {
            boolean hasDefault = !option.isSwitch() && !option.defaultValue().isEmpty();
            OptionSpec.Builder flag = OptionSpec.builder("--" + option.label())
                    .paramLabel(option.placeholder())
                    .description(option.help() + (hasDefault ? " Default: " + option.defaultValue() + "." : ""))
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
            command.addOption(flag.build());
            option.negatedFlag().ifPresent(name -> command.addOption(negation(name, option)));
        }
    }

    private static OptionSpec negation(String name, TestOption option) {
        return OptionSpec.builder(name)
                .description("Turn the option " + option.label() + " off.")
                .type(Boolean.class)
                .arity("0")
                .initialValue(null)
                .build();
    }

    /** A parser of the bench, with these options and the flags that the command's annotations define. */
    public static CommandLine parser(Object command, Collection<TestOption> options) {
        // Like Maelstrom: the last of several equal flags wins, and an argument that begins with @ is not a file.
        CommandLine parser =
                new CommandLine(command).setOverwrittenOptionsAllowed(true).setExpandAtFiles(false);
        parser.registerConverter(Path.class, text -> Path.of(ShellWords.withHome(text)));
        addTo(parser.getCommandSpec(), options);
        return parser;
    }

    /** The options that the user has set, as they were written. */
    public static Map<TestOption, String> written(CommandSpec command) {
        Map<TestOption, String> values = new EnumMap<>(TestOption.class);
        for (TestOption option : TestOption.values()) {
            OptionSpec flag = command.findOption("--" + option.label());
            Object value = flag == null ? null : flag.getValue();
            Object negation = option.negatedFlag()
                    .map(command::findOption)
                    .map(OptionSpec::getValue)
                    .orElse(null);
            if (negation != null) {
                values.put(option, "false");
            } else if (value instanceof List<?> names) {
                values.put(option, names.stream().map(String::valueOf).collect(Collectors.joining(",")));
            } else if (value != null) {
                values.put(option, value.toString());
            }
        }
        return values;
    }

    /** @throws InvalidTestException if one of the options that the user has set has a wrong value */
    public static Map<TestOption, String> checked(CommandSpec command) {
        Map<TestOption, String> values = written(command);

        values.forEach(
                (option, value) -> OptionRules.mistake(option, value).ifPresent(mistake -> refuse(option, mistake)));
        return values;
    }

    static void refuse(TestOption option, TestOption.Mistake mistake) {
        throw InvalidTestException.ofFlag("--" + option.label(), mistake.found(), mistake.expected(), mistake.fix());
    }
}
