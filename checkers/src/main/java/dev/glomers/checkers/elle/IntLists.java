package dev.glomers.checkers.elle;

/** Many short lists of ints, stored in three shared arrays to save memory. */
final class IntLists {
    private static final int NONE = -1;

    /** For each list the index of its last element. */
    private final IntList last = new IntList();

    private final IntList elements = new IntList();
    /** For each element the index of the one before it in its list. */
    private final IntList previous = new IntList();

    /** @param list its number, from 0 */
    void add(int list, int element) {
        while (last.size() <= list) {
            last.add(NONE);
        }
        previous.add(last.get(list));
        last.set(list, elements.size());
        elements.add(element);
    }

    /** The elements of a list, the last one first. Empty if nothing was added to this number. */
    IntList get(int list) {
        IntList found = new IntList();
        int index = list >= 0 && list < last.size() ? last.get(list) : NONE;
        while (index != NONE) {
            found.add(elements.get(index));
            index = previous.get(index);
        }
        return found;
    }
}
