package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.template.UnresolvedVariables.Filled;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Turns the responses to one op into its result. If the op reads a list that has pages, it reads and joins all of them. */
final class PagedRead {
    private static final int MAX_PAGES = 2_000;

    private final Request request;
    private final Map<String, @Nullable Object> variables;
    private final RequestSender sender;
    private final Mistakes mistakes;
    private final Exchange exchange;
    private final boolean isFinal;
    private final List<@Nullable Object> items = new ArrayList<>();
    private final Set<@Nullable Object> seen = new LinkedHashSet<>();
    private List<?> previous = List.of();
    private int pages;

    /** @param isFinal whether no client writes during the op */
    PagedRead(
            Request request,
            Map<String, @Nullable Object> variables,
            RequestSender sender,
            Mistakes mistakes,
            Exchange exchange,
            boolean isFinal) {
        this.request = request;
        this.variables = variables;
        this.sender = sender;
        this.mistakes = mistakes;
        this.exchange = exchange;
        this.isFinal = isFinal;
    }

    /** If a page is unusable or does not arrive, the exchange ends without a call of {@code done}, since a part of the list would look like a loss. */
    void begin(Response first, Consumer<@Nullable Object> done) {
        accept(first, false, done);
    }

    private void accept(Response response, boolean isGuess, Consumer<@Nullable Object> done) {
        Filled result = sender.result(request, variables, response);
        if (result.problem().isPresent()) {
            exchange.unusableReply(result.problem().get());
            return;
        }
        if (pages == 0 && !(request.isReadOnly() && result.value() instanceof List)) {
            done.accept(result.value());
            return;
        }
        if (result.value() != null && !(result.value() instanceof List) || response.isAbsent() && !isGuess) {
            exchange.unusableReply("page " + (pages + 1) + " is no list");
            return;
        }
        List<?> page = result.value() instanceof List<?> list ? list : List.of();
        // Beyond the end, some services repeat the last page.
        if (isGuess && page.equals(previous)) {
            if (pages == 1) {
                String cause = "The second page of " + request.name() + " was equal to the first";
                mistakes.count(
                        cause,
                        Sentences.withHint(
                                cause, "if the list has more items, correct the name of the parameter below pages"));
            }
            done.accept(items);
            return;
        }
        add(page);
        Optional<Response.NextPage> next = response.nextPage(page, items.size());
        if (next.isEmpty()) {
            done.accept(items);
        } else if (pages == MAX_PAGES) {
            String cause = request.name() + " has more than " + MAX_PAGES + " pages";
            mistakes.count(
                    cause,
                    Sentences.withHint(cause, "ask for larger pages, or correct pages if they lead in a circle"));
            exchange.unusableReply(cause);
        } else {
            exchange.call(
                    sender.prepare(request, next.get().values(), exchange.client()),
                    later -> accept(later, next.get().isGuess(), done));
        }
    }

    /** An insertion between two requests moves items to the next page, so only a final read proves that an item on two pages exists twice. */
    private void add(List<?> page) {
        for (Object item : page) {
            if (!seen.contains(item)) {
                items.add(item);
            }
        }
        previous = page;
        if (!isFinal) {
            seen.addAll(page);
        }
        pages++;
    }
}
