package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Makes a read return all items of a list, which grows with each round. */
final class Paging {
    private static final List<String> NEXT_URLS = List.of("next", "links.next", "next_page_url", "nextUrl", "next_url");
    private static final List<String> CURSORS =
            List.of("next_cursor", "nextCursor", "nextPageToken", "next_page_token", "meta.next_cursor", "cursor");

    /** A number or an offset that the items of an exploration do not reach. */
    private static final long FAR_PAGE = 5000;

    private static final long PAGE_SIZE = 100;

    private Paging() {}

    /** Turns off filters that are on by default, as {@code ?state=all} does. */
    static Request unfiltered(Request read) {
        Request all = read;
        for (Field field : Field.of(read.operation())) {
            if (field.schema().choices().contains("all") && !field.isSentIn(read)) {
                all = all.with(field.pointer(), "all");
            }
        }
        return all;
    }

    static Request whole(Request read, Round round) {
        Request large = parameter(read, "limit|per-page|page-size|size")
                .or(() -> observedSize(read, round))
                .map(size -> read.with(size.pointer(), Numbers.within(size.schema(), PAGE_SIZE)))
                .flatMap(each -> round.firstAccepted(List.of(each)))
                .orElse(read);
        Object body = round.send(large).body();
        return Ids.listIn(body)
                .flatMap(pointer -> paged(large.handled("result", Templates.variable("reply", pointer)), body, round))
                .orElse(large);
    }

    private static Optional<Request> paged(Request list, Object body, Round round) {
        Optional<String> url = field(body, NEXT_URLS);
        Optional<String> cursor = field(body, CURSORS);
        Optional<Field> after = parameter(list, "cursor|after|page-token");
        if (url.isPresent()) {
            return Optional.of(list.handled("pages", Map.of("url", url.get())));
        }
        if (cursor.isPresent() && after.isPresent()) {
            return Optional.of(list.handled(
                    "pages",
                    new TreeMap<>(Map.of(
                            "cursor", cursor.get(), "parameter", after.get().name()))));
        }
        Optional<Field> number = parameter(list, "page|page-number");
        return number.or(() -> parameter(list, "offset|skip|start"))
                .or(() -> observedOffset(list, round))
                .map(counter -> {
                    // Without a number, some services return all items, which the later pages would repeat.
                    long first = number.isPresent() ? findFirstPage(list, counter, round) : 0;
                    Request paged = list.with(counter.pointer(), first)
                            .handled("pages", Map.of(number.isPresent() ? "number" : "offset", counter.name()));
                    int beyond =
                            round.send(list.with(counter.pointer(), FAR_PAGE)).status();
                    return beyond / 100 == 4 ? paged.handled("absent", beyond) : paged;
                });
    }

    /** A service that counts from 1 refuses page 0, leaves it empty, or begins it as it does page 1. */
    private static long findFirstPage(Request list, Field number, Round round) {
        Request atZero = list.with(number.pointer(), 0L);
        List<Object> zero = round.send(atZero).isOk() ? items(atZero, round) : List.of();
        Request atOne = list.with(number.pointer(), 1L);
        List<Object> one = round.send(atOne).isOk() ? items(atOne, round) : List.of();
        if (zero.isEmpty() && one.isEmpty()) {
            return number.schema().examples().contains(0L) ? 0 : 1;
        }
        if (one.isEmpty()) {
            return 0;
        }
        if (zero.isEmpty() || zero.contains(one.get(0))) {
            return 1;
        }
        // Items that change with each read would make any two pages differ.
        return items(list, round).indexOf(zero.get(0)) == 0 ? 0 : 1;
    }

    /** Whatever its name, the size of a page is the parameter with which a list has its first item, and then its first two. */
    private static Optional<Field> observedSize(Request list, Round round) {
        for (Field field : numericParameters(list)) {
            List<Object> two = items(list.with(field.pointer(), 2L), round);
            if (two.size() != 2) {
                continue;
            }
            if (items(list.with(field.pointer(), 1L), round).equals(two.subList(0, 1))) {
                return Optional.of(field);
            }
        }
        return Optional.empty();
    }

    /** Likewise, an offset skips that many items. */
    private static Optional<Field> observedOffset(Request list, Round round) {
        for (Field field : numericParameters(list)) {
            List<Object> rest = items(list.with(field.pointer(), 2L), round);
            int skipped = rest.isEmpty() ? 0 : items(list, round).indexOf(rest.get(0));
            if (skipped == 2) {
                return Optional.of(field);
            }
        }
        return Optional.empty();
    }

    private static List<Field> numericParameters(Request read) {
        return Field.of(read.operation()).stream()
                .filter(each -> each.isIn(Request.QUERY) && each.isNumber() && !each.isSentIn(read))
                .toList();
    }

    private static List<Object> items(Request list, Round round) {
        Object body = round.send(list).body();
        return List.copyOf(Trees.children(Ids.listIn(body)
                        .flatMap(pointer -> Trees.at(body, pointer))
                        .orElse(null))
                .values());
    }

    private static Optional<String> field(Object body, List<String> paths) {
        return paths.stream()
                .map(path -> List.of(path.split("\\.", -1)))
                .filter(pointer -> Trees.at(body, pointer)
                        .filter(value -> value instanceof String || value.equals(Trees.NULL))
                        .isPresent())
                .findFirst()
                .map(pointer -> Templates.variable("reply", pointer));
    }

    private static Optional<Field> parameter(Request read, String names) {
        return Field.of(read.operation()).stream()
                .filter(each ->
                        each.isIn(Request.QUERY) && Words.of(each.name()).matches(names))
                .findFirst();
    }
}
