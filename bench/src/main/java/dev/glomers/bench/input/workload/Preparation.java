package dev.glomers.bench.input.workload;

import java.util.List;

/**
 * The {@code login} or the {@code setup} of a workload: requests that are sent in order, and that are no ops.
 *
 * @param requests empty if the workload has no such key
 * @param isForEachNode whether it is a setup of a single request that each node gets
 */
record Preparation(String key, List<Request> requests, boolean isForEachNode) {
    static final String LOGIN = "login";
    static final String SETUP = "setup";
}
