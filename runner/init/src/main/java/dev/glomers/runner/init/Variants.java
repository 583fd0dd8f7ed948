package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Adds the forms of a working write that reach other rules of the application. */
record Variants(Target target, Writes writes, Reads reads, LockOuts lockOuts) {
    private static final int MAX_TRIED_FIELDS = 5;
    private static final int MAX_KEPT_FIELDS = 2;

    /** The user of the sign-up under test, whose cookies must not replace those of the round's user. */
    private static final String VISITOR = "visitor";

    /** Has the draft test the write and its variants, as far as they have an effect. Returns the response to the write. */
    Response test(Request write) {
        if (target.account().requests().contains(write)) {
            return addRegistration();
        }
        Round round = draft().newRound();
        Reads.Effect effect = reads.observe(write, round);
        lockOuts.check(write, effect.response(), round);
        if (!effect.response().isOk() || lockOuts.excludes(write.operation())) {
            return effect.response();
        }
        if (!effect.isSeen() || write.is("POST") && Templates.isUnique(write.keys())) {
            tryDoubleClick(write, effect.response(), round);
            round = draft().newRound();
            round.send(write);
        }
        if (draft().isTested(write) && !write.is("DELETE")) {
            new Limits(target, reads, write, effect).approach(round);
        }
        addOtherRecordedCalls(write);
        if (write.is("DELETE")) {
            addDeletionOfLinked(write);
        } else if (write.isUpdate()) {
            addUpdateOfExisting(write);
            addOtherFields(write);
            addList(write);
        } else if (write.is("POST") && draft().isTested(write)) {
            addSecondTab(write, round);
            addReversal(write);
            addOverlap(write);
            addOptionalReferences(write);
            addList(write);
        }
        if (!draft().tests(write.operation())) {
            addEffectiveForm(write);
        }
        return effect.response();
    }

    /** If an equal request is refused or gets another id, the first had an effect, even if no read shows it. */
    private void tryDoubleClick(Request write, Response first, Round round) {
        Response second = round.repeat(write, first);
        if (!second.isLike(first)) {
            draft().test(write);
            draft().recordGuarded(write);
        } else if (target.isCreation(write)
                && target.probe().differences().exist(first, second)
                && target.probe().hasSeveralNodes()) {
            // Only the replies of a database can show a hunt that such a write lasts.
            draft().test(write);
        }
    }

    /** A write may have an effect only with other flags or values, or after the write that it undoes. */
    private void addEffectiveForm(Request write) {
        Request opposite = withOppositeFlags(write);
        if (!opposite.equals(write)) {
            keepFirst(VariantKind.INVERTED_BOOLEANS, 1, Stream.of(Map.entry("switched", opposite)))
                    .forEach(writes::prefer);
        }
        if (!draft().tests(write.operation()) && target.isConsumer(write)) {
            keepFirst(VariantKind.OTHER_VALUE, 1, withOtherValues(write));
        }
        if (!draft().tests(write.operation())) {
            keepFirst(
                    VariantKind.AFTER_OTHER_WRITE,
                    1,
                    new Prerequisites(target, writes)
                            .afterOthers(write).stream().map(each -> Map.entry(Prerequisites.suffixOf(each), each)));
        }
    }

    /** The item may have had the write's number, flag or state already. */
    private Stream<Map.Entry<String, Request>> withOtherValues(Request write) {
        Inputs inputs = writes.inputsOf(write);
        return Field.in(write).stream()
                .filter(field -> !inputs.isGiven(field) && field.isSentIn(write))
                .filter(field -> Numbers.sentIn(field, write).isPresent()
                        || field.schema().is("boolean")
                        || field.schema().isEnumeration())
                .flatMap(field -> inputs.candidates(field).stream()
                        .map(value -> Map.entry(field.name(), write.with(field.pointer(), value))))
                .filter(variant -> !variant.getValue().equals(write))
                .limit(MAX_TRIED_FIELDS);
    }

    /** An item with an optional reference, such as a reply, may have to change its parent when it goes. */
    private void addDeletionOfLinked(Request write) {
        for (Request item : draft().sourcesOf(write.path())) {
            boolean isDeleted = item.operation().noun().equals(write.operation().noun());
            keepFirst(
                    VariantKind.LINKED_ITEM,
                    1,
                    draft().workload().stream()
                            .filter(each -> isDeleted && hasFurtherReference(each, item))
                            .map(each -> Map.entry("linked", draft().redirected(write, Map.of(item.name(), each)))));
        }
    }

    private boolean hasFurtherReference(Request variant, Request item) {
        boolean isAlike =
                variant.operation().equals(item.operation()) && variant.after().equals(item.after());
        return isAlike
                && target.resourcesOf(variant).size() > target.resourcesOf(item).size();
    }

    /** The elements of a list, such as tags, mostly are rows of another table, which needs a transaction. */
    private void addList(Request write) {
        Inputs inputs = writes.inputsOf(write);
        List<Field> lists =
                absentFields(write).filter(field -> field.schema().is("array")).toList();
        List<Field> testedAsReferences = write.isUpdate() ? List.of() : inputs.findReferring(lists);
        keepFirst(
                VariantKind.OPTIONAL_LIST,
                1,
                lists.stream()
                        .filter(field -> !testedAsReferences.contains(field))
                        .limit(MAX_KEPT_FIELDS)
                        .map(field -> Map.entry("with-" + field.name(), inputs.withGuess(write, field))));
    }

    private Stream<Field> absentFields(Request write) {
        return optionalFields(write).stream()
                .filter(field ->
                        !field.isSentIn(write) && !writes.inputsOf(write).isGiven(field));
    }

    private Response addRegistration() {
        Request user = target.account().requests().get(0);
        Request session = target.account().session();
        // Only a user who has logged in can read that a name now exists twice.
        // The token of a form belongs to the session in which its page was fetched, though.
        boolean hasForm = !target.formsOf(user).isEmpty();
        Request again = hasForm ? user : user.following(List.of(session.name()));
        Request signUp = draft().addVariant(again, "sign-up");
        if (!hasForm) {
            draft().users().recordStep(signUp, VISITOR);
        }
        Round round = draft().newRound();
        Response response = reads.observe(signUp, round).response();
        if (!response.isOk() || Trial.redirectsElsewhere(signUp, response)) {
            return response;
        }
        if (!hasForm && session.after().isEmpty()) {
            draft().test(signUp);
        }
        tryDoubleClick(signUp, response, round);
        if (!session.equals(user) && session.after().isEmpty()) {
            // A login reads what a registration has written. That of a form would start a new session.
            Request login = draft().redirected(session, Map.of(user.name(), signUp));
            Request read = draft().add(login.asRead().handled("result", "${status}"), List.of("can-log-in"));
            draft().users().recordStep(read, VISITOR);
            draft().test(read);
        }
        return response;
    }

    /** A write whose flags all have their defaults may do nothing. */
    private Request withOppositeFlags(Request write) {
        Request opposite = write;
        for (Field field : target.freeFields(write).toList()) {
            if (field.valueIn(write).orElse("") instanceof Boolean flag) {
                opposite = opposite.with(field.pointer(), !flag);
            }
        }
        return opposite;
    }

    /** A recorded call with other fields, or with another word such as a state, takes another way through the application. */
    private void addOtherRecordedCalls(Request write) {
        Inputs inputs = writes.inputsOf(write);
        Field body = Field.body(write.operation());
        Set<String> seen = new TreeSet<>(features(write));
        for (Schema call : body.schema().alternatives()) {
            if (call.isRecorded() && !inputs.isGiven(body)) {
                Request other = withValuesOf(write, inputs.withGuess(write, new Field(body.pointer(), call, true)));
                List<String> news = features(other).stream().filter(seen::add).toList();
                for (Request variant : keepFirst(
                        VariantKind.OTHER_RECORDED_CALL,
                        1,
                        news.stream().limit(1).map(word -> Map.entry("with-" + word, other)))) {
                    Round round = draft().newRound();
                    tryDoubleClick(variant, round.send(variant), round);
                }
            }
        }
    }

    /** The other request with the ids and the unique texts that the search has found for the working one. */
    private static Request withValuesOf(Request working, Request other) {
        Request changed = other;
        for (Map.Entry<List<String>, Object> field :
                Trees.scalars(working.input()).entrySet()) {
            if (!Words.isConstant(field.getValue().toString())
                    && Trees.at(other.input(), field.getKey()).isPresent()) {
                changed = changed.with(field.getKey(), field.getValue());
            }
        }
        return changed;
    }

    /** The names of the fields of the body, each with its value if that is a fixed word. */
    private static List<String> features(Request write) {
        return Trees.scalars(write.fields()).entrySet().stream()
                .map(field -> Trees.field(field.getKey())
                        + (Words.isConstant(field.getValue().toString()) ? "-" + field.getValue() : ""))
                .toList();
    }

    /** A PUT that creates an item also replaces one. */
    private void addUpdateOfExisting(Request write) {
        if (Templates.isUnique(write.path())) {
            keepFirst(
                    VariantKind.EXISTING_ITEM,
                    1,
                    writes.pathOf(write.operation()).stream()
                            .filter(path -> !path.equals(write.path()))
                            .map(path -> Map.entry("again", write.withPath(path))));
        }
    }

    /** Concurrent updates of different fields show whether one is lost. */
    private void addOtherFields(Request write) {
        Inputs inputs = writes.inputsOf(write);
        Request rest = write;
        for (Field field : inputs.editable(optionalFields(write))) {
            rest = Texts.isLabel(field) ? rest.with(field.pointer(), null) : rest;
        }
        Request base = rest;
        if (Trees.children(base.body().orElse("")).values().stream().anyMatch(List.class::isInstance)
                && draft().isTested(write)) {
            // A list of changes would show in each variant, even if the service ignored the other field.
            return;
        }
        List<Field> others = inputs.editable(optionalFields(write)).stream()
                .filter(field -> !field.isSentIn(write) && !field.schema().is("array"))
                .toList();
        List<Field> referring = inputs.findReferring(others);
        keepFirst(
                VariantKind.OTHER_FIELD,
                MAX_KEPT_FIELDS,
                others.stream()
                        .filter(field -> referring.contains(field) || !hadIdInSetUp(field, write))
                        // A state or a quantity is subject to more rules than a second text.
                        .sorted(Comparator.comparing(
                                field -> !field.isNumber() && !field.schema().isEnumeration()))
                        .limit(MAX_TRIED_FIELDS)
                        .map(field -> Map.entry(field.name(), inputs.withGuess(base, field))));
    }

    /** A guessed number in such a field would be the id of another round's item. */
    private boolean hadIdInSetUp(Field field, Request update) {
        return target.resourcesOf(update).stream()
                .flatMap(step -> field.valueIn(step).stream())
                .anyMatch(Templates::refers);
    }

    /** An order with a coupon can use that coupon twice. */
    private void addOptionalReferences(Request write) {
        List<Field> absent = absentFields(write).toList();
        List<Field> referring = writes.inputsOf(write).findReferring(absent);
        Stream<Map.Entry<String, Request>> variants = absent.stream()
                .sorted(Comparator.comparing((Field field) -> !referring.contains(field))
                        .thenComparing(field -> !Words.endsWith(field.name(), Ids.WORDS)))
                .limit(MAX_TRIED_FIELDS)
                .flatMap(field -> new IdProducers(target, writes)
                        .withReference(write, field).stream().map(each -> Map.entry("with-" + field.name(), each)));
        for (Request variant : keepFirst(VariantKind.OPTIONAL_REFERENCE, MAX_KEPT_FIELDS, variants)) {
            Round round = draft().newRound();
            new Limits(target, reads, variant, reads.observe(variant, round)).approach(round);
        }
    }

    /** If the token of a form is valid only once, only requests from two copies of that form can race. */
    private void addSecondTab(Request write, Round used) {
        Map<String, Request> copies = new LinkedHashMap<>();
        target.formsOf(write).forEach(form -> copies.put(form.name(), draft().twin(form, 1)));
        if (copies.isEmpty()) {
            return;
        }
        if (!used.send(write).isOk()) {
            keepFirst(
                    VariantKind.SECOND_FORM,
                    1,
                    Stream.of(Map.entry("in-other-tab", draft().redirected(write, copies))));
        }
    }

    /** A unique index keeps equal periods apart, but not those that only overlap. */
    private void addOverlap(Request write) {
        Request earlier = write.withInput(Texts.withEarlierStart(write.input()));
        if (!earlier.equals(write)) {
            keepFirst(VariantKind.OVERLAPPING_PERIOD, 1, Stream.of(Map.entry("earlier", earlier)));
        }
    }

    /** Transfers in opposite directions take their locks in opposite orders. */
    private void addReversal(Request write) {
        List<Request> used = draft().ownersOf(write.variables());
        for (Request twin : used) {
            draft().originalOf(twin).filter(used::contains).ifPresent(original -> {
                Map<String, Request> swap = new TreeMap<>(Map.of(original.name(), twin, twin.name(), original));
                for (Request funding : draft().ownersOf(write.after())) {
                    swap.put(funding.name(), draft().twin(draft().redirected(funding, swap), 1));
                }
                keepFirst(
                        VariantKind.SWAPPED_RESOURCES,
                        1,
                        Stream.of(Map.entry("back", draft().redirected(write, swap))));
            });
        }
    }

    private static List<Field> optionalFields(Request write) {
        return Field.in(write).stream()
                .filter(field -> (field.isIn(Request.BODY) || field.isIn(Request.QUERY) && write.is("POST"))
                        && !field.isRequired())
                .toList();
    }

    /** @param variants each with the words that its name gets */
    private List<Request> keepFirst(VariantKind kind, int count, Stream<Map.Entry<String, Request>> variants) {
        List<Request> kept = new ArrayList<>();
        for (Iterator<Map.Entry<String, Request>> rest = variants.iterator(); kept.size() < count && rest.hasNext(); ) {
            Map.Entry<String, Request> next = rest.next();
            if (lockOuts.isHarmful(next.getValue())) {
                continue;
            }
            Request variant =
                    draft().addVariant(next.getValue(), next.getValue().name() + "-" + next.getKey(), kind);
            Round round = draft().newRound();
            if (draft().setUpOf(variant).stream().allMatch(Request::isRead)) {
                // A constant changes what all rounds share only in the first of them.
                lockOuts.check(variant, round.send(variant), round);
                round = draft().newRound();
            }
            lockOuts.check(variant, reads.observe(variant, round).response(), round);
            if (draft().isTested(variant)) {
                kept.add(variant);
            }
        }
        return kept;
    }

    private Draft draft() {
        return target.draft();
    }
}
