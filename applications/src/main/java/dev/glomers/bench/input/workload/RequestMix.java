package dev.glomers.bench.input.workload;

import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Mix;
import dev.glomers.bench.workload.generator.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Takes each op from a random request, unless the previous one names the next in {@code with}.
 *
 * @param requests the request of each generator
 * @param generators none of them ends
 * @param rival the request that must come next
 */
record RequestMix(Seed seed, List<Request> requests, List<Generator> generators, Optional<String> rival)
        implements Generator {

    private static final int NONE = -1;

    static Generator of(Seed seed, List<Request> requests, List<Generator> generators) {
        return requests.isEmpty() ? Generators.none() : new RequestMix(seed, requests, generators, Optional.empty());
    }

    @Override
    public Step next(Context context) {
        int turn = rival.isPresent()
                ? requests.stream().map(Request::name).toList().indexOf(rival.get())
                : context.mix().map(this::draw).orElseGet(() -> seed.below(generators.size()));
        if (turn == NONE) {
            return Step.pending();
        }
        // A rival brings none of its own, so that two requests can name each other.
        Optional<String> next =
                rival.isPresent() ? Optional.empty() : requests.get(turn).with();
        return generators.get(turn).next(context).then(rest -> {
            List<Generator> advanced = new ArrayList<>(generators);
            advanced.set(turn, rest);
            return new RequestMix(seed.next(), requests, advanced, next);
        });
    }

    /** The index of a generator, or {@link #NONE} if the mix allows no request. */
    private int draw(Mix mix) {
        List<String> names = requests.stream().map(Request::name).toList();
        List<String> lots = new ArrayList<>();
        for (String name : names.stream().distinct().toList()) {
            lots.addAll(Collections.nCopies(mix.weight(name, effect(requests.get(names.indexOf(name)))), name));
        }
        if (lots.isEmpty()) {
            return NONE;
        }
        String drawn = seed.oneOf(lots);
        return seed.fork("copy")
                .oneOf(IntStream.range(0, names.size())
                        .filter(i -> names.get(i).equals(drawn))
                        .boxed()
                        .toList());
    }

    private static Mix.Effect effect(Request request) {
        if (request.isReadOnly()) {
            return Mix.Effect.READ;
        }
        return request.value().draw(new Seed(0), 0, 0, 0) == null ? Mix.Effect.MAINTENANCE : Mix.Effect.WRITE;
    }
}
