package dev.glomers.bench.client;

import dev.glomers.bench.client.template.Template;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A successful response, as the templates of a workload file see it. */
public interface Response {
    /**
     * The value of the op if the request has no {@code result}.
     *
     * @param sent the value with which the op began
     * @param isOneValue whether a check expects a single value from the request, and not a list
     */
    @Nullable
    Object defaultResult(@Nullable Object sent, boolean isOneValue);

    /** Adds the variables that {@code result} can use, such as {@code $reply}. */
    void addVariables(Map<String, @Nullable Object> variables);

    /** Whether the response says that there is no value. */
    default boolean isAbsent() {
        return false;
    }

    /**
     * The request for the rest of a list that this response has only a page of.
     *
     * @param page the result of this response
     * @param total the number of items on this page and the earlier ones
     */
    default Optional<NextPage> nextPage(List<?> page, int total) {
        return Optional.empty();
    }

    /**
     * @param values as in {@link Transport#send}
     * @param isGuess whether the server has not said that there is such a page
     */
    record NextPage(JsonNode values, boolean isGuess) {}

    /** A response that is a single value, which is both {@code $reply} and the default result. */
    record Value(JsonNode reply) implements Response {
        @Override
        public @Nullable Object defaultResult(@Nullable Object sent, boolean isOneValue) {
            return JsonEdn.exactValue(reply);
        }

        @Override
        public void addVariables(Map<String, @Nullable Object> variables) {
            variables.put(Template.REPLY, JsonEdn.exactValue(reply));
        }
    }
}
