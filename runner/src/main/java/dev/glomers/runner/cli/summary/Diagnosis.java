package dev.glomers.runner.cli.summary;

/**
 * What a run has found out about its first failure after all tests had ended.
 *
 * @param scenario the text of a smaller test with that failure; may be empty
 * @param cause sentences on the preemption that a race needs; may be empty
 */
public record Diagnosis(String cell, String scenario, String cause) {}
