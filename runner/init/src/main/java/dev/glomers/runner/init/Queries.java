package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the requests by POST that only read, such as a search or a procedure that returns an item. */
record Queries(Target target, Writes writes, Reads reads) {
    private static final int MAX_WITNESSES = 3;

    /** Those that return data, return the same again, and change neither a read nor each other. */
    List<Request> find() {
        List<Request> candidates = new ArrayList<>();
        for (Request request : writes.allWorking()) {
            if (mayOnlyRead(request)) {
                tryAlone(request).ifPresent(candidates::add);
            }
        }
        List<Request> queries = new ArrayList<>();
        for (Request candidate : candidates) {
            if (findChangedWitness(candidate, candidates).isEmpty()) {
                queries.add(unfiltered(candidate));
            }
        }
        return queries;
    }

    private boolean mayOnlyRead(Request request) {
        boolean isOfAccount =
                request.hasPassword() || target.account().requests().contains(request);
        return (request.is("POST") || request.is("GET")) && !isOfAccount && !maySwitchFlags(request);
    }

    /** Returns the request if it behaves as a read does. */
    private Optional<Request> tryAlone(Request request) {
        if (!returnsOthersData(target.draft().sample(request))) {
            return Optional.empty();
        }
        Round round = target.draft().newRound();
        Response first = round.send(request);
        Response second = round.send(request);
        if (target.probe().differences().exist(first, second)) {
            return Optional.empty();
        }
        return findEffectiveForm(request).isPresent() ? Optional.empty() : Optional.of(request);
    }

    /** A response that has the request's own invented value is more likely that of an update. */
    private boolean returnsOthersData(Response response) {
        return !Trees.isScalar(response.body())
                && !response.text().contains(String.valueOf(response.unique()))
                && (Ids.listIn(response.body()).isPresent()
                        || response.content().size() > 1);
    }

    /** The release of a lock changes nothing, unless another write has taken that lock. The draft then tests that sequence. */
    private Optional<Request> findEffectiveForm(Request request) {
        if (reads.observe(request, target.draft().newRound()).isSeen()) {
            return Optional.of(request);
        }
        List<Request> sequences =
                target.isConsumer(request) ? new Prerequisites(target, writes).afterOthers(request) : List.of();
        for (Request each : sequences.stream().limit(MAX_WITNESSES).toList()) {
            Request variant = target.draft()
                    .addVariant(each, each.name() + "-" + Prerequisites.suffixOf(each), VariantKind.AFTER_OTHER_WRITE);
            if (reads.observe(variant, target.draft().newRound()).isSeen()) {
                return Optional.of(variant);
            }
        }
        return Optional.empty();
    }

    private Optional<Request> findChangedWitness(Request request, List<Request> candidates) {
        List<Request> witnesses = candidates.stream()
                .filter(other -> !other.equals(request))
                .sorted(Comparator.comparing(Request::operation, Words.nearestTo(request.operation())))
                .limit(MAX_WITNESSES)
                .toList();
        for (Request witness : witnesses) {
            Round round = target.draft().newRound();
            target.draft().setUpOf(request).forEach(round::setUp);
            Response before = round.send(witness);
            round.send(request);
            Response after = round.send(witness);
            if (target.probe().differences().exist(before, after)) {
                return Optional.of(witness);
            }
        }
        return Optional.empty();
    }

    /** A search for an invented text finds nothing. */
    private Request unfiltered(Request query) {
        List<Request> guesses = Stream.of(writes.inputsOf(query).request(Inputs.Extent.REQUIRED), query)
                .map(each ->
                        each.withInput(Trees.mapTexts(each.input(), text -> Templates.isInvented(text) ? "" : text)))
                .filter(each -> target.resourcesOf(each).equals(target.resourcesOf(query)))
                .toList();
        return target.draft().newRound().firstAccepted(guesses).orElse(query);
    }

    /** Two writes with the same flags, such as allow and deny, may change nothing until {@link Variants} inverts these. */
    private boolean maySwitchFlags(Request request) {
        Map<List<String>, Object> sent = Trees.scalars(request.fields());
        return sent.values().stream().anyMatch(Boolean.class::isInstance)
                && writes.allWorking().stream()
                        .anyMatch(other -> !other.equals(request)
                                && Trees.scalars(other.fields()).keySet().equals(sent.keySet()));
    }
}
