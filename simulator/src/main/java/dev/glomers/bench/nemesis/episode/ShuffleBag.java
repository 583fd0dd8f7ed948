package dev.glomers.bench.nemesis.episode;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

/** Draws without replacement, so that even a short test has most of the choices. */
final class ShuffleBag<T> {
    private final List<T> drawn = new ArrayList<>();
    private final RandomGenerator random;

    ShuffleBag(RandomGenerator random) {
        this.random = random;
    }

    /** @param weight how many copies of a choice the bag has in this situation. If it has none at all, the first choice is taken */
    T draw(List<T> choices, ToIntFunction<T> weight) {
        List<T> possible = new ArrayList<>();
        choices.forEach(choice -> possible.addAll(Collections.nCopies(weight.applyAsInt(choice), choice)));
        if (possible.isEmpty()) {
            return choices.get(0);
        }
        List<T> left = new ArrayList<>(possible);
        drawn.forEach(left::remove);
        if (left.isEmpty()) {
            drawn.removeAll(possible);
            left.addAll(possible);
        }
        T next = left.get(random.nextInt(left.size()));
        drawn.add(next);
        return next;
    }
}
