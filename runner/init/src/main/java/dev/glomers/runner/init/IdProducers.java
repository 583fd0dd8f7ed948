package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out which fields take the ids of which resources, where the names do not tell, as for {@code source} or
 * {@code promo_code}. A <em>producer</em> is a write whose response has the id.
 */
record IdProducers(Target target, Writes writes) {
    private static final int MAX_PRODUCERS = 8;
    private static final int MAX_FIELDS = 4;
    private static final int MAX_GUESSES = 48;
    /** No counter of an exploration gets this far. */
    private static final long UNKNOWN_ID = 30_000;

    /**
     * Replaces the guessed numbers that are ids. A small number is a valid id of most resources and a valid quantity too, so
     * that a service accepts it proves nothing.
     *
     * @param works whether the service accepts the request as it is
     */
    Request withCountedIds(Request request, boolean works) {
        Request bound = request;
        Optional<String> latestId = Optional.empty();
        for (Field field : guessedFields(request, Long.class)) {
            Round round = target.draft().newRound();
            boolean isBounded = field.schema()
                    .maximum()
                    .filter(most -> most.longValue() < UNKNOWN_ID)
                    .isPresent();
            boolean takesUnknownId = false;
            if (works && !isBounded) {
                takesUnknownId =
                        round.send(request.with(field.pointer(), UNKNOWN_ID)).isOk();
            }
            if (isBounded || takesUnknownId) {
                // A service that does not check to_id most likely means an item like that of from_id.
                bound = latestId.isPresent() && References.looksLikeId(field)
                        ? withId(bound, field, latestId.get())
                        : bound;
                continue;
            }
            latestId = findCountedId(bound, field, round);
            bound = latestId.isPresent() ? withId(bound, field, latestId.get()) : bound;
            if (works && latestId.isEmpty() && !References.looksLikeId(field)) {
                writes.recordPlainNumber(field);
            }
        }
        return bound;
    }

    private Optional<String> findCountedId(Request request, Field field, Round round) {
        return producers(request)
                .flatMap(
                        producer -> ids(producer, field)
                                .findFirst()
                                .flatMap(id -> tryNextId(request, field, producer, id, round))
                                .stream())
                .findFirst();
    }

    /** Returns the id if the service refuses its next value in this field, and responds otherwise once that item exists. */
    private Optional<String> tryNextId(Request request, Field field, Request producer, String id, Round round) {
        target.draft().setUpOf(request).forEach(round::setUp);
        // The set-up may have the producer and its first twin.
        if (!(round.valueOf(target.draft().ofTwin(id, 2)).orElse("") instanceof Long latest)) {
            return Optional.empty();
        }
        Request early = request.with(field.pointer(), latest + 1);
        Response before = round.send(early);
        if (before.isOk()) {
            return Optional.empty();
        }
        if (!round.send(producer).isOk()) {
            return Optional.empty();
        }
        Refusal after = Refusal.of(early, round.send(early));
        return after.isLike(Refusal.of(early, before)) ? Optional.empty() : Optional.of(id);
    }

    /** A refused request with ids in place of one guessed value, and then of two. The likeliest come first. */
    List<Request> guesses(Request request, Refusal refusal) {
        List<Field> fields = suspectFields(request, refusal);
        if (fields.isEmpty()) {
            return List.of();
        }
        List<Request> producers = producers(request)
                .sorted(Comparator.comparing(each -> !refusal.mentionsPathOf(each.operation())))
                .toList();
        List<Request> guesses = new ArrayList<>();
        List<Request> mixedPairs = new ArrayList<>();
        for (Field field : fields) {
            List<Field> later = fields.subList(fields.indexOf(field) + 1, fields.size());
            for (Request producer : producers) {
                List<Request> singles = withIds(request, field, producer).toList();
                if (singles.isEmpty()) {
                    continue;
                }
                guesses.addAll(singles);
                // Two items of one kind, as in a transfer, are the likelier pair.
                guesses.addAll(withSecondId(singles.get(0), later, List.of(producer)));
                mixedPairs.addAll(withSecondId(singles.get(0), later, producers));
            }
        }
        return Stream.concat(guesses.stream(), mixedPairs.stream())
                .distinct()
                .limit(MAX_GUESSES)
                .toList();
    }

    /** The fields whose guessed values may have caused a refusal. */
    private List<Field> suspectFields(Request request, Refusal refusal) {
        // While two numbers are wrong ids, the next id in one of them may not change the response.
        boolean includesNumbers = List.of(403, 404).contains(refusal.status());
        List<Field> all = guessedFields(request, includesNumbers ? Object.class : String.class);
        List<Field> mentioned = all.stream().filter(refusal::mentions).toList();
        return refusal.status() == 404 || mentioned.isEmpty() ? all : mentioned;
    }

    private List<Request> withSecondId(Request request, List<Field> fields, List<Request> producers) {
        return fields.stream()
                .flatMap(field -> producers.stream()
                        .flatMap(producer -> withIds(request, field, producer).limit(1)))
                .toList();
    }

    /**
     * A guess may work only because its producer has run, as a checkout does with the id of a cart's item for its address. A field
     * gets its text back if the request also works with that text after the producer.
     */
    Request withoutNeedlessIds(Request working, Request refused) {
        Request kept = working;
        for (Field field : guessedFields(refused, String.class)) {
            List<String> producers = Request.namesOf(
                    target.draft().sourcesOf(field.valueIn(working).orElse("")));
            Request control = kept.with(field.pointer(), field.valueIn(refused).orElseThrow())
                    .following(producers);
            // A number in a string could be the id of another round's item.
            if (!producers.isEmpty() && Numbers.sentIn(field, refused).isEmpty()) {
                Response success = target.draft().sample(working);
                kept = target.draft().newRound().send(control).isLike(success) ? control : kept;
            }
        }
        return kept;
    }

    /** The write in which an optional field refers to a further resource, if the service accepts one. */
    Optional<Request> withReference(Request write, Field optional) {
        Round shared = target.draft().newRound();
        for (Iterator<Request> guesses = references(write, optional).iterator(); guesses.hasNext(); ) {
            Request guess = guesses.next();
            if (target.resourcesOf(guess).equals(target.resourcesOf(write))) {
                continue;
            }
            // A set-up that has the write itself uses up what the later guesses need.
            boolean needsOwnRound = target.account().usesCookie()
                    || target.draft().setUpOf(guess).contains(write);
            Round round = needsOwnRound ? target.draft().newRound() : shared;
            if (round.send(guess).isOk()) {
                return Optional.of(guess);
            }
        }
        return Optional.empty();
    }

    private Stream<Request> references(Request write, Field optional) {
        Inputs inputs = writes.inputsOf(write);
        List<Request> filled = inputs.candidates(optional).stream()
                .map(value -> write.with(optional.pointer(), value))
                .toList();
        if (inputs.findReference(optional).isPresent()) {
            // A field named coupon may take the id or the code.
            return filled.stream().limit(References.looksLikeId(optional) ? 1 : 2);
        }
        if (!mayTakeId(optional)) {
            return Stream.empty();
        }
        if (optional.isNumber()) {
            return Stream.of(withCountedIds(filled.get(0), true));
        }
        boolean takesAnyText = target.draft().newRound().send(filled.get(0)).isOk();
        return takesAnyText ? Stream.empty() : producers(write).flatMap(producer -> withIds(write, optional, producer));
    }

    private List<Field> guessedFields(Request request, Class<?> type) {
        return target.freeFields(request)
                .filter(field -> mayTakeId(field) && !writes.isPlainNumber(field))
                .filter(field -> field.valueIn(request)
                        .filter(value -> !Templates.refers(value)
                                && type.isInstance(Templates.filled(value, Probe.FIRST_UNIQUE)))
                        .isPresent())
                .sorted(Comparator.comparing((Field field) -> !References.looksLikeId(field))
                        .thenComparing(Texts::isLabel))
                .limit(MAX_FIELDS)
                .toList();
    }

    private static boolean mayTakeId(Field field) {
        Schema schema = field.schema();
        return field.isScalar()
                && !field.isIn(Request.HEADERS)
                && !field.isPassword()
                && !schema.is("boolean")
                && !schema.isEnumeration()
                && !schema.format().matches("date.*|time|uri|binary|float|double");
    }

    /** Gets each to work only when the stream reaches it. */
    private Stream<Request> producers(Request consumer) {
        Catalog catalog = target.catalog();
        String names = consumer.operation().path() + " "
                + Trees.scalars(consumer.input()).keySet();
        return Stream.concat(catalog.all().stream().filter(catalog::isCreation), catalog.plainPosts())
                .distinct()
                .filter(each -> !each.equals(consumer.operation()) || !writes.isSearching())
                .filter(each -> !writes.isDenied(each))
                .sorted(Comparator.comparing((Operation each) -> !Words.has(names, each.noun()))
                        .thenComparing(each -> !catalog.isCreation(each))
                        .thenComparing(Words.nearestTo(consumer.operation())))
                .limit(MAX_PRODUCERS)
                .sorted(Comparator.comparing(consumer.operation()::equals))
                .flatMap(each -> writes.workingBefore(consumer.operation(), each).stream())
                // Another login would replace the round's session.
                .filter(each -> target.account().requests().indexOf(each) < 1);
    }

    private Stream<String> ids(Request producer, Field field) {
        return Ids.of(producer, field.name(), field.schema(), target.draft()).stream()
                .filter(Templates::refers);
    }

    /** An item often has both an id and a code. */
    private Stream<Request> withIds(Request request, Field field, Request producer) {
        return ids(producer, field).limit(2).map(id -> withId(request, field, id));
    }

    /** If the request names that item already, the field gets a second one. */
    private Request withId(Request request, Field field, String id) {
        return writes.inputsOf(request)
                .asConsumer(request)
                .with(field.pointer(), target.draft().ofTwin(id, request.names(id) ? 1 : 0));
    }
}
