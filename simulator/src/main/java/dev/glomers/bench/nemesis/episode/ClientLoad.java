package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Mix;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * What the clients send during a part of an episode. They always send the follow-up of a request, such as the release of
 * a lock.
 *
 * @param mix empty for the weights of the workload
 * @param sparedNodes those that get no requests
 * @param allowsWrites if not, a workload that cannot follow the mix sends nothing
 */
record ClientLoad(Optional<Mix> mix, List<String> sparedNodes, boolean allowsWrites) {
    static final ClientLoad USUAL = new ClientLoad(Optional.empty(), List.of(), true);
    static final ClientLoad SILENCE = only(List.of());
    static final ClientLoad READS = only(List.of(Mix.Effect.READ));
    static final ClientLoad NO_WRITES = only(List.of(Mix.Effect.READ, Mix.Effect.MAINTENANCE));

    static final ClientLoad NO_READS = only(List.of(Mix.Effect.WRITE, Mix.Effect.MAINTENANCE));

    /** Favors maintenance, and sends all other requests equally often. */
    static final ClientLoad MAINTENANCE =
            new ClientLoad(Optional.of((request, effect) -> effect == Mix.Effect.MAINTENANCE ? 2 : 1), List.of(), true);

    private static final int FAVORED_WEIGHT = 4;
    private static final int DOMINANT_WEIGHT = 32;

    private static ClientLoad only(List<Mix.Effect> effects) {
        return new ClientLoad(
                Optional.of((request, effect) -> effects.contains(effect) ? 1 : 0),
                List.of(),
                effects.contains(Mix.Effect.WRITE));
    }

    /** Sends only those of these requests that are maintenance. Any other might write a damaged page again. */
    static ClientLoad retrying(List<String> requests) {
        Mix mix = (request, effect) -> effect == Mix.Effect.MAINTENANCE && requests.contains(request) ? 1 : 0;
        return new ClientLoad(Optional.of(mix), List.of(), false);
    }

    /** Favors a random half of the requests, however rare they usually are. */
    static ClientLoad skewed(Seed seed) {
        Mix mix = (request, effect) -> seed.fork(request).below(2) == 0 ? FAVORED_WEIGHT : 1;
        return new ClientLoad(Optional.of(mix), List.of(), true);
    }

    /** Sends mostly the matching requests, or all equally often if none matches. */
    static ClientLoad mostly(BiPredicate<String, Mix.Effect> matches) {
        Mix mix = (request, effect) -> matches.test(request, effect) ? DOMINANT_WEIGHT : 1;
        return new ClientLoad(Optional.of(mix), List.of(), true);
    }

    ClientLoad sparing(List<String> nodes) {
        return new ClientLoad(mix, nodes, allowsWrites);
    }
}
