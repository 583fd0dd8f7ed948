package dev.glomers.bench.input.workload;

import dev.glomers.bench.check.standin.DataType;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The data that a check is about, and the requests that read and write it.
 *
 * @param roles the role of each of these requests, by its name
 */
record CheckedData(DataType type, Map<String, String> roles) {
    CheckedData {
        roles = Collections.unmodifiableMap(new LinkedHashMap<>(roles));
    }

    boolean isReadBy(String request) {
        return roles.containsKey(request) && type.reads().contains(roles.get(request));
    }

    boolean isWrittenBy(String request) {
        return roles.containsKey(request) && !isReadBy(request);
    }
}
