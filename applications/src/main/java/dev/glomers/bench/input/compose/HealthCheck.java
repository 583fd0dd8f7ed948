package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Translates {@code healthcheck} into our key {@code ready}. */
final class HealthCheck {
    // These are Docker's defaults.
    private static final double INTERVAL_SECONDS = 30;
    private static final double TIMEOUT_SECONDS = 30;
    private static final long RETRIES = 3;

    private static final long MIN_SECONDS = 60;
    private static final long MAX_SECONDS = 3_600;

    private HealthCheck() {}

    /** Empty if there is no test, so that the image's check applies. */
    static Optional<Yaml> ready(Yaml.Mapping check) {
        boolean isDisabled = Trees.booleanAt(check, "disable").orElse(false)
                || check.get("test").orElse(null) instanceof Yaml.Sequence test
                        && !test.items().isEmpty()
                        && Trees.is(test.items().get(0), "NONE");
        if (isDisabled) {
            return Optional.of(Trees.text(check.position(), "none"));
        }
        return Trees.get(check, "test")
                .flatMap(HealthCheck::command)
                .map(command -> Trees.with(
                        Trees.map("command", command),
                        "within",
                        Trees.text(check.position(), secondsUntilUnhealthy(check) + " s")));
    }

    private static Optional<Yaml> command(Yaml test) {
        if (!(test instanceof Yaml.Sequence list)) {
            return Optional.of(test);
        }
        List<Yaml> items = list.items();
        if (items.isEmpty()) {
            return Optional.empty();
        }
        if (items.size() > 1 && Trees.is(items.get(0), "CMD")) {
            return Optional.of(new Yaml.Sequence(test.position(), items.subList(1, items.size())));
        }
        if (items.size() > 1 && Trees.is(items.get(0), "CMD-SHELL")) {
            // Docker passes further items to the shell as its parameters, and not as a part of the script.
            List<Yaml> words =
                    // shell: the user has asked for one with CMD-SHELL.
                    new ArrayList<>(List.of(Trees.text(test.position(), "/bin/sh"), Trees.text(test.position(), "-c")));
            words.addAll(items.subList(1, items.size()));
            return Optional.of(items.size() == 2 ? items.get(1) : new Yaml.Sequence(test.position(), words));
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

    /** In Docker, a time of 0 stands for the default. */
    private static Optional<Double> seconds(Yaml.Mapping check, String key) {
        return GoDuration.at(check, key).filter(time -> !time.isZero()).map(time -> time.toMillis() / 1000.0);
    }
}
