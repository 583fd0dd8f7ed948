package dev.glomers.bench.workload.generator;

import dev.glomers.bench.sim.EngineRules;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Creates and combines generators. They work like those with the same names in {@code jepsen.generator}. */
public final class Generators {
    private static final double NANOS_PER_SECOND = 1e9;

    private Generators() {}

    public static Generator none() {
        return context -> Step.exhausted();
    }

    public static Generator once(Plan plan) {
        return context -> plan.fill(context, none());
    }

    public static Generator repeat(Plan plan) {
        return counted(i -> plan);
    }

    /** Creates ops from 0, 1, 2 and so on, without end. */
    public static Generator counted(IntFunction<Plan> plan) {
        return counted(0, plan);
    }

    private static Generator counted(int i, IntFunction<Plan> plan) {
        return context -> plan.apply(i).fill(context, counted(i + 1, plan));
    }

    /** Creates each op from a new seed, without end. */
    public static Generator drawn(Seed seed, Function<Seed, Plan> plan) {
        return context -> plan.apply(seed).fill(context, drawn(seed.next(), plan));
    }

    public static Generator filter(Predicate<Plan> wanted, Generator generator) {
        return new Filter(wanted, generator);
    }

    /** Takes each op from a random generator, until all are exhausted. */
    public static Generator mix(Seed seed, List<Generator> generators) {
        if (generators.isEmpty()) {
            return none();
        }
        int turn = seed.below(generators.size());
        return context -> {
            Step step = generators.get(turn).next(context);
            if (!(step instanceof Step.Exhausted)) {
                return step.then(after -> mix(seed.next(), replaced(generators, turn, after)));
            }
            List<Generator> others = new ArrayList<>(generators);
            others.remove(turn);
            return mix(seed.next(), others).next(context);
        };
    }

    /** Takes ops from both in turns. Ends when the next one is exhausted. */
    public static Generator flipFlop(Generator first, Generator second) {
        return context -> first.next(context).then(rest -> flipFlop(second, rest));
    }

    /** Delays ops by random intervals, uniform between 0 and twice the mean, for all threads together. */
    public static Generator stagger(Seed seed, double meanSeconds, Generator generator) {
        return new Stagger(seed, nanos(2 * meanSeconds), false, -1, generator);
    }

    /** The same, but each interval is longer by {@link EngineRules#latenessNanos}, as it is on the plain Maelstrom. */
    public static Generator staggerWithLateness(Seed seed, double meanSeconds, Generator generator) {
        return new Stagger(seed, nanos(2 * meanSeconds), true, -1, generator);
    }

    /** Like {@link #stagger}, but the first op does not come at the time 0. It comes at a random time before the mean. */
    public static Generator staggerLate(Seed seed, double meanSeconds, Generator generator) {
        long firstNanos = seed.fork("first").below(nanos(meanSeconds) + 1);
        return new Stagger(seed, nanos(2 * meanSeconds), false, firstNanos, generator);
    }

    /** The same, but the first op comes no earlier than this time of the history. */
    public static Generator staggerFrom(Seed seed, double meanSeconds, double firstSeconds, Generator generator) {
        return new Stagger(seed, nanos(2 * meanSeconds), false, firstSeconds > 0 ? nanos(firstSeconds) : -1, generator);
    }

    /** Has the mean rate of {@link #stagger}, but starts several ops at the same moment. */
    public static Generator bursts(Seed seed, double meanSeconds, Generator generator) {
        return Bursts.of(seed, nanos(meanSeconds), generator);
    }

    /** Ends a time after the first op. */
    public static Generator timeLimit(double seconds, Generator generator) {
        return timeLimit(seconds, () -> 0, generator);
    }

    /** The same, with an extension that can change while the test runs. */
    public static Generator timeLimit(double seconds, LongSupplier extensionNanos, Generator generator) {
        return new TimeLimit(nanos(seconds), extensionNanos, -1, generator);
    }

    /** Runs generators one after the other. Each begins when all threads are free. */
    public static Generator phases(List<Generator> generators) {
        return new Sequence(generators.stream().<Generator>map(Synchronize::new).toList());
    }

    public static Generator sequence(List<Generator> generators) {
        return new Sequence(generators);
    }

    /**
     * Runs one, then the other, which also gets the updates of the first, as in {@code jepsen.generator}, where both
     * share an atom.
     */
    public static Generator followedBy(Generator first, Generator last) {
        return new FollowedBy(first, last);
    }

    public static Generator eachThread(Seed seed, IntFunction<Generator> fresh) {
        return new EachThread(seed, fresh, Collections.emptySortedMap());
    }

    public static Generator clients(Generator generator) {
        return new OnThreads(false, generator);
    }

    /** Gives no ops to the clients whose thread is spared at the moment, and applies the current mix and delay. */
    public static Generator steered(
            IntPredicate isSpared, Supplier<Optional<Mix>> mix, LongSupplier delayNanos, Generator generator) {
        return new Steered(isSpared, mix, delayNanos, generator);
    }

    public static Generator nemesis(Generator generator) {
        return new OnThreads(true, generator);
    }

    /** Takes the earliest op. Ties are broken at random. */
    public static Generator any(Seed seed, List<Generator> generators) {
        return new Any(seed, generators);
    }

    /** One generator for the first threads, and another one for the rest. */
    public static Generator reserve(Seed seed, int threads, Generator first, Generator others) {
        return new Reserve(seed, threads, List.of(first, others));
    }

    /** Ends before an op that could go to more than this number of processes, including busy ones. */
    public static Generator processLimit(int limit, Generator generator) {
        return new ProcessLimit(limit, Collections.emptySortedSet(), generator);
    }

    /**
     * Gives each group of threads a key (0, 1, 2 and so on) until the generator of the key is exhausted, then the next
     * one. Values become tuples {@code [key value]}. The number of threads must be a multiple of the group's size.
     *
     * @see <a
     *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/independent.clj">jepsen.independent</a>
     */
    public static Generator concurrentKeys(Seed seed, int groupSize, IntFunction<Generator> ofKey) {
        return new ConcurrentKeys(seed, groupSize, ofKey, List.of(), 0);
    }

    public static Generator sleep(double seconds) {
        return once(Plan.sleep(seconds));
    }

    public static Generator log(String line) {
        return once(Plan.log(line));
    }

    /** Limited, so that a sum of two times can't overflow. */
    private static long nanos(double seconds) {
        return Math.min(Math.round(seconds * NANOS_PER_SECOND), Long.MAX_VALUE / 4);
    }

    private record Filter(Predicate<Plan> wanted, Generator generator) implements Generator {
        @Override
        public Step next(Context context) {
            Step step = generator.next(context);
            while (step instanceof Step.Emit emit && !wanted.test(emit.plan())) {
                step = emit.generator().next(context);
            }
            return step.then(rest -> new Filter(wanted, rest));
        }

        @Override
        public Generator update(Context context, Op op) {
            return updated(this, generator, context, op, after -> new Filter(wanted, after));
        }
    }

    /** {@code dueNanos} is below zero until the first op. */
    private record Stagger(Seed seed, long spreadNanos, boolean isLate, long dueNanos, Generator generator)
            implements Generator {
        @Override
        public Step next(Context context) {
            Step step = generator.next(context);
            if (!(step instanceof Step.Emit emit)) {
                return step;
            }
            long due = dueNanos < 0 ? context.timeNanos() : dueNanos;
            long time = Math.max(due, emit.plan().timeNanos());
            long wait = spreadNanos == 0 ? 0 : seed.below(spreadNanos);
            long lateness = isLate ? EngineRules.latenessNanos(wait, seed.fork("lateness").stream()) : 0;
            Generator rest = new Stagger(seed.next(), spreadNanos, isLate, time + wait + lateness, emit.generator());
            return new Step.Emit(emit.plan().at(time), rest);
        }

        @Override
        public long clientsWaitUntilNanos() {
            return Math.max(0, dueNanos);
        }

        @Override
        public Generator update(Context context, Op op) {
            return updated(
                    this, generator, context, op, after -> new Stagger(seed, spreadNanos, isLate, dueNanos, after));
        }
    }

    /** {@code cutoffNanos} is below zero until the first op. */
    private record TimeLimit(long limitNanos, LongSupplier extensionNanos, long cutoffNanos, Generator generator)
            implements Generator {
        @Override
        public Step next(Context context) {
            Step step = generator.next(context);
            if (!(step instanceof Step.Emit emit)) {
                return step;
            }
            long cutoff = cutoffNanos < 0 ? emit.plan().timeNanos() + limitNanos : cutoffNanos;
            return emit.plan().timeNanos() < cutoff + extensionNanos.getAsLong()
                    ? new Step.Emit(emit.plan(), new TimeLimit(limitNanos, extensionNanos, cutoff, emit.generator()))
                    : Step.exhausted();
        }

        @Override
        public long clientsWaitUntilNanos() {
            long nanos = generator.clientsWaitUntilNanos();
            return nanos < cutoffNanos ? nanos : 0;
        }

        @Override
        public Generator update(Context context, Op op) {
            return updated(
                    this,
                    generator,
                    context,
                    op,
                    after -> new TimeLimit(limitNanos, extensionNanos, cutoffNanos, after));
        }
    }

    private record Synchronize(Generator generator) implements Generator {
        @Override
        public Step next(Context context) {
            return context.threads().allFree() ? generator.next(context) : Step.pending();
        }

        @Override
        public Generator update(Context context, Op op) {
            return updated(this, generator, context, op, after -> new Synchronize(after));
        }
    }

    private record Sequence(List<Generator> generators) implements Generator {
        @Override
        public Step next(Context context) {
            for (int i = 0; i < generators.size(); i++) {
                List<Generator> rest = generators.subList(i, generators.size());
                Step step = rest.get(0).next(context);
                if (!(step instanceof Step.Exhausted)) {
                    return step.then(first -> new Sequence(replaced(rest, 0, first)));
                }
            }
            return Step.exhausted();
        }

        @Override
        public long clientsWaitUntilNanos() {
            return generators.isEmpty() ? 0 : generators.get(0).clientsWaitUntilNanos();
        }

        @Override
        public Generator update(Context context, Op op) {
            if (generators.isEmpty()) {
                return this;
            }
            return updated(this, generators.get(0), context, op, after -> new Sequence(replaced(generators, 0, after)));
        }
    }

    private record OnThreads(boolean isNemesis, Generator generator) implements Generator {
        @Override
        public Step next(Context context) {
            return generator.next(narrowed(context)).then(rest -> new OnThreads(isNemesis, rest));
        }

        @Override
        public long clientsWaitUntilNanos() {
            return isNemesis ? Long.MAX_VALUE : generator.clientsWaitUntilNanos();
        }

        @Override
        public Generator update(Context context, Op op) {
            Context narrow = narrowed(context);
            return narrow.threads().has(context.threads().threadOf(op.process()))
                    ? updated(this, generator, narrow, op, after -> new OnThreads(isNemesis, after))
                    : this;
        }

        private Context narrowed(Context context) {
            Threads all = context.threads();
            return context.with(isNemesis ? all.onlyNemesis() : all.onlyClients());
        }
    }

    private record Steered(
            IntPredicate isSpared, Supplier<Optional<Mix>> mix, LongSupplier delayNanos, Generator generator)
            implements Generator {
        @Override
        public Step next(Context context) {
            Threads threads = context.threads().sparing(isSpared);
            return generator
                    .next(new Context(context.timeNanos(), threads, mix.get()))
                    .with(
                            plan -> plan.at(Math.max(plan.timeNanos(), context.timeNanos() + delayNanos.getAsLong())),
                            rest -> new Steered(isSpared, mix, delayNanos, rest));
        }

        @Override
        public Generator update(Context context, Op op) {
            return updated(this, generator, context, op, after -> new Steered(isSpared, mix, delayNanos, after));
        }
    }

    private record Any(Seed seed, List<Generator> generators) implements Generator {
        @Override
        public Step next(Context context) {
            Soonest soonest = new Soonest(seed);
            for (int i = 0; i < generators.size(); i++) {
                soonest.offer(i, generators.get(i).next(context));
            }
            return soonest.step((i, generator) -> new Any(seed.next(), replaced(generators, i, generator)));
        }

        @Override
        public long clientsWaitUntilNanos() {
            return generators.stream()
                    .mapToLong(Generator::clientsWaitUntilNanos)
                    .min()
                    .orElse(0);
        }

        @Override
        public Generator update(Context context, Op op) {
            List<Generator> all = generators;
            for (int i = 0; i < generators.size(); i++) {
                Generator updated = generators.get(i).update(context, op);
                all = updated == generators.get(i) ? all : replaced(all, i, updated);
            }
            return all == generators ? this : new Any(seed, all);
        }
    }

    private record EachThread(Seed seed, IntFunction<Generator> fresh, Map<Integer, Generator> generators)
            implements Generator {
        @Override
        public Step next(Context context) {
            Soonest soonest = new Soonest(seed);
            for (int thread : context.threads().free()) {
                Context narrow = context.with(context.threads().only(thread));
                soonest.offer(thread, ofThread(thread).next(narrow));
            }
            if (!soonest.found() && !context.threads().allFree()) {
                return Step.pending();
            }
            return soonest.step((thread, generator) -> new EachThread(seed.next(), fresh, put(thread, generator)));
        }

        @Override
        public Generator update(Context context, Op op) {
            int thread = context.threads().threadOf(op.process());
            Context narrow = context.with(context.threads().only(thread));
            return updated(
                    this, ofThread(thread), narrow, op, after -> new EachThread(seed, fresh, put(thread, after)));
        }

        private Generator ofThread(int thread) {
            Generator known = generators.get(thread);
            return known == null ? fresh.apply(thread) : known;
        }

        private Map<Integer, Generator> put(int thread, Generator generator) {
            Map<Integer, Generator> more = new TreeMap<>(generators);
            more.put(thread, generator);
            return more;
        }
    }

    /** The outer generator after an op that its inner one has seen: the same, unless the inner one has changed. */
    static Generator updated(
            Generator outer, Generator inner, Context context, Op op, UnaryOperator<Generator> outerOf) {
        Generator after = inner.update(context, op);
        return after == inner ? outer : outerOf.apply(after);
    }

    static List<Generator> replaced(List<Generator> generators, int i, Generator generator) {
        List<Generator> copy = new ArrayList<>(generators);
        copy.set(i, generator);
        return copy;
    }

    private record FollowedBy(Generator first, Generator last) implements Generator {
        @Override
        public Step next(Context context) {
            Step step = first.next(context);
            return step instanceof Step.Exhausted ? last.next(context) : step.then(rest -> new FollowedBy(rest, last));
        }

        @Override
        public long clientsWaitUntilNanos() {
            return first.clientsWaitUntilNanos();
        }

        @Override
        public Generator update(Context context, Op op) {
            Generator updated = first.update(context, op);
            Generator updatedLast = last.update(context, op);
            return updated == first && updatedLast == last ? this : new FollowedBy(updated, updatedLast);
        }
    }

    /** As in {@code jepsen.generator}, this counts the processes of all threads at each op. */
    private record ProcessLimit(int limit, SortedSet<Integer> processes, Generator generator) implements Generator {
        @Override
        public Step next(Context context) {
            Step step = generator.next(context);
            SortedSet<Integer> all = context.threads().processesWith(processes);
            return step instanceof Step.Emit && all.size() > limit
                    ? Step.exhausted()
                    : step.then(rest -> new ProcessLimit(limit, all, rest));
        }

        @Override
        public Generator update(Context context, Op op) {
            return new ProcessLimit(limit, processes, generator.update(context, op));
        }
    }

    /**
     * As in {@code jepsen.generator}, the first threads are counted from thread 0, even if the context does not contain
     * it.
     */
    private record Reserve(Seed seed, int count, List<Generator> generators) implements Generator {
        @Override
        public Step next(Context context) {
            Soonest soonest = new Soonest(seed);
            Threads first = context.threads().between(0, count);
            soonest.offer(0, generators.get(0).next(context.with(first)), count);
            Threads others = context.threads().between(count, Integer.MAX_VALUE);
            soonest.offer(1, generators.get(1).next(context.with(others)), others.size());
            return soonest.step((i, generator) -> new Reserve(seed.next(), count, replaced(generators, i, generator)));
        }

        @Override
        public Generator update(Context context, Op op) {
            int i = context.threads().threadOf(op.process()) < count ? 0 : 1;
            return updated(
                    this,
                    generators.get(i),
                    context,
                    op,
                    after -> new Reserve(seed, count, replaced(generators, i, after)));
        }
    }
}
