package dev.glomers.runner.experiment.openapi;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** How a client reads the names of all items of a collection. */
final class ListRequest {
    private static final List<String> NEXT_URLS =
            List.of("/next", "/links/next", "/next_page_url", "/nextUrl", "/next_url");
    private static final List<String> CURSORS = List.of(
            "/next_cursor", "/nextCursor", "/nextPageToken", "/next_page_token", "/meta/next_cursor", "/cursor");

    /** A number or an offset that the items of a trial do not reach. */
    private static final int FAR_PAGE = 500;

    private ListRequest() {}

    /** The endpoint with a query that turns off its filters, such as {@code ?state=all}, and starts at the first page. */
    static Endpoint unfiltered(Endpoint list) {
        List<String> query = new ArrayList<>();
        list.query().forEach((name, shape) -> {
            if (shape.choices().contains("all")
                    || name.equals("state") && shape.choices().isEmpty() && shape.is("string")) {
                query.add(name + "=all");
            }
        });
        Optional<String> page = pageParameter(list);
        Shape number = page.map(list.query()::get).orElse(null);
        if (number != null) {
            // Without a number, some services return all items, which the later pages would repeat.
            boolean startsAtZero = number.example().map(String::valueOf).equals(Optional.of("0"));
            query.add(page.get() + (startsAtZero ? "=0" : "=1"));
        }
        return query.isEmpty() ? list : withQuery(list, String.join("&", query));
    }

    /** A request for a page beyond the end of the list, if pages have numbers or offsets. */
    static Optional<Endpoint> beyondEnd(Endpoint list) {
        return pageParameter(list).or(() -> offsetParameter(list)).map(name -> withQuery(list, name + "=" + FAR_PAGE));
    }

    private static Endpoint withQuery(Endpoint list, String query) {
        return new Endpoint(
                list.method(),
                list.base(),
                list.path() + "?" + query,
                list.tags(),
                list.query(),
                Optional.empty(),
                list.body(),
                false,
                list.response());
    }

    /** The place of the names in a response, such as {@code items.*.title}. */
    static Optional<String> namesPlace(JsonNode response, String nameField) {
        return Templates.places(response).keySet().stream()
                .filter(place -> place.matches("([A-Za-z_][\\w-]*\\.)*0\\.([A-Za-z_][\\w-]*\\.)?" + nameField))
                .findFirst()
                .map(place -> place.replaceFirst("(^|\\.)0\\.", "$1*."));
    }

    /** The value of the key {@code pages}. It is empty if there is no sign of pages, and the client then follows links. */
    static Map<String, Object> pages(Endpoint list, JsonNode response) {
        Map<String, Object> pages = new LinkedHashMap<>();
        Optional<String> url = field(response, NEXT_URLS);
        Optional<String> cursor = field(response, CURSORS);
        Optional<String> cursorParameter = parameter(list, "cursor", "after", "pageToken", "page_token");
        if (url.isPresent()) {
            pages.put("url", url.get());
        } else if (cursor.isPresent() && cursorParameter.isPresent()) {
            pages.put("cursor", cursor.get());
            pages.put("parameter", cursorParameter.get());
        } else if (pageParameter(list).isPresent()) {
            pages.put("number", pageParameter(list).get());
        } else {
            offsetParameter(list).ifPresent(name -> pages.put("offset", name));
        }
        return pages;
    }

    private static Optional<String> field(JsonNode response, List<String> pointers) {
        return pointers.stream()
                .filter(pointer ->
                        response.at(pointer).isNull() || response.at(pointer).isString())
                .findFirst()
                .map(pointer -> Templates.reply(pointer.substring(1).replace('/', '.')));
    }

    private static Optional<String> pageParameter(Endpoint list) {
        return parameter(list, "page", "page_number", "pageNumber");
    }

    private static Optional<String> offsetParameter(Endpoint list) {
        return parameter(list, "offset", "skip", "start");
    }

    private static Optional<String> parameter(Endpoint list, String... names) {
        return Stream.of(names).filter(list.query()::containsKey).findFirst();
    }
}
