package dev.glomers.runner.cli.help;

import static dev.glomers.runner.cli.help.Markup.code;
import static dev.glomers.runner.cli.help.Markup.codes;
import static dev.glomers.runner.cli.help.Markup.item;
import static dev.glomers.runner.cli.help.Markup.paragraph;

import dev.glomers.bench.plan.OptionDomain;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.cli.help.HelpEntry.Section;
import java.util.List;
import java.util.stream.Stream;

/** The entries of the test options. */
public final class OptionEntries {
    private static final Section USUAL = new Section(Topic.OPTIONS, "option", "test option", "Test options");
    private static final Section INTERNAL = new Section(
            Topic.OPTIONS, "option", "internal test option", "Options that Glomers sets itself, or ignores");

    private OptionEntries() {}

    static List<HelpEntry> all() {
        return Stream.of(TestOption.values()).map(OptionEntries::entry).toList();
    }

    /** Whether users have no reason to set the option, although they may see it in a stored test. */
    public static boolean isInternal(TestOption option) {
        return option.help().startsWith("Internal") || option.help().startsWith("Obsolete");
    }

    public static String defaultOf(TestOption option) {
        return option.defaultValue().isEmpty() ? "not set" : code(option.defaultValue());
    }

    private static HelpEntry entry(TestOption option) {
        String flag = "--" + option.label() + (option.isSwitch() ? "" : " " + option.placeholder());
        String facts = item("Values", option.expected())
                + item("Default", defaultOf(option))
                + item("On Maelstrom", onMaelstrom(option))
                + item("Where", "below `options` or `matrix` in an experiment, or as " + code(flag) + " for one test");
        return (isInternal(option) ? INTERNAL : USUAL).entry(option.label(), paragraph(option.help()) + facts);
    }

    /** Says whether Maelstrom has the option, or which of the option's values it has. */
    public static String onMaelstrom(TestOption option) {
        if (option == TestOption.NETWORK) {
            return "only without Docker";
        }
        List<String> values = option.isSwitch() ? List.of("true") : List.of(option.defaultValue());
        if (option.domain() instanceof OptionDomain.OneOf choice) {
            values = choice.names();
        } else if (option.domain() instanceof OptionDomain.SomeOf choices) {
            values = choices.names();
        }
        List<String> supported = values.stream()
                .filter(value -> option.isInMaelstrom(value, TestOption::featuresOfPatchedMaelstrom))
                .toList();
        if (supported.isEmpty()) {
            return "no";
        }
        boolean needsPatch = supported.stream().anyMatch(value -> !option.isInMaelstrom(value, List::of));
        if (supported.size() < values.size()) {
            return "only " + codes(supported) + (needsPatch ? ", some of them with our patch" : "");
        }
        return needsPatch ? "with our patch" : "yes";
    }
}
