package dev.glomers.runner.init;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Adds the variants of a write of which one fits and two do not: the whole balance, the last seat. Only two such requests
 * show whether the service checks its limit and writes in one step.
 *
 * <p>A limit is reached by a large {@linkplain Quantities quantity}, or by a <em>series</em> of requests. A series repeats the
 * write as it is, by other users, or with other items in place of one of its parents.
 *
 * @param effect that of the write in a round of its own
 */
record Limits(Target target, Reads reads, Request write, Reads.Effect effect) {
    /** If more requests of a series succeed, it has no limit that a round could afford to reach. */
    static final int MAX_COUNTED = 5;

    /** @param round one in which the write has succeeded once */
    void approach(Round round) {
        if (draft().setUpOf(write).isEmpty()) {
            return;
        }
        IntFunction<Request> repetitions = number -> write;
        int fitting = countFitting(round, repetitions);
        Quantities quantities = new Quantities(target, write, effect);
        if (fitting == 1) {
            draft().recordGuarded(write);
        } else if (quantities
                .largest()
                .flatMap(largest -> add(largest, "all", VariantKind.LARGEST_QUANTITY))
                .isEmpty()) {
            if (fitting <= MAX_COUNTED) {
                addLast(fitting, repetitions);
            } else {
                quantities.withScarceSetUp().ifPresent(scarce -> add(scarce, "last", VariantKind.LAST_THAT_FITS));
            }
        }
        // A limit for each user or parent can hide one that they share: a member borrows a book once, and it has two
        // copies.
        if (fitting <= MAX_COUNTED && write.is("POST")) {
            approachAsOtherUsers(round);
            approachWithOtherParents();
        } else if (hasOtherUsers() && isPlainAction()) {
            // The repetition of a like succeeds and counts once, so only two users race for its counter.
            add(byOtherUser(1), "by-other-user", VariantKind.OTHER_USER);
        }
    }

    private boolean hasOtherUsers() {
        return target.hasFreshUser(write) && target.isConsumer(write);
    }

    /** Whether it acts on an item, with neither a text nor a quantity of its own. */
    private boolean isPlainAction() {
        return !write.operation().endsWithId()
                && !Templates.isUnique(write.keys())
                && Field.in(write).stream()
                        .noneMatch(field -> Numbers.sentIn(field, write).isPresent());
    }

    private Request byOtherUser(int number) {
        return target.sentByTwin(write, number);
    }

    private void approachAsOtherUsers(Round round) {
        if (!hasOtherUsers()) {
            return;
        }
        IntFunction<Request> series = this::byOtherUser;
        // Users compete for a product or an event, but not for somebody's order.
        boolean isContested =
                target.resourcesOf(write).stream().filter(target::hasFreshUser).noneMatch(target::isConsumer);
        if (!isContested) {
            isContested = round.send(series.apply(1)).isOk();
        }
        if (isContested) {
            add(series.apply(1), "by-other-user", VariantKind.OTHER_USER).ifPresent(added -> approachBy(series));
        }
    }

    private void approachWithOtherParents() {
        List<Request> parents = parents();
        boolean needsNoState = draft().ownersOf(write.after()).stream().allMatch(draft().users()::isStep);
        if (needsNoState && (parents.size() > 1 || hasOtherUsers())) {
            for (Request parent : parents) {
                approachBy(number -> draft().redirected(write, Map.of(parent.name(), draft().twin(parent, number))));
            }
        }
    }

    /** The items that the write names, without those to which another of them belongs. */
    private List<Request> parents() {
        List<Request> named = draft().ownersOf(write.variables()).stream()
                .filter(target.resourcesOf(write)::contains)
                .toList();
        return named.stream()
                .filter(item ->
                        named.stream().noneMatch(other -> draft().setUpOf(other).contains(item)))
                .toList();
    }

    /** @param series gives the requests that follow the write, counting from 1 */
    private void approachBy(IntFunction<Request> series) {
        Round round = draft().newRound();
        round.send(write);
        int fitting = countFitting(round, series);
        if (fitting > 1 && fitting <= MAX_COUNTED) {
            addLast(fitting, series);
        }
    }

    /** How many writes succeed in a row, including the one that the round has had. */
    private int countFitting(Round round, IntFunction<Request> series) {
        for (int count = 1; count <= MAX_COUNTED; count++) {
            if (!round.send(series.apply(count)).isLike(effect.response())) {
                return count;
            }
        }
        return MAX_COUNTED + 1;
    }

    /** Adds the last request of a series that fits, with the earlier ones as its set-up. */
    private void addLast(int fitting, IntFunction<Request> series) {
        List<String> earlier = new ArrayList<>(List.of(write.name()));
        for (int number = 1; number < fitting - 1; number++) {
            earlier.add(draft().addVariant(series.apply(number), write.name()).name());
        }
        Request last = series.apply(fitting - 1).following(earlier);
        add(last, "last", VariantKind.LAST_THAT_FITS);
        // The check gives a rival its own copy of a parent, but a copy of a session has the same user.
        if (!target.senderOf(last).equals(target.senderOf(write))) {
            add(series.apply(fitting).following(earlier), "last", VariantKind.LAST_THAT_FITS);
        }
    }

    /** Returns the variant if it works in a new round, and so has entered the workload. */
    private Optional<Request> add(Request variant, String suffix, VariantKind kind) {
        Request added = draft().addVariant(variant, variant.name() + "-" + suffix, kind);
        draft().recordGuarded(added);
        Response response = reads.observe(added, draft().newRound()).response();
        if (!effect.isSeen() && response.isLike(effect.response())) {
            draft().test(added);
        }
        return Optional.of(added).filter(draft()::isTested);
    }

    private Draft draft() {
        return target.draft();
    }
}
