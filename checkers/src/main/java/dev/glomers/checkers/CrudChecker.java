package dev.glomers.checkers;

import static dev.glomers.checkers.SetChecker.LOST_ELEMENT;
import static dev.glomers.checkers.SetFullChecker.DUPLICATE_VALUE;
import static dev.glomers.checkers.SetWithRemovalChecker.RESURRECTED_ELEMENT;
import static dev.glomers.checkers.UniqueIdsChecker.DUPLICATE_ID;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpEdn;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a collection whose items have a name that the client chooses, and an id that the service chooses. A {@code
 * create} sends a name and returns an id. A {@code read} and a {@code delete} are about the item that their process has
 * created last, and the read returns its name, or null. A {@code list} returns the names of all items.
 *
 * <p>Several creations may send the same name, which then stands for a unique field or an idempotency key. Such a name
 * must never have two items, but the checker cannot know when it must have one.
 */
public final class CrudChecker implements Checker {
    /** An acknowledged creation, and what its process did with the item. */
    private static final class Item {
        private final Op created;
        private final String name;
        private @Nullable Op deletionSent;
        private @Nullable Op deleted;

        Item(Op invocation, Op created) {
            this.created = created;
            this.name = Edn.display(invocation.value());
        }

        String id() {
            return Edn.display(created.value());
        }

        /** Whether no client had asked to delete the item when this op ended. */
        boolean outlives(Op op) {
            return deletionSent == null || deletionSent.index() > op.index();
        }

        String story() {
            return name + " was created at " + OpText.time(created);
        }
    }

    @Override
    public Verdict check(History history) {
        Errors errors = new Errors(LOST_ELEMENT, RESURRECTED_ELEMENT, DUPLICATE_VALUE, DUPLICATE_ID);
        Map<String, Long> creations = history.clientOps()
                .filter(op -> op.isInvocation("create"))
                .collect(Collectors.groupingBy(
                        op -> Edn.display(op.value()), LinkedHashMap::new, Collectors.counting()));
        List<Item> items = new ArrayList<>();
        Map<Integer, Item> lastOfProcess = new LinkedHashMap<>();
        for (Op op : history.clientOps().toList()) {
            Item item = lastOfProcess.get(op.process());
            if (op.isOk("create")) {
                Item created = new Item(history.invocation(op).orElseThrow(), op);
                items.add(created);
                lastOfProcess.put(op.process(), created);
            } else if (item == null) {
                continue;
            } else if (op.isInvocation("delete") && item.deletionSent == null && history.end(op) != OpType.FAIL) {
                item.deletionSent = op;
            } else if (op.isOk("delete")) {
                item.deleted = op;
            } else if (op.isOk("read") && Objects.equals(creations.get(item.name), 1L)) {
                checkRead(item, op, errors);
            }
        }
        checkDuplicates(items, errors);
        history.clientOps()
                .filter(op -> op.isOk("list"))
                .reduce((first, second) -> second)
                .ifPresent(last -> checkList(last, history.began(last), items, creations, errors));
        return errors.verdict(Edn.map("item-count", (long) items.size()));
    }

    private static void checkRead(Item item, Op read, Errors errors) {
        boolean isFound = read.value() != null && Edn.display(read.value()).equals(item.name);
        if (!isFound && item.deletionSent == null) {
            String found = read.value() == null ? "nothing" : OpText.value(read.value());
            errors.addWithTwoOps(
                    LOST_ELEMENT,
                    item.story() + ", but a read of its id " + item.id() + " at " + OpText.time(read) + " found "
                            + found + ".",
                    item.created,
                    read);
        } else if (isFound && item.deleted != null) {
            errors.addWithTwoOps(
                    RESURRECTED_ELEMENT,
                    item.name + " was deleted at " + OpText.time(item.deleted) + ", but a read at " + OpText.time(read)
                            + " still found it.",
                    item.deleted,
                    read);
        }
    }

    /** A service may use a name or an id again after a deletion, so only items that exist at the same time count. */
    private static void checkDuplicates(List<Item> items, Errors errors) {
        Map<String, Item> byName = new LinkedHashMap<>();
        Map<String, Item> byId = new LinkedHashMap<>();
        for (Item item : items) {
            if (item.created.value() == null) {
                continue;
            }
            Item namesake = byName.put(item.name, item);
            if (namesake != null
                    && namesake.outlives(item.created)
                    && !namesake.id().equals(item.id())) {
                errors.addWithTwoOps(
                        DUPLICATE_VALUE,
                        namesake.story() + " with the id " + namesake.id() + ", and again at "
                                + OpText.time(item.created) + " with the id " + item.id() + ".",
                        namesake.created,
                        item.created);
            }
            Item other = byId.put(item.id(), item);
            if (other != null && other.outlives(item.created) && !other.name.equals(item.name)) {
                errors.addWithTwoOps(
                        DUPLICATE_ID,
                        other.story() + " with the id " + item.id() + ", and " + item.name + " got the same id at "
                                + OpText.time(item.created) + ".",
                        other.created,
                        item.created);
            }
        }
    }

    /** @param began the index of the list's invocation */
    private static void checkList(Op list, int began, List<Item> items, Map<String, Long> creations, Errors errors) {
        Collection<?> names = list.elements("a list of names");
        Map<String, Long> listed = names.stream()
                .map(Edn::display)
                .collect(Collectors.groupingBy(Function.identity(), LinkedHashMap::new, Collectors.counting()));
        String theList = "the list at " + OpText.time(list);
        for (Item item : items) {
            if (!Objects.equals(creations.get(item.name), 1L)) {
                continue;
            }
            boolean isListed = listed.containsKey(item.name);
            if (!isListed && item.created.index() < began && item.outlives(list)) {
                errors.addWithTwoOps(
                        LOST_ELEMENT, item.story() + ", but " + theList + " lacks it.", item.created, list);
            } else if (isListed && item.deleted != null && item.deleted.index() < began) {
                errors.addWithTwoOps(
                        RESURRECTED_ELEMENT,
                        item.name + " was deleted at " + OpText.time(item.deleted) + ", but " + theList
                                + " still has it.",
                        item.deleted,
                        list);
            }
        }
        listed.forEach((name, count) -> {
            if (count > 1 && creations.containsKey(name)) {
                Stream<Op> created =
                        items.stream().filter(item -> item.name.equals(name)).map(item -> item.created);
                errors.add(
                        DUPLICATE_VALUE,
                        name + " is " + count + " times in " + theList + ".",
                        OpEdn.toTagged(list),
                        Stream.concat(Stream.of(list), created)
                                .limit(Anomaly.MAX_OPS)
                                .toArray(Op[]::new));
            }
        });
    }
}
