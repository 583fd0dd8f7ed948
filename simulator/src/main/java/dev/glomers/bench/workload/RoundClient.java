package dev.glomers.bench.workload;

import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.checkers.history.Op;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client of a workload with the check {@code serial}. The round, and not the client, keeps the results of requests. */
public interface RoundClient extends WorkloadClient {
    /**
     * What the rounds need to know of a request.
     *
     * @param needs the requests whose results it uses, or that it follows
     * @param target the path without its query, with a star for each variable; empty for a database
     * @param hasFixedUrl whether it is an HTTP request whose path and query are the same in all rounds
     * @param varies whether two such requests can have different values
     */
    record Outline(
            String name,
            boolean isRead,
            int weight,
            List<String> needs,
            String target,
            boolean hasFixedUrl,
            boolean varies) {}

    /**
     * What makes one sending of a request differ from the others.
     *
     * @param choice the index of the value that it takes from each range or choice
     */
    record Values(long unique, int choice) {}

    /**
     * A request with its variables filled in.
     *
     * @param uniqueTexts the forms in which it has its unique number
     * @param captured gets its result and its captures, if it succeeds and has all of them
     */
    record Call(
            String summary,
            List<String> uniqueTexts,
            Consumer<Exchange> send,
            Map<String, @Nullable Object> captured) {}

    /** By their names, in the order of the file. */
    Map<String, Outline> requests();

    /** False if the user has turned the kills off. */
    boolean allowsKills();

    /** The writes and reads whose data need not survive a restart. */
    List<String> volatileRequests();

    /** Logs in for all clients. */
    void logIn(Exchange exchange);

    /** Tells all clients that a server has started again, and so may have lost their session. */
    void noteRestart();

    /** How many requests of all clients have been interrupted by a new login or a rate limit. */
    int repetitions();

    /** Returns what puts the session's cookies back as they are now. */
    Runnable saveCookies();

    /** Whether these results have all the fields that a request uses of them. */
    boolean resolves(String request, Map<String, @Nullable Object> results);

    /** @param known what the requests of the round have captured */
    Call prepare(String request, Values values, Map<String, @Nullable Object> known);

    @Override
    default void invoke(Op op, Exchange exchange) {
        exchange.refuse("the check serial sends its requests itself");
    }
}
