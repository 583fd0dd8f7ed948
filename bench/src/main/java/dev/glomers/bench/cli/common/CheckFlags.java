package dev.glomers.bench.cli.common;

import dev.glomers.bench.check.CheckerOption;
import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.bench.offline.CheckRequest;
import dev.glomers.bench.plan.TestOption;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The flags that choose and configure a checker, which {@code bench check} and {@code glomers check} both have. */
public final class CheckFlags {
    private static final String CHECKER = "--checker";

    private CheckFlags() {}

    /** Adds {@code --checker}, and the options of all checkers. */
    public static void addTo(CommandSpec command) {
        String checkers = String.join(", ", LibraryChecker.labels());
        String help = "Use this checker, for a history that belongs to no workload. The checkers are " + checkers + ".";
        command.addOption(option(String.class, "NAME", help, CHECKER));
        for (CheckerOption option : LibraryChecker.allOptions()) {
            String owners = option.equals(CheckerOption.INDEPENDENT)
                    ? ""
                    : "This flag applies to " + String.join(", ", CheckRequest.checkersWith(option)) + ". ";
            Class<?> type = option.isSwitch() ? Boolean.class : String.class;
            command.addOption(option(type, option.placeholder(), owners + option.help(), "--" + option.label()));
        }
    }

    public static OptionSpec option(Class<?> type, String placeholder, String help, String... names) {
        return OptionSpec.builder(names)
                .paramLabel(placeholder)
                .type(type)
                .arity(type == Boolean.class ? "0" : "1")
                .initialValue(null)
                .description(help)
                .build();
    }

    /** The request of a parsed command line, to which {@link #addTo} has added the flags. */
    public static CheckRequest request(CommandSpec command, @Nullable String workload, Map<TestOption, String> common) {
        Map<CheckerOption, String> own = new LinkedHashMap<>();
        for (CheckerOption option : LibraryChecker.allOptions()) {
            Object value = command.findOption("--" + option.label()).getValue();
            if (value != null) {
                own.put(option, value.toString());
            }
        }
        return CheckRequest.of(workload, command.findOption(CHECKER).getValue(), common, own);
    }
}
