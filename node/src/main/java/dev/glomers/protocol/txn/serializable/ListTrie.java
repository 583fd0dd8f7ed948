package dev.glomers.protocol.txn.serializable;

import dev.glomers.protocol.txn.TxnStep;
import dev.glomers.protocol.txn.serializable.ListTrie.Page.Branch;
import dev.glomers.protocol.txn.serializable.ListTrie.Page.Leaf;
import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One version of all lists: an immutable hash trie. A branch has one child for each digit of a key's hash. A leaf
 * contains up to {@code fanOut} lists, and becomes a branch when there are more. An append creates one new page per
 * level, of which there are about log(keys) / log(fanOut).
 *
 * @param root null if there are no lists
 * @param fanOut the number of children of a branch. All nodes must use the same, always
 * @param pages the cached pages
 */
record ListTrie(@Nullable Link root, int fanOut, Map<Link.Stored, Page> pages) {
    private static final long HASHES = 1L << 32;

    /**
     * The first page that must be fetched before this list can be read or changed. Empty if all pages are in the cache.
     */
    Optional<Link.Stored> missing(Key key) {
        return find(key) instanceof Link.Stored stored ? Optional.of(stored) : Optional.empty();
    }

    /** Returns JSON's null if the list has no values. The result must not be changed. */
    JsonNode read(Key key) {
        Link found = find(key);
        ArrayNode list =
                found != null && page(found) instanceof Leaf leaf ? leaf.lists().get(key.text()) : null;
        return list == null ? NullNode.instance : list;
    }

    /** The leaf for this key, or the first page on the way there that is not in the cache; null if there is no leaf. */
    private @Nullable Link find(Key key) {
        Link link = root;
        for (long digits = key.hash(); link != null; digits /= fanOut) {
            Page page = link instanceof Link.Stored stored ? pages.get(stored) : (Page) link;
            if (!(page instanceof Branch branch)) {
                return page == null ? link : page;
            }
            link = branch.children().get(digit(digits));
        }
        return null;
    }

    /**
     * Executes a transaction, and returns the version after it. Adds its steps to the result, with the values that
     * they have read.
     */
    ListTrie execute(List<TxnStep> transaction, ArrayNode result) {
        ListTrie lists = this;
        for (TxnStep step : transaction) {
            Key key = Key.of(step.key());
            if (step.isRead()) {
                result.add(step.withValue(lists.read(key)).toJson());
            } else {
                lists = lists.append(key, step.value());
                result.add(step.toJson());
            }
        }
        return lists;
    }

    /** Returns a new version, in which the list has one more value at its end. */
    ListTrie append(Key key, JsonNode value) {
        JsonNode before = read(key);
        ArrayNode list = before instanceof ArrayNode there ? there.deepCopy() : JsonNodeFactory.instance.arrayNode();
        return new ListTrie(put(root, key, list.add(value), 1), fanOut, pages);
    }

    /**
     * A copy of a page with this list. A hash, divided by {@code scale}, the fan-out to the power of the depth, gives
     * the digits below.
     */
    private Page put(@Nullable Link link, Key key, ArrayNode list, long scale) {
        if (link == null) {
            SortedMap<String, ArrayNode> first = new TreeMap<>();
            first.put(key.text(), list);
            return new Leaf(Collections.unmodifiableSortedMap(first));
        }
        if (page(link) instanceof Branch there) {
            return withChild(there, key, list, scale);
        }
        Leaf leaf = (Leaf) page(link);
        SortedMap<String, ArrayNode> lists = new TreeMap<>(leaf.lists());
        lists.put(key.text(), list);
        // Keys with equal hashes stay in one leaf.
        if (lists.size() <= fanOut || scale >= HASHES) {
            return new Leaf(Collections.unmodifiableSortedMap(lists));
        }
        Branch branch = new Branch(Collections.nCopies(fanOut, null));
        for (Map.Entry<String, ArrayNode> each : lists.entrySet()) {
            branch = withChild(branch, new Key(each.getKey()), each.getValue(), scale);
        }
        return branch;
    }

    private Branch withChild(Branch branch, Key key, ArrayNode list, long scale) {
        List<@Nullable Link> children = new ArrayList<>(branch.children());
        int digit = digit(key.hash() / scale);
        children.set(digit, put(children.get(digit), key, list, scale * fanOut));
        return new Branch(Collections.unmodifiableList(children));
    }

    private int digit(long digits) {
        return (int) (digits % fanOut);
    }

    private Page page(Link link) {
        Page page = link instanceof Link.Stored stored ? pages.get(stored) : (Page) link;
        if (page == null) {
            throw new IllegalStateException("a page is not in the cache: " + link);
        }
        return page;
    }

    /** A link to a page: stored in a segment, or new. */
    sealed interface Link permits Link.Stored, Page {
        /** A page, by its position in a segment. */
        record Stored(String segment, int index) implements Link {
            static Stored of(String text) {
                int colon = text.lastIndexOf(':');
                return new Stored(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
            }

            String text() {
                return segment + ":" + index;
            }
        }
    }

    /** A page of the tree. Pages never change: an append creates new pages from the leaf up to the root. */
    sealed interface Page extends Link {
        /** Some lists, by the texts of their keys. */
        record Leaf(SortedMap<String, ArrayNode> lists) implements Page {}

        /** The pages of the next level; null where there are no keys. */
        record Branch(List<@Nullable Link> children) implements Page {}
    }

    /**
     * The key of a list: any JSON. 1 and "1" are different keys, and the order of an object's fields does not matter.
     *
     * @param text the same for equal keys, on every node
     */
    record Key(String text) {
        static Key of(JsonNode json) {
            return new Key(Json.text(sorted(json)));
        }

        /** A number from 0 to 2^32 - 1, the same on every node. */
        long hash() {
            // Java specifies a string's hash code. The rest is MurmurHash3's finalizer, which spreads similar keys.
            int hash = text.hashCode();
            hash = (hash ^ (hash >>> 16)) * 0x85ebca6b;
            hash = (hash ^ (hash >>> 13)) * 0xc2b2ae35;
            return Integer.toUnsignedLong(hash ^ (hash >>> 16));
        }

        private static JsonNode sorted(JsonNode json) {
            if (json instanceof ArrayNode array) {
                ArrayNode sorted = Json.array();
                array.forEach(each -> sorted.add(sorted(each)));
                return sorted;
            }
            if (json instanceof ObjectNode object) {
                ObjectNode sorted = Json.object();
                object.propertyNames().stream().sorted().forEach(name -> sorted.set(name, sorted(object.path(name))));
                return sorted;
            }
            return json;
        }
    }
}
