package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Placeholder;
import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Guesses the query, the headers and the body of one operation. */
final class Inputs {
    static final String IF_MATCH = "If-Match";

    /** Schemas can be cyclic. */
    private static final int MAX_DEPTH = 8;

    private static final int MAX_VALUES = 300;
    /** Reaches the fields of the items of a list in the body. */
    private static final int MAX_DEPTH_OF_OPTIONAL = 4;

    private static final String VERSIONS = "version|revision|rev|sha|etag";

    private final Target target;
    private final References references;
    private final Operation operation;
    /** The request with only its path. */
    private final Request bare;

    private Extent extent = Extent.MINIMAL;

    private boolean isConsumer;
    private int values;

    /** Which optional fields a body has. */
    enum Extent {
        /** None. */
        REQUIRED,
        /** One that tells this request's effect from that of others, and those without which a resource is of no use. */
        MINIMAL,
        /** Also those that refer to other resources. */
        RELATED,
        /** All but unknown ids, since some descriptions do not say which are required. */
        COMPLETE
    }

    Inputs(References references, Operation operation, String path) {
        this.target = references.target();
        this.references = references;
        this.operation = operation;
        this.bare = new Request(operation, path, Map.of());
    }

    Request minimal() {
        return request(Extent.MINIMAL);
    }

    Request request(Extent wanted) {
        extent = wanted;
        // Numbers and dates depend on whether any field refers to a resource, which only a first pass shows.
        isConsumer = target.isConsumer(build());
        Account sender = references.writes().senderOf(bare);
        Request request = target.sentBy(sender, sender.signed(afterProducersOfGivenIds(withoutRepetitions(build()))));
        extent = Extent.MINIMAL;
        return request;
    }

    /** For a request that turns out to refer to a resource: the first guesses of such a request, such as a quantity of 1. */
    Request asConsumer(Request request) {
        Request changed = request;
        for (Field field : Field.in(request)) {
            boolean isFree =
                    field.isScalar() && !isGiven(field) && !field.schema().isEnumeration();
            if (isFree
                    && field.valueIn(request)
                            .equals(Optional.of(invented(field, false).get(0)))) {
                changed = changed.with(field.pointer(), invented(field, true).get(0));
            }
        }
        return changed;
    }

    /** An id such as 1 that the user has given may exist only because the exploration has created that item. */
    private Request afterProducersOfGivenIds(Request request) {
        List<Object> ids = Field.in(request).stream()
                .filter(field -> !request.isRead()
                        && isGiven(field)
                        && References.looksLikeId(field)
                        && field.valueIn(request).orElse("") instanceof Number)
                .flatMap(field -> references.named(field, operation).stream().limit(1))
                .toList();
        return following(request, ids);
    }

    private Request following(Request request, Object template) {
        return request.following(Request.namesOf(target.draft().sourcesOf(template)));
    }

    /** A second field with the same time ends a period, and one with the same id names a second item, as in a transfer. */
    private Request withoutRepetitions(Request request) {
        Request changed = request;
        Set<String> seen = new LinkedHashSet<>();
        for (Field field : Field.in(request)) {
            boolean isGuessed = !isGiven(field)
                    && field.schema().source().isEmpty()
                    && field.schema().recorded().isEmpty();
            if (isGuessed && field.valueIn(request).orElse(0) instanceof String text) {
                boolean isRepeated = !seen.add(text);
                boolean hasRole = target.draft().sourcesOf(text).stream()
                        .anyMatch(owner -> Ids.stem(field.name())
                                .endsWith("-" + owner.operation().noun()));
                if (hasRole && (isRepeated || bare.names(text))) {
                    changed = changed.with(field.pointer(), target.draft().ofTwin(text, 1));
                } else if (isRepeated) {
                    changed = changed.with(field.pointer(), Texts.later(text));
                }
            }
        }
        return changed;
    }

    private Request build() {
        values = 0;
        Request request = bare;
        for (Field field : Field.of(operation)) {
            boolean guardsWrite =
                    operation.isWriting() && extent != Extent.REQUIRED && (isIfMatch(field) || isIdempotencyKey(field));
            boolean isSetByWorkload =
                    field.isIn(Request.HEADERS) && target.probe().sendsHeader(field.name());
            if ((field.isRequired() || guardsWrite || isGiven(field)) && !isSetByWorkload) {
                request = request.with(field.pointer(), first(field));
            }
        }
        Optional<Object> body = target.selection().body(operation);
        return body.isPresent()
                ? request.with(List.of(Request.BODY), references.withProducers(body.get(), operation))
                : request;
    }

    /** The request with a number in place of a string, or the reverse. Descriptions and responses are often wrong about that. */
    List<Request> withOtherType(Request request, Field field) {
        Object value = field.valueIn(request).orElse(Map.of());
        if (value instanceof Number) {
            return List.of(request.with(field.pointer(), value.toString()));
        }
        if (!(value instanceof String text) || text.matches(".*\\.to-(number|text)}")) {
            return List.of();
        }
        if (!Templates.refers(text)) {
            return List.of(request.with(field.pointer(), 1L));
        }
        Draft draft = target.draft();
        Object id = draft.newRound().valueOf(text).orElse("");
        if (Numbers.parsed(id).isPresent()) {
            return List.of(request.with(
                    field.pointer(), text.replace("}", id instanceof Number ? ".to-text}" : ".to-number}")));
        }
        // A producer that returns no number has still made sure that a first item exists.
        return List.of(following(request.with(field.pointer(), 1L), text));
    }

    boolean isGiven(Field field) {
        return target.selection().isGiven(operation, field);
    }

    /** The values that a field could have, the likeliest first. */
    List<Object> candidates(Field field) {
        values = 0;
        List<Object> candidates = new ArrayList<>(List.of(first(field)));
        if (field.isScalar()) {
            candidates.addAll(scalars(field));
        } else {
            if (field.schema().is("object")) {
                candidates.add(object(field));
            }
            field.schema().examples().forEach(example -> candidates.add(Templates.literal(example)));
        }
        field.schema().alternatives().stream()
                .limit(4)
                .forEach(each -> candidates.add(first(new Field(field.pointer(), each, true))));
        if (!field.isScalar() && field.schema().required().isEmpty()) {
            candidates.add(field.schema().is("array") ? List.of() : Map.of());
        }
        return candidates.stream().distinct().toList();
    }

    Request withGuess(Request request, Field field) {
        return request.with(field.pointer(), candidates(field).get(0));
    }

    private Object first(Field field) {
        Optional<Object> given = references.given(field.name(), operation);
        if (given.isPresent()) {
            return given.get();
        }
        if (field.schema().is("null")) {
            return Trees.NULL;
        }
        boolean isTooLarge = ++values > MAX_VALUES || field.pointer().size() > MAX_DEPTH;
        if (field.schema().is("array")) {
            return isTooLarge || field.schema().maxItems() == 0 ? List.of() : elements(field);
        }
        if (field.schema().is("object")
                || field.pointer().size() == 1 && field.schema().is("")) {
            return isTooLarge ? Map.of() : references.embedded(field, operation).orElseGet(() -> object(field));
        }
        return scalars(field).get(0);
    }

    private List<Object> elements(Field array) {
        List<Object> elements = new ArrayList<>(List.of(first(array.element(0))));
        while (elements.size() < array.schema().minItems() && values <= MAX_VALUES) {
            elements.add(first(array.element(elements.size())));
        }
        return elements;
    }

    private Map<String, Object> object(Field object) {
        Map<String, Object> fields = new LinkedHashMap<>();
        boolean hasCredentials = bare.is("POST") && object.properties().stream().anyMatch(Field::isPassword);
        for (Field field : object.properties()) {
            boolean isCredential =
                    hasCredentials && Placeholder.ofField(field.name()).isPresent();
            boolean isNeeded = field.isRequired() || isGiven(field);
            boolean refers = false;
            if (!isNeeded && dependsOnReference(field)) {
                refers = findReference(field).isPresent();
            }
            if (isNeeded || isCredential || isInExtent(field, refers)) {
                fields.put(key(field), first(field));
            }
        }
        if (extent != Extent.REQUIRED && !Templates.isUnique(fields)) {
            editable(object.properties()).stream()
                    .filter(each -> !fields.containsKey(key(each)) && (fields.isEmpty() || Texts.isLabel(each)))
                    .findFirst()
                    .ifPresent(each -> fields.put(key(each), first(each)));
        }
        if (fields.isEmpty()) {
            object.schema()
                    .additionalProperties()
                    .ifPresent(each ->
                            fields.put("name", first(new Field(Trees.below(object.pointer(), "name"), each, true))));
        }
        return fields;
    }

    private static String key(Field field) {
        return field.pointer().get(field.pointer().size() - 1);
    }

    /** The search for a reference sends requests, so it runs only where {@link #isInExtent} needs its result. */
    private boolean dependsOnReference(Field optional) {
        return extent == Extent.MINIMAL ? mayBeFirstSupply(optional) : extent != Extent.REQUIRED;
    }

    private boolean mayBeFirstSupply(Field field) {
        return !bare.isUpdate() && Numbers.mayBeSupply(field);
    }

    private boolean isInExtent(Field optional, boolean refers) {
        boolean isShallowData = optional.pointer().size() <= MAX_DEPTH_OF_OPTIONAL && !References.looksLikeId(optional);
        return switch (extent) {
            case REQUIRED -> false;
            case MINIMAL -> isIdempotencyKey(optional) || isVersion(optional) || mayBeFirstSupply(optional) && !refers;
            case RELATED -> refers;
            case COMPLETE -> refers || isShallowData;
        };
    }

    /** What shows that a field takes the id of another resource, or a list of such ids. This may get a producer to work. */
    Optional<Object> findReference(Field field) {
        Field id = field.schema().is("array") ? field.element(0) : field;
        if (id.schema().isEnumeration()) {
            return Optional.empty();
        }
        return id.schema()
                .source()
                .map(Object.class::cast)
                .or(() -> references.named(id, operation).stream().findFirst())
                .or(() -> references.embedded(id, operation));
    }

    /** The fields for which {@link #findReference} finds something. */
    List<Field> findReferring(List<Field> fields) {
        List<Field> referring = new ArrayList<>();
        for (Field field : fields) {
            findReference(field).ifPresent(any -> referring.add(field));
        }
        return referring;
    }

    /** Whether an operation may create things of this name. */
    boolean isProducible(String noun) {
        return !target.catalog().producers(noun, operation).isEmpty();
    }

    /** Those fields that hold plain data, with the texts first. */
    List<Field> editable(List<Field> fields) {
        return fields.stream()
                .filter(each -> !isGiven(each) && !identifiesItem(each) && !each.isPassword() && !maySpoilLogin(each))
                .sorted(Comparator.comparing((Field each) -> !each.isScalar())
                        .thenComparing(each -> Texts.isLabel(each)
                                ? Texts.LABELS.indexOf(Words.of(each.name()))
                                : Texts.LABELS.size()))
                .toList();
    }

    private boolean identifiesItem(Field field) {
        return isAddress(field) || References.looksLikeId(field) || isVersion(field);
    }

    /** To find out that an optional field renames the experiment's own user would cost a restart. */
    private boolean maySpoilLogin(Field field) {
        return bare.isUpdate()
                && !references.writes().senderOf(bare).exists()
                && !target.isConsumer(bare)
                && Placeholder.ofField(field.name()).isPresent();
    }

    /** Whether the path names the item by this field. After a change of it, no read would find the item. */
    private boolean isAddress(Field field) {
        return bare.path().matches(".*[.-]" + Pattern.quote(field.name()) + "}/?");
    }

    /** Whether the field may have to repeat the version that the service has given its item. */
    private boolean isVersion(Field field) {
        return Words.endsWith(field.name(), VERSIONS) && !echoed(field).isEmpty();
    }

    private List<Object> echoed(Field field) {
        return references.echoed(field.name(), bare);
    }

    private static boolean isIfMatch(Field field) {
        return field.name().equalsIgnoreCase(IF_MATCH);
    }

    private static boolean isIdempotencyKey(Field field) {
        return Words.has(field.name(), "idempoten\\w*");
    }

    private List<Object> scalars(Field field) {
        Schema schema = field.schema();
        List<Object> guesses = new ArrayList<>(
                references.sourced(field.name(), schema).stream().toList());
        if (schema.isEnumeration()) {
            List<Object> choices = new ArrayList<>(schema.choices());
            choices.sort(Comparator.comparing(choice -> !schema.examples().contains(choice)));
            boolean areWords = choices.stream()
                    .allMatch(choice -> choice instanceof String word && word.matches("[A-Za-z][\\w-]*"));
            if (bare.isUpdate() && field.isIn(Request.BODY) && areWords && choices.size() > 1) {
                guesses.add(choices.stream().limit(3).map(Object::toString).collect(Collectors.joining("|", "$", "")));
            }
            choices.forEach(choice -> guesses.add(Templates.literal(choice)));
            return guesses;
        }
        boolean isOwnId = bare.isUpdate() && Words.of(field.name()).equals("id");
        if (isIfMatch(field)) {
            references.entityTag(operation).ifPresent(guesses::add);
            guesses.addAll(references.echoed("version", bare));
            guesses.add("*");
        } else if (isIdempotencyKey(field)) {
            guesses.add(Templates.UUID);
        } else if (isAddress(field) || Words.endsWith(field.name(), VERSIONS) || isOwnId) {
            guesses.addAll(echoed(field));
            references.current(field.name(), operation).ifPresent(guesses::add);
        }
        // A recorded id that no write has created is that of a fixture, which this copy of the system may lack.
        List<Object> named = references.named(field, operation);
        boolean isId = References.looksLikeId(field)
                || field.isNumber()
                || schema.source().isPresent();
        guesses.addAll(references.isFixture(guesses) ? 0 : guesses.size(), isId ? named : List.of());
        guesses.addAll(recorded(field));
        guesses.addAll(named);
        List<Object> invented = invented(field, isConsumer);
        guesses.add(invented.get(0));
        guesses.addAll(echoed(field));
        guesses.addAll(invented);
        return guesses;
    }

    private List<Object> recorded(Field field) {
        List<Object> guesses = new ArrayList<>();
        for (Object value : field.schema().recorded()) {
            if (value instanceof String text) {
                // Tests give one name to unrelated items.
                if (!operation.isWriting() || !Texts.isLabel(field)) {
                    references.retyped(field, operation).ifPresent(guesses::add);
                }
                if (operation.isWriting() && Texts.isLabel(field)) {
                    RecordedText.unique(text).stream().limit(1).forEach(guesses::add);
                }
                guesses.addAll(operation.isWriting() ? RecordedText.candidates(text) : List.of());
            }
            guesses.add(Templates.literal(value));
        }
        return guesses;
    }

    private List<Object> invented(Field field, boolean ofConsumer) {
        Schema schema = field.schema();
        if (schema.is("boolean")) {
            boolean usual = schema.examples().contains(true);
            return bare.isUpdate() ? List.of("$false|true", "$true|false", true, false) : List.of(usual, !usual);
        }
        List<Object> numbers = new ArrayList<>(Numbers.of(field, ofConsumer));
        if (field.isNumber()) {
            if (bare.isUpdate()
                    && numbers.get(0) instanceof Long least
                    && Numbers.within(schema, least + 3).equals(least + 3)) {
                numbers.addAll(0, List.of("$" + (least + 1) + ".." + (least + 3), least + 1));
            }
            return numbers;
        }
        // An update with the fixed time of the creation would change nothing.
        List<Object> texts = new ArrayList<>(Texts.of(field, bare.isRead() || ofConsumer && !bare.isUpdate()));
        if (schema.format().equals("decimal")) {
            texts.add(0, schema.is("string") ? numbers.get(0).toString() : numbers.get(0));
        }
        if (schema.is("")) {
            texts.addAll(
                    Math.min(2, texts.size()),
                    List.of(numbers.get(0), true, List.of(texts.get(0)), List.of(), Map.of()));
        }
        return texts;
    }
}
