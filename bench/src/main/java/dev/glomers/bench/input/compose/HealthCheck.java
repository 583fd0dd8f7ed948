package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Translates {@code healthcheck} into our key {@code ready}. */
final class HealthCheck {
    private static final Pattern PART = Pattern.compile("(\\d{1,6}(?:\\.\\d{1,9})?)(ns|us|ms|s|m|h)");
    private static final Pattern DURATION = Pattern.compile("0|(?:" + PART.pattern() + "){1,6}");

    // These are Docker's defaults.
    private static final double INTERVAL_SECONDS = 30;
    private static final double TIMEOUT_SECONDS = 30;
    private static final long RETRIES = 3;

    private static final long MIN_SECONDS = 60;
    private static final long MAX_SECONDS = 3_600;

    private HealthCheck() {}

    /** Empty if there is no test, or if it is disabled. */
    static Optional<Yaml> ready(Yaml.Mapping check) {
        if (Trees.booleanAt(check, "disable").orElse(false)) {
            return Optional.empty();
        }
        return Trees.get(check, "test")
                .flatMap(HealthCheck::command)
                .map(command -> Trees.with(
                        Trees.map("command", command),
                        "within",
                        Trees.text(check.place(), secondsUntilUnhealthy(check) + " s")));
    }

    private static Optional<Yaml> command(Yaml test) {
        if (!(test instanceof Yaml.Sequence list)) {
            return Optional.of(test);
        }
        List<Yaml> items = list.items();
        if (items.isEmpty() || Trees.is(items.get(0), "NONE")) {
            return Optional.empty();
        }
        if (items.size() > 1 && Trees.is(items.get(0), "CMD")) {
            return Optional.of(new Yaml.Sequence(test.place(), items.subList(1, items.size())));
        }
        if (items.size() > 1 && Trees.is(items.get(0), "CMD-SHELL")) {
            // Docker passes further items to the shell as its parameters, and not as a part of the script.
            List<Yaml> words =
                    // shell: the user has asked for one with CMD-SHELL.
                    new ArrayList<>(List.of(Trees.text(test.place(), "/bin/sh"), Trees.text(test.place(), "-c")));
            words.addAll(items.subList(1, items.size()));
            return Optional.of(items.size() == 2 ? items.get(1) : new Yaml.Sequence(test.place(), words));
        }
        return test.refuse("a list of CMD or CMD-SHELL and a command, or [NONE]", "");
    }

    /** The longest time after which Docker would give up, within bounds. */
    private static long secondsUntilUnhealthy(Yaml.Mapping check) {
        long retries = Trees.get(check, "retries")
                .flatMap(value -> value.asNumber(0, Integer.MAX_VALUE))
                .filter(number -> number > 0)
                .orElse(RETRIES);
        double attempt = seconds(check, "interval").orElse(INTERVAL_SECONDS)
                + seconds(check, "timeout").orElse(TIMEOUT_SECONDS);
        double total = seconds(check, "start_period").orElse(0.0) + (double) retries * attempt;
        return Math.max(MIN_SECONDS, Math.min(MAX_SECONDS, (long) Math.ceil(total)));
    }

    private static Optional<Double> seconds(Yaml.Mapping check, String key) {
        return Trees.get(check, key)
                .flatMap(value -> value.asParsed(
                        "a duration such as 1m30s", text -> Optional.of(text).filter(DURATION.asMatchPredicate())))
                .map(text -> PART.matcher(text)
                        .results()
                        .mapToDouble(part -> Double.parseDouble(part.group(1)) * secondsOf(part.group(2)))
                        .sum());
    }

    private static double secondsOf(String unit) {
        return switch (unit) {
            case "h" -> 3_600;
            case "m" -> 60;
            case "s" -> 1;
            case "ms" -> 1e-3;
            case "us" -> 1e-6;
            default -> 1e-9;
        };
    }
}
