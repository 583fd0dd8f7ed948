package dev.glomers.runner.cli.help;

import java.util.Optional;
import java.util.stream.Stream;

/** A list that {@code glomers help} prints, and a page of the site. */
public enum Topic {
    KEYS("Keys"),
    OPTIONS("Test options"),
    CHECKS("Checks"),
    MODELS("Models"),
    FAULTS("Faults"),
    WORKLOADS("Built-in workloads"),
    METRICS("Metrics"),
    STATUSES("Statuses and grades"),
    WARNINGS("Warnings"),
    ANOMALIES("Anomalies"),
    READY_MADE("Ready-made services"),
    DEBUGGER("Debugger commands"),
    SQL("SQL tables"),
    EXIT_CODES("Exit codes");

    private final String title;

    Topic(String title) {
        this.title = title;
    }

    /** The word after {@code glomers help}. */
    public String label() {
        return Names.of(this);
    }

    String title() {
        return title;
    }

    public static Optional<Topic> named(String name) {
        return Stream.of(values())
                .filter(topic -> topic.label().equals(Names.normalized(name)))
                .findFirst();
    }
}
