package dev.glomers.bench.workload;

import java.util.List;

/**
 * A check, and the requests that it looks at.
 *
 * @param check the name of a library checker, of one of Maelstrom's workloads, or of a class
 * @param needsShortHistory whether each indeterminate write can multiply the time that the check takes
 */
public record CheckScope(String check, List<String> requests, boolean needsShortHistory) {
    public CheckScope {
        requests = List.copyOf(requests);
    }

    public CheckScope(String check, List<String> requests) {
        this(check, requests, false);
    }
}
