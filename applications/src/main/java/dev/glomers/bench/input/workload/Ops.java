package dev.glomers.bench.input.workload;

import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.bench.workload.generator.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Generates the operations of a workload from a YAML file. {@link FinalOps} generates those at the end of a test. */
final class Ops {

    private Ops() {}

    /**
     * Mixes all requests that may be sent at any time, by their weights. The caller adds the rate and the time limit.
     *
     * @param sameRole the requests that a check can't tell from a given one, including that one. They share the numbers
     *     of {@code $unique}
     */
    static Generator usual(Seed seed, Collection<Request> requests, Function<String, List<String>> sameRole) {
        List<Generator> each = new ArrayList<>();
        List<Request> sources = new ArrayList<>();
        for (Request request : requests.stream().filter(Request::isUsual).toList()) {
            List<String> sharers = sameRole.apply(request.name());
            LongUnaryOperator unique = number -> number * sharers.size() + sharers.indexOf(request.name());
            for (int copy = 0; copy < request.weight(); copy++) {
                each.add(of(seed.fork(request.name() + " " + copy), request, copy, unique));
                sources.add(request);
            }
        }
        return RequestMix.of(seed.fork("mix"), sources, each);
    }

    /**
     * Generates endless operations of one request.
     *
     * @param number counts the operations of this request. A request with a weight has several generators, which take
     *     turns
     * @param unique turns that number into the value of {@code $unique}
     */
    private static Generator of(Seed seed, Request request, long number, LongUnaryOperator unique) {
        Seed own = seed.fork("op " + number / request.weight());
        return context -> drawn(Plan.invoke(request.name(), null), request, own, unique.applyAsLong(number), context)
                .then(last -> of(seed, request, number + request.weight(), unique));
    }

    /** Assigns the operation to a client, and only then draws its value, since the value may name that client. */
    static Step drawn(Plan plan, Request request, Seed seed, long unique, Context context) {
        return plan.fill(context, Generators.none())
                .with(
                        sent -> {
                            int client = context.threads().threadOf(sent.process());
                            return sent.withValue(request.value().draw(seed, unique, sent.process(), client));
                        },
                        rest -> rest);
    }

    /** Gives each op one of a number of keys. A key is replaced by a new one after some writes that did not fail. */
    static Generator keyed(
            Seed seed,
            int keys,
            int writesPerKey,
            Predicate<String> isWrite,
            Predicate<String> hasRival,
            Generator ops) {
        return KeyedOps.of(seed, keys, writesPerKey, isWrite, hasRival, ops);
    }

    /**
     * Returns {@code [key value]}, the form that {@code jepsen.independent} gives to the value of an operation on a
     * key.
     */
    static List<@Nullable Object> withKey(@Nullable Object key, @Nullable Object value) {
        return Collections.unmodifiableList(Arrays.asList(key, value));
    }

    /** Lets a client follow up a successful op with another one, a random time of up to a second later. */
    static Generator followedUp(Seed seed, RequestOrder order, Generator ops) {
        return new FollowUpOps(seed.fork("after"), order, Collections.emptySortedMap(), ops);
    }
}
