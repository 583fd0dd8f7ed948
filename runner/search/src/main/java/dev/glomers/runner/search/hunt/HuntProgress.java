package dev.glomers.runner.search.hunt;

import java.time.Duration;

/**
 * How far a hunt has come.
 *
 * @param testedItems those of the checklist's items that have passed, failed or are known
 * @param timeLeft until the hunt's first limit, or until its checklist is done if it goes on for that
 */
public record HuntProgress(long testedItems, long items, Duration timeLeft) {}
