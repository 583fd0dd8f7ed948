package dev.glomers.bench.input.workload;

import java.util.List;
import java.util.OptionalInt;

/**
 * The {@code login} or the {@code setup} of a workload: requests that are sent in order, and that are no ops.
 *
 * @param requests empty if the workload has no such key
 * @param isForEachNode whether it is a setup of a single request that each node gets
 * @param loginAfter after how many of its requests a setup logs in; empty if it does not
 */
record Preparation(String key, List<Request> requests, boolean isForEachNode, OptionalInt loginAfter) {
    static final String LOGIN = "login";
    static final String SETUP = "setup";

    Preparation(String key, List<Request> requests, boolean isForEachNode) {
        this(key, requests, isForEachNode, OptionalInt.empty());
    }

    Preparation part(int from, int to) {
        return new Preparation(key, requests.subList(from, to), isForEachNode);
    }
}
