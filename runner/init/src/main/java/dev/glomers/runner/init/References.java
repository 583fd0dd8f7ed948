package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Placeholder;
import dev.glomers.runner.init.api.Procedure;
import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Source;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the values that a request takes from the responses to other requests. */
record References(Target target, Writes writes) {

    /** The value that the user has given for this name. */
    Optional<Object> given(String name, Operation consumer) {
        return target.selection().parameter(name).map(value -> withProducers(value, consumer));
    }

    /** Gets the requests to work whose results a template of the user's has. */
    Object withProducers(Object template, Operation consumer) {
        return Templates.renamed(template, name -> {
            if (target.draft().ownerOf(name).isPresent()
                    || target.connection().captured().containsKey(name)) {
                return name;
            }
            return producer(name.replaceFirst("^other-", ""), consumer)
                    .map(found -> name.startsWith("other-") ? target.draft().twin(found, 1) : found)
                    .map(Request::name)
                    .orElse(name);
        });
    }

    /** The value that a recording, or a link of the description, leads to. */
    Optional<Object> sourced(String name, Schema schema) {
        Source source = schema.source().orElse(null);
        if (source instanceof Source.Session session) {
            return ofSession(session.variable());
        }
        if (source instanceof Source.Response response) {
            Optional<Request> request = requestOf(response.operation());
            Optional<Request> producer = response.after().flatMap(this::requestOf);
            return request.flatMap(each ->
                            producer.flatMap(write -> newest(write, each, name, Optional.of(response.capture()))))
                    .or(() -> request.map(each -> target.draft().capture(each, name, response.capture())))
                    .map(id -> target.draft().ofTwin(id, response.twin()));
        }
        return Optional.empty();
    }

    /** Whether a template takes its value from a read of what all rounds share. */
    boolean isFixture(Object template) {
        return target.draft().sourcesOf(template).stream().anyMatch(each -> each.isRead() && !target.isConsumer(each));
    }

    /** What the login captures under this name. With a user for each round, the login is a request of the draft. */
    private Optional<Object> ofSession(String variable) {
        if (target.connection().captured().containsKey(variable)) {
            return Optional.of(Templates.variable(variable, List.of()));
        }
        return target.selection().api().login().requests().stream()
                .filter(any -> target.account().exists())
                .flatMap(request -> Trees.at(request, List.of("capture", variable)).stream())
                .findFirst()
                .flatMap(part -> {
                    Object word = Trees.at(part, List.of("in")).orElse("");
                    boolean isAddress = word.equals(Placeholder.EMAIL.name());
                    return isAddress || word.equals(Placeholder.USER.name())
                            ? nameOfUser(isAddress)
                            : Optional.of(target.draft().capture(stepOfLogin(part), variable, part));
                });
    }

    /** The page of the login's form if that has this capture, and otherwise the login itself. */
    private Request stepOfLogin(Object part) {
        Request session = target.account().session();
        return target.formsOf(session).stream()
                .filter(page -> target.draft().capturesOf(page).containsValue(part))
                .findFirst()
                .orElse(session);
    }

    private Optional<Object> nameOfUser(boolean isAddress) {
        Request user = target.account().requests().get(0);
        return Trees.scalars(user.fields()).entrySet().stream()
                .filter(sent -> Templates.isInvented(sent.getValue())
                        && sent.getValue().toString().contains("@") == isAddress)
                .min(Comparator.comparing(
                        sent -> Placeholder.ofField(Trees.field(sent.getKey())).isEmpty()))
                .map(sent -> target.draft().capture(user, Trees.field(sent.getKey()), sent.getValue()));
    }

    private Optional<Request> requestOf(String operation) {
        return target.catalog()
                .named(operation)
                .flatMap(each -> each.isWriting() ? writes.working(each) : writes.read(each));
    }

    /**
     * The id of a new item at the beginning or the end of its list, for a producer that does not return it.
     *
     * @param recorded the capture that has found the id in a recording
     */
    Optional<Object> newest(Request producer, Request list, String name, Optional<Object> recorded) {
        Draft draft = target.draft();
        Request read = draft.add(list.following(List.of(producer.name())));
        Object regex = recorded.flatMap(capture -> Trees.at(capture, List.of("regex")))
                .orElse("\"(?:id|" + name.replaceAll("\\W", ".") + ")\": *\"?([^\",}]+)");
        return Stream.concat(recorded.stream(), Stream.of(Map.of("regex", regex), Map.of("regex", "(?s)^.*" + regex)))
                .map(capture -> draft.capture(read, name, capture))
                .<Object>flatMap(id -> draft.confirmFresh(id).stream())
                .findFirst();
    }

    private Optional<Request> producer(String noun, Operation consumer) {
        return target.catalog().producers(noun, consumer).stream()
                .map(writes::working)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** The ids of the resource that a field's name suggests: those of an account for {@code from_account_id}. */
    List<Object> named(Field field, Operation consumer) {
        String stem = Ids.stem(field.name());
        if (stem.isEmpty() && field.pointer().size() > 2) {
            stem = Words.singular(
                    Trees.field(field.pointer().subList(1, field.pointer().size() - 1)));
        }
        if (stem.isEmpty() && looksLikeId(field)) {
            stem = consumer.procedure()
                    .filter(Procedure::addressesItem)
                    .map(Procedure::noun)
                    .orElse("");
        }
        // One number with a name such as seats counts them.
        boolean isCount = field.isNumber()
                && Words.isPlural(field.pointer().get(field.pointer().size() - 1));
        boolean isPlainData = !field.isScalar() || field.schema().is("boolean") || Texts.isLabel(field) || isCount;
        boolean namesNewUser =
                stem.equals("email") || Words.key(field.name()).equals("username") && consumer.hasFixedPath();
        if (isPlainData || namesNewUser) {
            return List.of();
        }
        if (stem.matches("parent(-.*)?") && List.of("GET", "POST").contains(consumer.method())) {
            Optional<Request> sibling = writes.allWorking().stream()
                    .filter(each ->
                            each.is("POST") && each.operation().pattern().equals(consumer.pattern()))
                    .findFirst();
            if (sibling.isPresent()) {
                return ids(sibling.get(), field);
            }
        }
        boolean mayHaveRole = looksLikeId(field);
        for (String noun = stem; !noun.isEmpty(); noun = mayHaveRole ? noun.replaceFirst("^[^-]*-?", "") : "") {
            boolean isOwn = noun.equals(consumer.noun())
                    && (target.catalog().isCreation(consumer)
                            || Words.singular(field.name()).equals(noun));
            if (isOwn) {
                return attached(noun, field, consumer);
            }
            Optional<Request> producer = producer(noun, consumer);
            List<Object> ids = producer.isPresent()
                    ? ids(producer.get(), field)
                    : existing(noun, field.name(), field.schema(), consumer);
            if (!ids.isEmpty()) {
                return ids;
            }
        }
        return List.of();
    }

    /** A request to {@code /playlists/{id}/songs} attaches a song that a request with a shorter path has created. */
    private List<Object> attached(String noun, Field field, Operation consumer) {
        String collection = consumer.pattern().replaceFirst("/\\{}$", "");
        return target.catalog().producers(noun, consumer).stream()
                .filter(each -> each.is("POST") && each.pattern().length() < collection.length())
                .map(writes::working)
                .flatMap(Optional::stream)
                .findFirst()
                .map(producer -> ids(producer, field))
                .orElse(List.of());
    }

    static boolean looksLikeId(Field field) {
        return Words.endsWith(field.name(), "id|uuid");
    }

    /** The likeliest ids of a producer's item, and that of a second item, since some requests refuse the user's own. */
    private List<Object> ids(Request producer, Field field) {
        List<String> own = Ids.of(producer, field.name(), field.schema(), target.draft());
        return Stream.concat(
                        own.stream().limit(2),
                        own.stream().limit(1).map(id -> target.draft().ofTwin(id, 1)))
                .toList();
    }

    /** For a nested object with an id, such as the type of a pet: the fields of an item that the round has created. */
    Optional<Object> embedded(Field object, Operation consumer) {
        Set<String> names = object.schema().allProperties().keySet();
        if (object.pointer().size() == 1
                || !names.contains("id")
                || object.schema().property("id").source().isPresent()) {
            return Optional.empty();
        }
        for (String noun : List.of(object.name(), object.schema().name().replaceFirst("(?i)dto$", ""))) {
            boolean isOwnKind = Words.key(noun).equals(Words.key(consumer.noun()));
            Optional<Request> producer = isOwnKind ? Optional.empty() : producer(noun, consumer);
            Map<String, Object> fields = new LinkedHashMap<>();
            for (String name : names) {
                producer.flatMap(each -> fieldOf(each, name)).ifPresent(value -> fields.put(name, value));
            }
            if (fields.containsKey("id")) {
                return Optional.of(fields);
            }
        }
        return Optional.empty();
    }

    /** The ids of an item that the system has from its start. */
    List<Object> existing(String noun, String name, Schema schema, Operation consumer) {
        for (Operation operation : target.catalog().lists(noun, consumer)) {
            Optional<Request> list = writes.read(operation);
            Object body = list.map(target.draft()::sample)
                    .filter(Response::isOk)
                    .map(Response::body)
                    .orElse("");
            List<String> pointer = Ids.listIn(body).orElse(List.of());
            for (Map.Entry<String, Object> item : Trees.children(Trees.at(body, pointer)
                            .filter(List.class::isInstance)
                            .orElse(""))
                    .entrySet()) {
                boolean isFresh = target.isConsumer(list.orElseThrow())
                        || target.account().exists();
                List<Object> ids = new ArrayList<>();
                for (List<String> inner : Ids.pointers(item.getValue(), name, noun, schema)) {
                    Object id = Trees.at(item.getValue(), inner).orElseThrow();
                    List<String> whole = Stream.concat(Trees.below(pointer, item.getKey()).stream(), inner.stream())
                            .toList();
                    // An id with both letters and digits may be random, and differ in the next test.
                    boolean isConstant = !isFresh && id.toString().matches("\\d{1,6}|\\D+");
                    ids.add(
                            isConstant
                                    ? Templates.literal(id)
                                    : Templates.variable(list.get().name(), whole));
                }
                if (!ids.isEmpty() && (isFresh || !target.probe().hasMadeUp(item.getValue()))) {
                    return ids;
                }
            }
        }
        return List.of();
    }

    /** The fields with this name of the resources that a request is about, the innermost resource first. */
    List<Object> echoed(String name, Request request) {
        List<Object> values = new ArrayList<>();
        target.resourcesOf(request)
                .forEach(resource -> fieldOf(resource, name).ifPresent(value -> values.add(0, value)));
        return values;
    }

    private Optional<String> fieldOf(Request producer, String name) {
        return Trees.scalars(target.draft().sample(producer).body()).keySet().stream()
                .filter(pointer -> !pointer.isEmpty() && pointer.size() <= 2 && Templates.canName(pointer))
                .filter(pointer -> Words.key(Trees.field(pointer)).equals(Words.key(name)))
                .findFirst()
                .map(pointer -> Templates.variable(producer.name(), pointer));
    }

    /** What an earlier write has sent in place of the text that the user has typed again for this field of a recording. */
    Optional<Object> retyped(Field field, Operation consumer) {
        Predicate<Field> hasSameText = other ->
                !Collections.disjoint(other.schema().recorded(), field.schema().recorded());
        return target.catalog().all().stream()
                .takeWhile(each -> !each.equals(consumer))
                .filter(each ->
                        each.isWriting() && Field.of(each).stream().anyMatch(part -> hasRecorded(part, hasSameText)))
                .flatMap(each -> writes.working(each).stream())
                .flatMap(write -> Field.in(write).stream()
                        .filter(other -> other.isScalar() && hasSameText.test(other))
                        .flatMap(other -> other.valueIn(write).stream())
                        .filter(sent -> Templates.isInvented(sent))
                        .<Object>map(sent -> target.draft().capture(write, field.name(), sent)))
                .findFirst();
    }

    private static boolean hasRecorded(Field field, Predicate<Field> isWanted) {
        Stream<Field> parts = field.schema().is("array") ? Stream.of(field.element(0)) : field.properties().stream();
        return field.schema().isRecorded()
                && (isWanted.test(field) || parts.anyMatch(part -> hasRecorded(part, isWanted)));
    }

    /** The field with this name in a read of the item that a write is about. */
    Optional<String> current(String name, Operation write) {
        return readOfItem(write).filter(target::isConsumer).flatMap(read -> fieldOf(read, name));
    }

    private Optional<Request> readOfItem(Operation operation) {
        return target.catalog()
                .find("GET", operation.pattern())
                .or(() -> target.catalog().find("GET", operation.pattern().replaceFirst("/[^/]*$", "")))
                .filter(read -> operation.isWriting())
                .flatMap(writes::read);
    }

    /** The entity tag of the item that a write is about. */
    Optional<Object> entityTag(Operation write) {
        return readOfItem(write)
                .flatMap(read -> target.draft()
                        .sample(read)
                        .header("etag")
                        .map(tag -> target.draft().capture(read, "etag", "${headers.ETag}")));
    }
}
