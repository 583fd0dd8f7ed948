package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Guesses which other writes give a request the state that it needs, as a payment does for a refund. */
record Prerequisites(Target target, Writes writes) {
    private static final int MAX_GUESSES = 4;
    private static final int MAX_CHANGED_SET_UPS = 8;
    /** By this factor, a deposit or a stock grows if it may have been too small. */
    private static final int ENLARGEMENT = 1000;

    /** Gets the actions on a request's innermost resource to work, even if the user has not chosen them. */
    void tryActionsFor(Request request) {
        List<Request> resources = target.resourcesOf(request);
        if (resources.isEmpty()) {
            return;
        }
        String item = resources.get(resources.size() - 1).operation().pattern() + "/{}/";
        target.catalog().all().stream()
                .filter(each -> each.is("POST") && each.pattern().startsWith(item))
                .sorted(Words.nearestTo(request.operation()))
                .limit(MAX_GUESSES)
                .forEach(writes::working);
    }

    /** The request after other writes, and then with one changed value in its set-up. */
    Stream<Request> all(Request request) {
        List<Request> sequences = afterOthers(request);
        if (writes.isDenied(request.operation())) {
            return sequences.stream().limit(2);
        }
        Stream<Request> afterLarger = sequences.stream()
                .flatMap(each -> target.draft().ownersOf(each.after()).stream()
                        .flatMap(step -> changedSetUps(each, step, this::enlarged)));
        Stream<Request> ofOtherItems = target.resourcesOf(request).stream()
                .flatMap(step -> Stream.concat(
                        changedSetUps(request, step, this::enlarged), changedSetUps(request, step, this::switched)));
        return Stream.of(
                        sequences.stream(),
                        ofOtherItems.limit(MAX_CHANGED_SET_UPS),
                        afterLarger.limit(MAX_GUESSES),
                        emptied(request),
                        afterDeletion(request))
                .reduce(Stream.empty(), Stream::concat);
    }

    /** A deletion would spoil any sequence of writes, so it comes alone and last. A restore needs it. */
    private Stream<Request> afterDeletion(Request request) {
        return writes.allWorking().stream()
                .filter(each -> each.is("DELETE") && canPrecede(each, request) && !needsMore(each, request))
                .sorted(byLikelihood(request))
                .limit(2)
                .map(each -> request.following(List.of(each.name())));
    }

    /** The request with a zero or an empty list, which may be all that a field accepts. */
    private Stream<Request> emptied(Request request) {
        return target.freeFields(request)
                .filter(Field::isRequired)
                .flatMap(field -> field.schema().is("array")
                        ? Stream.of(request.with(field.pointer(), List.of()))
                        : Numbers.sentIn(field, request).map(any -> Numbers.with(request, field, 0)).stream())
                .limit(MAX_GUESSES);
    }

    private Stream<Request> changedSetUps(
            Request request, Request step, BiFunction<Request, Field, Stream<Request>> changes) {
        return target.freeFields(step)
                .flatMap(field -> changes.apply(step, field))
                .filter(changed -> !changed.equals(step))
                .map(changed -> target.draft().withSetUp(request, changed));
    }

    private Stream<Request> enlarged(Request step, Field field) {
        return Numbers.sentIn(field, step).map(number -> Numbers.with(step, field, number * ENLARGEMENT)).stream();
    }

    /** An item may have to be active or published, or its period may have to have begun. */
    private Stream<Request> switched(Request step, Field field) {
        Object current = field.valueIn(step).orElse(false);
        List<Object> values = new ArrayList<>();
        field.schema().choices().stream().limit(3).map(Templates::literal).forEach(values::add);
        if (field.schema().is("boolean")) {
            values.add(current.equals(false));
        } else if (current instanceof String text) {
            values.add(Texts.past(text));
        }
        return values.stream().map(value -> step.with(field.pointer(), value));
    }

    /** The request after each of the likeliest other writes on its resources, and at last after several together. */
    List<Request> afterOthers(Request request) {
        List<Request> related = writes.allWorking().stream()
                .filter(each -> !each.is("DELETE") && canPrecede(each, request))
                .toList();
        List<List<String>> sequences = new ArrayList<>();
        request.operation()
                .recorded()
                .ifPresent(recorded -> sequences.add(recorded.predecessors().stream()
                        .flatMap(name -> writes.allWorking().stream()
                                .filter(each -> each.operation().isNamed(name)
                                        && !each.operation().equals(request.operation())))
                        .map(Request::name)
                        .toList()));
        // What has given one write on these resources its state often does so for another.
        for (Request other : related) {
            List<Request> proven = target.draft().ownersOf(other.after()).stream()
                    .filter(each -> !target.draft().users().isStep(each))
                    .toList();
            if (proven.stream().allMatch(each -> related.contains(each) && !needsMore(each, request))) {
                sequences.add(Request.namesOf(proven));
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
        return Stream.concat(
                        related.stream()
                                .filter(other -> mayUndo(request, other))
                                .limit(2)
                                .map(other -> withBodyOf(other, request)),
                        sequences.stream().filter(names -> !names.isEmpty()).map(request::following))
                .distinct()
                .toList();
    }

    /** What tells the name of one of {@link #afterOthers} from that of its original. */
    static String suffixOf(Request sequence) {
        return "after-" + sequence.after().get(sequence.after().size() - 1);
    }

    /** A removal has the fields of the addition. Descriptions often lack the body of a DELETE. */
    private static boolean mayUndo(Request request, Request other) {
        Set<String> ours = Trees.children(request.body().orElse("")).keySet();
        Set<String> theirs = Trees.children(other.body().orElse("")).keySet();
        if (ours.isEmpty()) {
            return request.is("DELETE")
                    && other.is("POST")
                    && !theirs.isEmpty()
                    && request.path().equals(other.path());
        }
        return ours.equals(theirs);
    }

    /** The request after another, with the very values that the other has sent. */
    private Request withBodyOf(Request other, Request request) {
        Object body = Trees.mapTexts(
                other.body().orElseThrow(),
                text -> Templates.isInvented(text) ? target.draft().capture(other, "name", text) : text);
        return request.with(List.of(Request.BODY), body).following(List.of(other.name()));
    }

    private boolean canPrecede(Request other, Request request) {
        List<Request> ours = target.draft().setUpOf(request);
        List<Request> theirs = target.draft().setUpOf(other);
        boolean isIndependent =
                !other.operation().equals(request.operation()) && !ours.contains(other) && !theirs.contains(request);
        return isIndependent && !target.draft().users().isStep(other) && !Collections.disjoint(ours, theirs);
    }

    private boolean needsMore(Request other, Request request) {
        return !target.draft().setUpOf(request).containsAll(target.draft().setUpOf(other));
    }

    private Comparator<Request> byLikelihood(Request request) {
        Optional<Refusal> refusal = writes.failure(request.operation()).map(response -> Refusal.of(request, response));
        return Comparator.comparing((Request each) -> -Words.closeness(request.operation(), each.operation()))
                .thenComparing(each -> refusal.filter(text -> text.mentionsPathOf(each.operation()))
                        .isEmpty())
                .thenComparing(each -> Collections.disjoint(target.resourcesOf(each), target.resourcesOf(request)))
                .thenComparing(each -> target.isCreation(each) && !target.isConsumer(each))
                // The newest link of a chain of states is the one that has not been tried yet.
                .thenComparing(each -> -each.after().size())
                .thenComparing(each -> needsMore(each, request))
                .thenComparing(Request::isUpdate);
    }
}
