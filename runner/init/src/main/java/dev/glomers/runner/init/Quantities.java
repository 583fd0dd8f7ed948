package dev.glomers.runner.init;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Searches for the numbers with which one write fits and two do not, such as the whole balance. Any number can be such a
 * quantity, in the write or in its set-up. The changes of the reads suggest the values, and the service decides.
 */
record Quantities(Target target, Request write, Reads.Effect effect) {
    private static final int MAX_FIELDS = 4;
    private static final int MAX_FACTORS = 4;
    /** Where the search for a limit that no read shows begins. A much larger quantity could keep a service busy. */
    private static final double LARGEST_BLIND_FACTOR = 1024;

    /** The write with a larger number of its own. */
    Optional<Request> largest() {
        for (Field field : numbersOf(write)) {
            List<Double> factors = factors();
            // A quantity that fits, and whose double does not, cannot fit twice.
            List<Double> halving = Stream.iterate(LARGEST_BLIND_FACTOR, factor -> factor > 1, factor -> factor / 2)
                    .toList();
            Optional<Request> found = Stream.of(
                            factors.stream().filter(each -> each > 0).toList(),
                            factors.stream().filter(each -> each < 0).toList(),
                            write.isUpdate() ? List.<Double>of() : halving)
                    .flatMap(series ->
                            fittingOnce(series.stream().map(factor -> scaled(write, field, factor))).stream())
                    .findFirst();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** The write after a set-up with the smallest supply, or with a price or a cart that takes all there is. */
    Optional<Request> withScarceSetUp() {
        List<Request> changed = new ArrayList<>();
        for (Request step : target.resourcesOf(write)) {
            for (Field field : numbersOf(step)) {
                if (Numbers.sentIn(field, step).orElseThrow() > Limits.MAX_COUNTED) {
                    changed.add(Numbers.with(step, field, 1));
                }
                factors().stream()
                        .filter(factor -> factor > 0)
                        .limit(1)
                        .forEach(factor -> changed.add(scaled(step, field, factor)));
            }
        }
        return changed.stream()
                .limit(MAX_FIELDS)
                .flatMap(step -> fittingOnce(Stream.of(target.draft().withSetUp(write, step))).stream())
                .findFirst();
    }

    private List<Field> numbersOf(Request request) {
        return target.freeFields(request)
                .filter(field -> Numbers.sentIn(field, request).isPresent())
                .sorted(Comparator.comparing(References::looksLikeId))
                .limit(MAX_FIELDS)
                .toList();
    }

    private static Request scaled(Request request, Field field, double factor) {
        return Numbers.with(request, field, Numbers.sentIn(field, request).orElseThrow() * factor);
    }

    /**
     * How many such writes would take a number that has changed to its bound, the largest count first. The bound is zero, or
     * a number beside it, such as a quota. A negative count stands for a write in the other direction.
     */
    private List<Double> factors() {
        List<Double> toZero = new ArrayList<>();
        List<Double> toNeighbour = new ArrayList<>();
        for (Reads.Reading reading : effect.readings()) {
            Map<List<String>, Double> before = numbersIn(reading.before());
            Map<List<String>, Double> after = numbersIn(reading.after());
            before.forEach((pointer, old) -> {
                double step = after.getOrDefault(pointer, old) - old;
                if (step != 0) {
                    toZero.add(-old / step);
                    before.forEach((other, bound) -> {
                        if (step > 0 && bound > old && other.size() == pointer.size()) {
                            toNeighbour.add((bound - old) / step);
                        }
                    });
                }
            });
        }
        toNeighbour.sort(Comparator.reverseOrder());
        return Stream.concat(toZero.stream(), toNeighbour.stream())
                .filter(factor -> factor > 1 || factor < 0)
                .distinct()
                .limit(MAX_FACTORS)
                .sorted(Comparator.comparing(factor -> -Math.abs(factor)))
                .toList();
    }

    private Map<List<String>, Double> numbersIn(Response response) {
        Map<List<String>, Double> numbers = new LinkedHashMap<>();
        response.content()
                .forEach((pointer, value) -> Numbers.parsed(value)
                        .filter(number -> !target.probe().differences().isCurrentTime(number))
                        .ifPresent(number -> numbers.put(pointer, number)));
        return numbers;
    }

    /** The first candidate that the service accepts, if it refuses its repetition. The refused ones use nothing up. */
    private Optional<Request> fittingOnce(Stream<Request> candidates) {
        Round round = target.draft().newRound();
        for (Request candidate :
                candidates.distinct().filter(each -> !each.equals(write)).toList()) {
            if (round.send(candidate).isLike(effect.response())) {
                boolean fitsTwice = round.send(candidate).isLike(effect.response());
                return fitsTwice ? Optional.empty() : Optional.of(candidate);
            }
        }
        return Optional.empty();
    }
}
