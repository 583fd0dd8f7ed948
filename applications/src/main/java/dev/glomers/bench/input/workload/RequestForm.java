package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.ClientProtocol;
import dev.glomers.bench.client.RequestSpec;
import dev.glomers.bench.client.Schema;
import java.util.Map;
import java.util.Optional;

/** Who performs a {@link Request} of a workload, and how. */
sealed interface RequestForm {
    /** The fields that a successful response must have. */
    default Map<String, Schema> responseFields() {
        return Map.of();
    }

    /**
     * A client sends the request.
     *
     * @param number that of the request among the {@link ProtocolRequests} of its protocol
     */
    record Sent(ClientProtocol<?> protocol, int number, RequestSpec spec) implements RequestForm {
        @Override
        public Map<String, Schema> responseFields() {
            return spec.responseFields();
        }
    }

    /** The client sends nothing, and reads the effects that the mock with the request's name has recorded. */
    record MockEffects(Optional<String> undoneRoute) implements RequestForm {}

    /** The user's own client sends the request, and reports its result. */
    record Reported() implements RequestForm {}
}
