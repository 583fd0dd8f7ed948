package dev.glomers.runner.experiment.init;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Guesses which other writes give a request the state that it needs, as a payment does for a refund. */
record Prerequisites(Target target, Writes writes) {
    private static final int MAX_GUESSES = 4;

    /** Gets the actions on a request's innermost resource to work, even if the user has not chosen them. */
    void tryActionsFor(Request request) {
        List<Request> resources = target.resourcesOf(request);
        if (resources.isEmpty()) {
            return;
        }
        String item = resources.get(resources.size() - 1).operation().pattern() + "/{}/";
        target.catalog().all().stream()
                .filter(each -> each.method().equals("POST") && each.pattern().startsWith(item))
                .sorted(Words.nearestTo(request.operation()))
                .limit(MAX_GUESSES)
                .forEach(writes::working);
    }

    /** The request after each of the likeliest other writes on its resources, and at last after several together. */
    List<Request> afterOthers(Request request) {
        List<Request> related = writes.allWorking().stream()
                .filter(each -> canPrecede(each, request))
                .toList();
        List<List<String>> sequences = new ArrayList<>();
        // What has given one write on these resources its state often does so for another.
        for (Request other : related) {
            List<Request> proven = target.draft().ownersOf(other.after());
            if (proven.stream().allMatch(each -> related.contains(each) && !needsMore(each, request))) {
                sequences.add(other.after());
            }
        }
        List<String> likeliest = related.stream()
                .sorted(byLikelihood(request))
                .limit(MAX_GUESSES)
                .map(Request::name)
                .toList();
        likeliest.forEach(name -> sequences.add(List.of(name)));
        sequences.add(likeliest.stream().limit(2).toList());
        sequences.add(likeliest);
        return sequences.stream()
                .filter(names -> !names.isEmpty())
                .distinct()
                .map(request::following)
                .toList();
    }

    private boolean canPrecede(Request other, Request request) {
        List<Request> ours = target.draft().setUpOf(request);
        List<Request> theirs = target.draft().setUpOf(other);
        boolean isIndependent =
                !other.operation().equals(request.operation()) && !ours.contains(other) && !theirs.contains(request);
        return isIndependent && !other.is("DELETE") && !Collections.disjoint(ours, theirs);
    }

    private boolean needsMore(Request other, Request request) {
        return !target.draft().setUpOf(request).containsAll(target.draft().setUpOf(other));
    }

    private Comparator<Request> byLikelihood(Request request) {
        Optional<Refusal> refusal = writes.failure(request.operation()).map(response -> Refusal.of(request, response));
        return Comparator.comparing((Request each) -> -Words.closeness(request.operation(), each.operation()))
                .thenComparing(each -> refusal.filter(text -> text.mentionsPathOf(each.operation()))
                        .isEmpty())
                .thenComparing(each -> target.catalog().isCreation(each.operation()) && !target.isConsumer(each))
                // The newest link of a chain of states is the one that has not been tried yet.
                .thenComparing(each -> -each.after().size())
                .thenComparing(each -> needsMore(each, request))
                .thenComparing(Request::isUpdate);
    }
}
