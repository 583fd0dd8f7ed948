package dev.glomers.runner.experiment.openapi;

import dev.glomers.runner.experiment.openapi.Probe.Response;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds out how to create the items of each resource. It keeps one item of each, as the parent or the reference of others,
 * and writes the requests that create these items again in a test.
 */
final class Setup {
    private static final List<String> ID_FIELDS =
            List.of("id", "uuid", "uid", "_id", "pk", "number", "slug", "key", "login", "username", "name");
    private static final int MAX_ID_GUESSES = 12;

    private final Resources resources;
    private final Probe probe;
    private final String namePrefix;
    private long numbers = 100;

    private final Map<Resource, Creation> creations = new LinkedHashMap<>();
    private final Map<Resource, Unusable> failures = new LinkedHashMap<>();
    private final Set<Resource> begun = new LinkedHashSet<>();
    /** The word in the names of each resource's variables and requests. */
    private final Map<Resource, String> nouns = new LinkedHashMap<>();
    /** The values of the variables during the probing. */
    private final Map<String, Object> values = new LinkedHashMap<>();

    /** No item of a resource can be created. The message says why. */
    static final class Unusable extends Exception {
        private static final long serialVersionUID = 1;

        /** That of the response; 0 if there was none. */
        final int status;

        Unusable(String message, int status) {
            super(message);
            this.status = status;
        }
    }

    /** An item that the probe has tried to create. */
    record Item(String name, Response response) {
        Map<String, Object> places() {
            return Templates.places(response.json());
        }

        List<String> ids(List<String> idPlaces) {
            return idPlaces.stream().map(places()::get).map(String::valueOf).toList();
        }
    }

    Setup(Resources resources, Probe probe, String namePrefix) {
        this.resources = resources;
        this.probe = probe;
        this.namePrefix = namePrefix;
    }

    Creation creation(Resource resource) throws Unusable {
        if (begun.add(resource)) {
            try {
                creations.put(resource, discover(resource));
            } catch (Unusable e) {
                failures.put(resource, e);
            }
        }
        Creation creation = creations.get(resource);
        if (creation == null) {
            throw failures.getOrDefault(resource, new Unusable(resource.create() + " needs one of its own items", 0));
        }
        return creation;
    }

    private Creation discover(Resource resource) throws Unusable {
        List<String> parents = parents(resource);
        Set<Map<String, Object>> tried = new LinkedHashSet<>();
        Creation single = null;
        Response refusal = null;
        for (Bodies.Style style : Bodies.Style.values()) {
            Map<String, Object> fields = Bodies.creation(
                    resource.create().body(), style, (field, shape) -> reference(resource, field, shape));
            if (!tried.add(fields)) {
                continue;
            }
            Item first = create(resource, parents, fields, freshName(resource));
            if (!first.response.isOk()) {
                refusal = refusal == null ? first.response : refusal;
                continue;
            }
            Creation creation = identify(resource, parents, fields, first);
            captures(creation)
                    .forEach((variable, place) ->
                            values.put(variable, first.places().getOrDefault(place, "")));
            if (creation.repetition().isOk()) {
                return creation;
            }
            single = creation;
        }
        if (single != null) {
            return single;
        }
        throw new Unusable(
                resource.create() + " " + refusal,
                Objects.requireNonNull(refusal).status());
    }

    private List<String> parents(Resource resource) throws Unusable {
        if (resource.parentPattern().isEmpty()) {
            return List.of();
        }
        Optional<Resource> parent = resources.parent(resource);
        if (parent.isEmpty()) {
            throw new Unusable("no request creates the parent of " + resource.create(), 0);
        }
        Creation creation = creation(parent.get());
        if (creation.idPlaces().isEmpty()) {
            throw new Unusable("the response to " + parent.get().create() + " has no id for " + resource.create(), 0);
        }
        return keptItem(creation);
    }

    private Optional<String> reference(Resource from, String field, Shape shape) {
        Optional<Resource> target = resources.referenced(from, field, shape);
        if (target.isEmpty()) {
            return Optional.empty();
        }
        try {
            Creation creation = creation(target.get());
            return creation.primaryKey().map(place -> Templates.variable(variable(target.get(), place)));
        } catch (Unusable e) {
            // The creation may work without this field.
            return Optional.empty();
        }
    }

    /** Guesses which fields of the response identify the item, and reads the item to confirm the guess. */
    private Creation identify(Resource resource, List<String> parents, Map<String, Object> fields, Item item) {
        Optional<String> nameField =
                Bodies.textFields(resource.create().body()).stream().findFirst();
        Map<String, Object> places = item.places();
        String root = namePrefix(item.response, nameField, item.name)
                .or(() -> places.keySet().stream()
                        .filter(place -> ID_FIELDS.contains(Templates.field(place)))
                        .findFirst()
                        .map(Templates::prefix))
                .orElse("");
        List<List<String>> guesses = List.of(List.of());
        for (String parameter : resource.idParameters()) {
            guesses = guesses.stream()
                    .flatMap(guess -> idPlaces(resource, parameter, root, places).stream()
                            .map(place -> Stream.concat(guess.stream(), Stream.of(place))
                                    .toList()))
                    .limit(MAX_ID_GUESSES)
                    .toList();
        }
        List<String> ids = guesses.isEmpty() ? List.of() : guesses.get(0);
        Optional<String> readPrefix = Optional.empty();
        for (int next = 0; resource.read().isPresent() && next < guesses.size() && readPrefix.isEmpty(); next++) {
            List<String> arguments = new ArrayList<>(parents.subList(0, resource.inheritedParameters()));
            arguments.addAll(item.ids(guesses.get(next)));
            Response read = send(resource.read().get(), arguments);
            if (read.isOk()) {
                readPrefix = nameField.isEmpty() ? Optional.of("") : namePrefix(read, nameField, item.name);
                ids = readPrefix.isPresent() ? guesses.get(next) : ids;
            }
        }
        Optional<String> primaryKey = places.containsKey(root + "id")
                ? Optional.of(root + "id")
                : ids.stream().reduce((first, last) -> last);
        Response repetition = create(resource, parents, fields, freshName(resource)).response;
        return new Creation(resource, parents, fields, nameField, ids, primaryKey, readPrefix, repetition);
    }

    /** What precedes the field with this name in a response. */
    private static Optional<String> namePrefix(Response response, Optional<String> nameField, String name) {
        return Templates.places(response.json()).entrySet().stream()
                .filter(place ->
                        place.getValue().equals(name) && nameField.equals(Optional.of(Templates.field(place.getKey()))))
                .map(place -> Templates.prefix(place.getKey()))
                .findFirst();
    }

    /** The places that may have the value of a path's parameter, the most likely first. */
    private static List<String> idPlaces(Resource resource, String parameter, String root, Map<String, Object> places) {
        String word = Resource.singular(parameter);
        List<String> wanted = new ArrayList<>(List.of(word));
        ID_FIELDS.forEach(field -> wanted.add(word + Resource.singular(field)));
        wanted.add(word.replace(resource.noun(), ""));
        wanted.add(resource.noun() + "id");
        ID_FIELDS.forEach(field -> wanted.add(Resource.singular(field)));
        return places.keySet().stream()
                .filter(place -> place.startsWith(root)
                        && !(places.get(place) instanceof Boolean)
                        && !"".equals(places.get(place)))
                // A response that is only a number or a string has the empty place.
                .filter(place -> place.isEmpty()
                        || !place.equals(root) && wanted.contains(Resource.singular(place.substring(root.length()))))
                .sorted(Comparator.comparing(
                        place -> wanted.indexOf(Resource.singular(place.substring(root.length())))))
                .limit(resource.idParameters().size() == 1 ? MAX_ID_GUESSES : 3)
                .toList();
    }

    private String freshName(Resource resource) {
        return Creation.padded(resource, namePrefix) + freshNumber();
    }

    long freshNumber() {
        return numbers++;
    }

    Item create(Creation creation) {
        return create(creation, freshName(creation.resource()));
    }

    Item create(Creation creation, String name) {
        return create(creation.resource(), creation.parents(), creation.fields(), name);
    }

    private Item create(Resource resource, List<String> parents, Map<String, Object> fields, String name) {
        return new Item(name, send(resource.create(), parents, fields, name));
    }

    Response send(Endpoint endpoint, List<String> arguments) {
        return send(endpoint, arguments, Map.of(), "key" + freshNumber());
    }

    /** Sends a request whose arguments and fields may have the setup's variables, and the name. */
    Response send(Endpoint endpoint, List<String> arguments, Map<String, Object> fields, String name) {
        Map<String, Object> variables = new LinkedHashMap<>(values);
        variables.put("value", name);
        Object body = Templates.fill(Bodies.wrapped(endpoint.body(), fields), variables);
        return probe.send(endpoint, (List<?>) Templates.fill(arguments, variables), body, name);
    }

    /** The arguments of the path of the item that the setup creates. */
    List<String> keptItem(Creation creation) {
        return creation.itemArguments(creation.idPlaces().stream()
                .map(place -> Templates.variable(variable(creation.resource(), place)))
                .toList());
    }

    String noun(Resource resource) {
        if (!nouns.containsKey(resource)) {
            long namesakes = nouns.keySet().stream()
                    .filter(other -> other.noun().equals(resource.noun()))
                    .count();
            nouns.put(resource, resource.noun() + (namesakes == 0 ? "" : namesakes + 1));
        }
        return Objects.requireNonNull(nouns.get(resource));
    }

    private String variable(Resource resource, String place) {
        return noun(resource) + "-"
                + (place.isEmpty() ? "id" : place.replaceAll("[._-]+", "-").replaceAll("^-|-$", ""));
    }

    /** The place of each variable in the response to a creation. */
    private Map<String, String> captures(Creation creation) {
        Map<String, String> captures = new LinkedHashMap<>();
        Stream.concat(creation.idPlaces().stream(), creation.primaryKey().stream())
                .forEach(place -> captures.put(variable(creation.resource(), place), place));
        return captures;
    }

    /** The requests that capture the variables which these requests need, in their order. */
    List<Map<String, Object>> requestsFor(List<Map<String, Object>> requests) {
        List<Creation> lastFirst = new ArrayList<>(creations.values());
        Collections.reverse(lastFirst);
        List<Map<String, Object>> needed = new ArrayList<>();
        for (Creation creation : lastFirst) {
            String later = requests.toString() + needed;
            Map<String, Object> captures = new LinkedHashMap<>();
            captures(creation).forEach((variable, place) -> {
                if (later.contains(Templates.variable(variable))) {
                    captures.put(variable, Templates.reply(place));
                }
            });
            if (!captures.isEmpty()) {
                Map<String, Object> request =
                        creation.request(creation.padded("shared" + noun(creation.resource())) + "0");
                request.put("capture", captures);
                needed.add(0, request);
            }
        }
        return needed;
    }
}
