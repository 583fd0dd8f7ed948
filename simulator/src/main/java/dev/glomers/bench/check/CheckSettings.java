package dev.glomers.bench.check;

import dev.glomers.checkers.Checker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the user has chosen for one check.
 *
 * @param values the values of the check's own options, in the form that the command line takes
 */
public record CheckSettings(Map<CheckerOption, String> values, CheckOptions common) {
    boolean has(CheckerOption option) {
        return values.containsKey(option);
    }

    String get(CheckerOption option, String byDefault) {
        return values.getOrDefault(option, byDefault);
    }

    long number(CheckerOption option, long byDefault) {
        String value = get(option, "");
        return CheckerOption.Values.WHOLE.takes().test(value) ? Long.parseLong(value) : byDefault;
    }

    List<String> list(CheckerOption option) {
        return CheckerOption.split(get(option, ""));
    }

    CheckSettings with(CheckerOption option, String value) {
        Map<CheckerOption, String> changed = new LinkedHashMap<>(values);
        changed.put(option, value);
        return new CheckSettings(changed, common);
    }

    /** The strict variant of a checker, if the user wants that. */
    Checker strictly(Checker checker) {
        return common.strict() ? checker.strict() : checker;
    }
}
