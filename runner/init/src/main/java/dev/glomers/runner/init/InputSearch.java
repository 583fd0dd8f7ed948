package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Searches for a request that the service accepts. A new refusal means progress, so the search goes on from there, and
 * changes the fields that the refusal mentions.
 */
final class InputSearch {
    private static final int MAX_REPAIRS = 40;
    private static final int MAX_BLIND_CHANGES = 30;
    private static final int MAX_VALUES_OF_FIELD = 12;
    private static final int MAX_ATTEMPTS = 160;
    private static final int MAX_DENIALS = 3;

    private final Inputs inputs;
    private final Function<Request, Response> trial;
    private final Set<Request> tried = new LinkedHashSet<>();
    /** By their kind, and by the wrapper of the body, inside which the same repairs are new. */
    private final Map<String, Attempt> refusals = new LinkedHashMap<>();

    record Attempt(Request request, Response response, Refusal refusal) {

        long references() {
            return Trees.scalars(request.input()).values().stream()
                    .filter(Templates::refers)
                    .count();
        }

        /** A denial can be about the input, as with a wrong token or another user's id, but mostly is not. */
        private boolean isHopeless(int attempts) {
            return List.of(Response.NONE, 301, 307, 308, 405, 429, 501).contains(response.status())
                    || List.of(401, 403).contains(response.status()) && attempts >= MAX_DENIALS;
        }
    }

    InputSearch(Inputs inputs, Function<Request, Response> trial) {
        this.inputs = inputs;
        this.trial = trial;
    }

    /** Tries a request, and then the repairs that the refusals suggest. */
    Optional<Request> from(Request start) {
        Deque<Request> open = new ArrayDeque<>(List.of(start));
        int limit = tried.size() + MAX_REPAIRS;
        while (!open.isEmpty() && tried.size() < limit && !isHopeless()) {
            Request request = open.remove();
            if (!tried.add(request)) {
                continue;
            }
            Response response = trial.apply(request);
            if (response.isOk()) {
                return Optional.of(request);
            }
            Refusal refusal = Refusal.of(request, response);
            String kind = innerBody(request) + refusal.kind();
            if (!refusals.containsKey(kind)) {
                refusals.put(kind, new Attempt(request, response, refusal));
                new ArrayDeque<>(repairs(request, refusal)).descendingIterator().forEachRemaining(open::addFirst);
            }
        }
        return Optional.empty();
    }

    Optional<Request> fromAny(Stream<Request> starts) {
        return starts.takeWhile(any -> !isHopeless())
                .map(this::from)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Tries the first guess inside a wrapper, if the service has answered it as it answers an empty body. */
    Optional<Request> wrapped() {
        Attempt first = attempts().get(0);
        Request empty = first.request.withBody(Map.of());
        Optional<Request> wrapped = FirstGuesses.wrapped(first.request);
        boolean mayGuessBody = !empty.is("DELETE") && !inputs.isGiven(Field.body(empty.operation()));
        if (wrapped.isEmpty() || !mayGuessBody || isHopeless()) {
            return Optional.empty();
        }
        Refusal ofEmpty = Refusal.of(empty, trial.apply(empty));
        return ofEmpty.isLike(first.refusal) ? from(wrapped.get()) : Optional.empty();
    }

    /** Forgets the earlier refusals, whose requests had wrong ids. */
    Optional<Request> afresh(Request start) {
        refusals.clear();
        tried.clear();
        return from(start);
    }

    /** Changes one field at a time, for a service that does not say what is wrong. */
    Optional<Request> blindly() {
        Request start = furthest().request;
        if (List.of(Response.NOT_SENT, 404).contains(furthest().response.status())) {
            return Optional.empty();
        }
        List<List<Request>> changes = Field.in(start).stream()
                .filter(field -> !inputs.isGiven(field) && field.isSentIn(start))
                .map(field -> changes(start, field, List.of()))
                .toList();
        Stream<Request> otherTypes = Field.in(start).stream()
                .filter(field -> !inputs.isGiven(field) && field.isIn(Request.BODY) && field.isNumber())
                .flatMap(field -> inputs.withOtherType(start, field).stream());
        return fromAny(interleaved(changes).stream()
                        .filter(each -> !tried.contains(each))
                        .limit(MAX_BLIND_CHANGES))
                .or(() -> fromAny(otherTypes));
    }

    /** Whether no refusal was about the input, or the search has taken too long. */
    boolean isHopeless() {
        return tried.size() > MAX_ATTEMPTS
                || !refusals.isEmpty() && refusals.values().stream().allMatch(each -> each.isHopeless(tried.size()));
    }

    /** The first attempt that passed the validation and met a rule, or else the last one that has answered a complaint. */
    Attempt furthest() {
        List<Attempt> attempts = attempts();
        Attempt best = attempts.get(0);
        for (Attempt next : attempts) {
            best = improves(next, best) ? next : best;
        }
        return attempts.stream()
                .filter(each -> List.of(402, 409).contains(each.response.status()))
                .findFirst()
                .orElse(best);
    }

    /** Whether an attempt has added a field that was missed, or has got rid of a complaint without losing a reference. */
    private static boolean improves(Attempt next, Attempt earlier) {
        if (next.request.fields().equals(Map.of()) || next.refusal.isLike(earlier.refusal)) {
            return false;
        }
        List<Field> fields = Field.in(next.request);
        List<Field> blamedBefore =
                fields.stream().filter(earlier.refusal()::mentions).toList();
        List<Field> blamedNow = fields.stream().filter(next.refusal()::mentions).toList();
        boolean addsMissedField = blamedBefore.stream()
                .anyMatch(field -> field.isSentIn(next.request) && !field.isSentIn(earlier.request));
        boolean addsMissedItem = earlier.response.status() == 404 && next.references() > earlier.references();
        boolean hasFewerComplaints = blamedNow.size() < blamedBefore.size() && blamedBefore.containsAll(blamedNow);
        boolean keepsReferences = next.references() >= earlier.references();
        return addsMissedField || addsMissedItem || hasFewerComplaints && keepsReferences;
    }

    /** One attempt for each distinct refusal. */
    List<Attempt> attempts() {
        return List.copyOf(refusals.values());
    }

    private List<Request> repairs(Request request, Refusal refusal) {
        List<Field> all = Field.in(request);
        List<Field> fields =
                new ArrayList<>(all.stream().filter(refusal::mentions).toList());
        // A missing field belongs to the free-form object that the refusal mentions, or else to the body.
        Optional<Field> freeForm = fields.stream()
                .filter(each -> each.valueIn(request).orElse("") instanceof Map
                        && each.properties().isEmpty())
                .findFirst();
        boolean blamesDescribedField = fields.stream()
                .anyMatch(each -> !each.schema().is("") && !each.name().isEmpty());
        boolean mayLackField = request.body().orElse(Map.of()) instanceof Map && !blamesDescribedField;
        if (freeForm.isPresent() || mayLackField) {
            List<String> parent = freeForm.map(Field::pointer).orElseGet(() -> innerBody(request));
            refusal.missingFields().stream()
                    .filter(name -> all.stream()
                            .noneMatch(field -> Words.key(field.name()).equals(Words.key(name))))
                    .forEach(name -> fields.add(new Field(Trees.below(parent, name), Schema.ANY, true)));
        }
        if (refusal.status() == 428 || refusal.status() == 412) {
            fields.add(0, new Field(List.of(Request.HEADERS, Inputs.IF_MATCH), Schema.ANY, true));
        }
        fields.removeIf(inputs::isGiven);
        // Missing fields come first, and a part before the whole.
        fields.sort(Comparator.comparing((Field each) -> each.isSentIn(request))
                .thenComparing(each -> -each.pointer().size()));
        Request completed = request;
        for (Field field : fields) {
            completed = field.isSentIn(request) ? completed : inputs.withGuess(completed, field);
        }
        List<Request> repairs = new ArrayList<>(List.of(completed));
        fields.stream()
                .filter(field -> Words.has(
                        refusal.about(field).message(),
                        "(be|expected|not)-(an?-|of-type-)?(valid-)?(number|integer|string)"))
                .forEach(field -> repairs.addAll(inputs.withOtherType(request, field)));
        repairs.addAll(interleaved(fields.stream()
                .map(field -> changes(request, field, offered(field, refusal.about(field))))
                .toList()));
        return repairs;
    }

    /** The pointer to the body's fields, which may stand in a wrapper such as {@code {user: {...}}}. */
    private static List<String> innerBody(Request request) {
        Map<String, Object> fields = Trees.children(request.fields());
        boolean isWrapped = fields.size() == 1 && fields.values().iterator().next() instanceof Map;
        return isWrapped ? List.of(Request.BODY, fields.keySet().iterator().next()) : List.of(Request.BODY);
    }

    /** The values that a complaint suggests: a bound, a text of that length, a word that it lists, or a form that it names. */
    private static List<?> offered(Field field, Refusal complaint) {
        List<Long> bounds =
                complaint.numbers().stream().filter(each -> each > 0).toList();
        if (field.isNumber()) {
            return References.looksLikeId(field)
                    ? List.of()
                    : bounds.stream()
                            .flatMap(bound -> Stream.of(bound, bound + 1))
                            .toList();
        }
        if (!field.isScalar() || field.isPassword()) {
            return List.of();
        }
        List<Object> values = new ArrayList<>(Refusal.offeredValues(complaint.message()));
        values.addAll(Texts.demandedBy(complaint.message(), field));
        bounds.forEach(length -> values.add(Texts.ofLength(length)));
        return values;
    }

    private List<Request> changes(Request request, Field field, List<?> offered) {
        Object current = field.valueIn(request).orElse(Trees.NULL);
        if (field.schema().is("") && field.pointer().equals(innerBody(request))) {
            return List.of();
        }
        List<Object> values = new ArrayList<>(offered);
        values.addAll(inputs.candidates(field));
        if (Templates.refers(current)) {
            // A made-up id can hit a resource of another round, which a test will not have.
            values.removeIf(value -> value instanceof Number || field.isNumber() && !Templates.refers(value));
        }
        if (Templates.refers(List.of(request.path(), request.fields())) && field.isRequired()) {
            // To take nothing gets past the very rule that is worth testing. Prerequisites tries that last.
            values.removeIf(
                    value -> value.equals(List.of()) || Numbers.parsed(value).equals(Optional.of(0.0)));
        }
        List<Request> changes = values.stream()
                .distinct()
                .filter(value -> !value.equals(current))
                .limit(MAX_VALUES_OF_FIELD)
                .map(value -> request.with(field.pointer(), value))
                .collect(Collectors.toCollection(ArrayList::new));
        if (field.isPassword()) {
            // A password and its confirmation must change together.
            changes.addAll(
                    0,
                    Texts.PASSWORDS.stream()
                            .map(other -> request.withInput(
                                    Trees.mapTexts(request.input(), text -> text.equals(current) ? other : text)))
                            .toList());
        }
        if (!field.isRequired() || field.schema().is("")) {
            changes.add(
                    Math.min(field.isRequired() ? MAX_VALUES_OF_FIELD / 2 : 1, changes.size()),
                    request.with(field.pointer(), null));
        }
        return changes;
    }

    /** The first change of each field, then the second of each, and so on. */
    private static List<Request> interleaved(List<List<Request>> changes) {
        return IntStream.rangeClosed(0, MAX_VALUES_OF_FIELD)
                .boxed()
                .flatMap(index ->
                        changes.stream().filter(each -> index < each.size()).map(each -> each.get(index)))
                .toList();
    }
}
