package dev.glomers.runner.report.serve;

import dev.glomers.runner.archive.DirectoryName;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Selects a page from a long sequence of items with increasing numbers. Its links are empty if there is no such page.
 */
public final class Pager<T> {
    /** The parameter for the start of a page. */
    static final String FROM = "from";

    private static final long NONE = -1;

    private final long from;
    private final String find;
    private final List<T> items = new ArrayList<>();
    /** The numbers of the last items, as many as a page has, in a ring buffer. */
    private final long[] recent;

    private long count;
    private long previous = NONE;
    private long next = NONE;

    /** All pages search for the same text, and have at most so many items. */
    Pager(long from, String find, int size) {
        this.from = from;
        this.find = find;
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
        return previous == NONE ? "" : address(0);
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
        String search = find.isEmpty() ? "" : "find=" + DirectoryName.encoded(find) + "&";
        return number == NONE ? "" : "?" + search + FROM + "=" + number;
    }
}
