package dev.glomers.runner.report.answer;

import static java.util.stream.Collectors.joining;

import java.util.List;

/**
 * A sentence of an answer, or a clause of it.
 *
 * @param isOpen whether it names a difference that is not clear, and that more repeats may decide
 */
record Finding(String text, boolean isOpen) {
    static Finding sentence(String beginning, List<Finding> clauses) {
        return new Finding(
                clauses.stream().map(Finding::text).collect(joining("; ", beginning, ".")),
                clauses.stream().anyMatch(Finding::isOpen));
    }
}
