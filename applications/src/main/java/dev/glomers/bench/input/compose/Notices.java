package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Collects what a test does differently from Compose, so that the user gets one short warning for each reason. */
final class Notices {
    enum Reason {
        NO_EFFECT("keys that have no effect in a test", ""),
        UNSET("variables without a value", "they are empty, unless you set them in .env or below compose.variables"),
        SHELL(
                "variables of your shell that a test does not read",
                "to use them, set them in .env or below compose.variables"),
        REPLACED("keys that only apply to the image that the experiment replaces", ""),
        MISSING("bind mounts whose source does not exist", "they are empty directories, as in Compose"),
        EXTERNAL("volumes whose files Docker would get from elsewhere", "they start as new volumes"),
        NO_HEALTH_CHECK(
                "services whose health check has no test here",
                "a test waits for that of the image, if it has one, unless you set ready"),
        HOSTNAME("host names that only become aliases", "a node's own host name is its name in the test"),
        NETWORKS("networks that are joined into one", "all services can reach each other"),
        RETRIES("limits on restarts that a test does not apply", "");

        private final String found;
        private final String consequence;

        Reason(String found, String consequence) {
            this.found = found;
            this.consequence = consequence;
        }
    }

    private static final int MAX_NAMED = 12;

    private final Map<Reason, Set<String>> names = new TreeMap<>();

    void add(Reason reason, String name) {
        names.computeIfAbsent(reason, first -> new TreeSet<>()).add(name);
    }

    void warnAt(Yaml.Position position) {
        names.forEach((reason, all) -> {
            String some = all.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
            String more = all.size() > MAX_NAMED ? " and " + (all.size() - MAX_NAMED) + " more" : "";
            position.warnOfWhole(reason.found + ": " + some + more, reason.consequence);
        });
    }
}
