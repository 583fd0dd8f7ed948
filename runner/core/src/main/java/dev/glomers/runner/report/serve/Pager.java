package dev.glomers.runner.report.serve;

import dev.glomers.runner.archive.DirectoryName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Selects a page from a long sequence of items with increasing numbers. Its links are empty if there is no such page.
 */
public final class Pager<T> {
    /** The parameter for the start of a page. */
    static final String FROM = "from";

    private static final long NONE = -1;

    private final long from;
    private final Map<String, String> filter = new TreeMap<>();
    private final List<T> items = new ArrayList<>();
    /** The numbers of the last items, as many as a page has, in a ring buffer. */
    private final long[] recent;

    private long count;
    private long previous = NONE;
    private long next = NONE;

    /** All pages have the parameters of the filter, and at most so many items. */
    Pager(Request request, List<String> filter, int size) {
        this.from = request.number(FROM);
        filter.forEach(name -> this.filter.put(name, request.parameter(name)));
        this.recent = new long[size];
    }

    /** Adds the next item. Creates it only if it is on the page. */
    void add(long number, Supplier<T> item) {
        if (number >= from && items.size() < recent.length) {
            previous = items.isEmpty() ? lastPage() : previous;
            items.add(item.get());
        } else if (number >= from && next == NONE) {
            next = number;
        }
        recent[(int) (count % recent.length)] = number;
        count++;
    }

    private long lastPage() {
        return count == 0 ? NONE : recent[count < recent.length ? 0 : (int) (count % recent.length)];
    }

    public List<T> items() {
        return items;
    }

    long count() {
        return count;
    }

    public String first() {
        return previous == NONE ? "" : address(Map.of());
    }

    public String previous() {
        return address(previous);
    }

    public String next() {
        return address(next);
    }

    public String last() {
        return next == NONE ? "" : address(lastPage());
    }

    private String address(long number) {
        return number == NONE ? "" : address(Map.of(FROM, Long.toString(number)));
    }

    private String address(Map<String, String> link) {
        Map<String, String> parameters = new TreeMap<>(filter);
        parameters.putAll(link);
        return parameters.entrySet().stream()
                .filter(parameter -> !parameter.getValue().isEmpty())
                .map(parameter ->
                        DirectoryName.encoded(parameter.getKey()) + "=" + DirectoryName.encoded(parameter.getValue()))
                .collect(Collectors.joining("&", "?", ""));
    }
}
