package dev.glomers.runner.init;

import static dev.glomers.runner.init.Rule.NOTES;

import dev.glomers.runner.init.FakeService.Reply;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** How init gets from a description and from refusals to a body that works. */
class InputRulesTest {
    private static final String EDIT = "PATCH /notes/{id} {~title: string}";

    @ParameterizedTest
    @MethodSource({"firstGuesses", "repairs"})
    void eachRuleDecidesItsCase(Rule rule) {
        rule.check();
    }

    static Stream<Rule> firstGuesses() {
        return Stream.of(
                creation(
                                "Of the optional fields, one text tells two writes apart",
                                "{done: boolean, ~bio: string, ~title: string}")
                        .writes("send: {done: false, title: title$unique}}"),
                creation(
                                "An optional number may be a supply, unlike an id",
                                "{title: string, ~stock: integer, ~x_id: integer}")
                        .writes("send: {title: title$unique, stock: 2}}"),
                creation(
                                "Without required fields, all but unknown ids are sent",
                                "{~title: string, ~done: boolean, ~x_id: string}")
                        .writes("send: {title: title$unique, done: false}}"),
                creation("An optional field may be needed", "{title: string, ~done: boolean}")
                        .refuses("POST .*", 400, "No", call -> !call.body.has("done"))
                        .writes("done: false}}"),
                creation("An optional field may be forbidden", "{done: boolean, ~stock: integer, ~title: string}")
                        .refuses("POST .*", 400, "No", call -> call.body.size() > 1)
                        .writes("send: {done: false}}"),
                creation(
                                "The example chooses among the valid values",
                                "{kind: {enum: [a, b], example: b}, on: {type: boolean, example: true}}")
                        .writes("{kind: b, on: true}"),
                creation(
                                "A list has its smallest length",
                                "{a: {type: array, minItems: 2, items: {enum: [x]}}, b: {type: array, maxItems: 0}}")
                        .writes("{a: [x, x], b: []}"),
                creation("A map gets one entry", "{labels: {type: object, additionalProperties: {type: string}}}")
                        .writes("{labels: {name: name$unique}}"),
                creation("A decimal in a string is a number", "{a: {type: string, format: decimal}}")
                        .writes("{a: \"2\"}"),
                creation(
                                "Each branch of a schema is tried",
                                "{type: object, oneOf: [{required: [a]}, {required: [b]}]}")
                        .refuses("POST .*", 400, "No", call -> !call.body.has("b"))
                        .writes("send: {b: b$unique}}"),
                creation("The example of a body is tried", "{type: object, required: [a], example: {a: magic}}")
                        .refuses("POST .*", 400, "No", call -> !call.text("a").equals("magic"))
                        .writes("send: {a: magic}}"),
                creation("A second equal date ends a period", "{first_day: string, last_day: string}")
                        .writes("last_day: \"2099-01-01\""),
                creation("A period is also tried in reverse", "{arrival_day: string, departure_day: string}")
                        .refuses(
                                "POST .*",
                                400,
                                "No",
                                call -> !call.text("arrival_day").startsWith("2099"))
                        .writes("departure_day: $unique.to-date}}"),
                new Rule(
                                "An idempotency key is new each time",
                                "POST /notes?{~Idempotency-Key: string} {title: string, ~idempotencyId: string}; GET /notes")
                        .writes("Idempotency-Key: $unique.to-uuid", "idempotencyId: $unique.to-uuid"),
                new Rule(
                                "An update varies its words, flags and numbers",
                                NOTES,
                                "PUT /notes/{id} {state: {enum: [a, b]}, done: boolean, size: integer}")
                        .writes("{state: $a|b, done: $false|true, size: $2..4}"),
                new Rule("An undescribed update has the fields of the creation", NOTES, "PUT /notes/{id}")
                        .writes("PUT /notes/$note.id, send: {title: title$unique}"),
                new Rule(
                                "An update repeats the id and the version",
                                NOTES,
                                "PUT /notes/{id} {id: integer, ~version: integer, title: string}")
                        .before("POST .*", call -> call.body.put("version", 7))
                        .writes("{id: $note.id, version: $note.version, title: title$unique}"),
                new Rule(
                                "An update keeps the name in its path",
                                "POST /notes {name: string}; GET /notes/{name}; PATCH /notes/{name} {~name: string, ~text: string}")
                        .on("POST .*", call -> call.at("PUT", "/notes/" + call.text("name")))
                        .writes("PATCH /notes/$note.name, send: {text: text$unique}"),
                new Rule(
                                "If-Match has the tag of the item",
                                NOTES,
                                "PUT /notes/{id}?{~If-Match: string} {title: string}")
                        .on("GET .*", call -> call.proceed().with("ETag", "v1"))
                        .writes("If-Match: $get-note-etag"),
                new Rule("No guess changes a given parameter", NOTES)
                        .hints("{parameters: {title: mine}}")
                        .refuses("POST .*", 400, "title is too short", call -> true)
                        .neverSends("title$unique"),
                new Rule("A given body can name other items", NOTES, "POST /pins {a: string}; GET /pins")
                        .hints("{bodies: {POST /pins: {a: $note.id, b: $other-note.id}}}")
                        .writes("tests 2 of 2", "send: {a: $note.id, b: $other-note.id}"),
                new Rule(
                                "An update changes no field that addresses its item",
                                "POST /notes {name: string}; GET /notes/{name}; PUT /notes/{name} {name: string, text: string, ~x_id: string}")
                        .on("POST .*", call -> call.at("PUT", "/notes/" + call.text("name")))
                        .writes("send: {name: $note.name, text: text$unique}")
                        .omits("x_id"));
    }

    static Stream<Rule> repairs() {
        return Stream.of(
                repair("string", "value must be one of: red, green", "red"),
                repair("string", "value must be a valid currency", "USD"),
                repair("string", "value must have 3 characters", "XXX"),
                repair("integer", "value must be at least 17", "17"),
                repair("integer", "value must be greater than 17", "18"),
                repair("integer", "No", "100"),
                creation("A refusal can name another type", "{value: integer}")
                        .refuses(
                                "POST .*",
                                400,
                                "value must be a string",
                                call -> call.body.path("value").isNumber())
                        .writes("{value: \"2\"}}"),
                new Rule("A missing field is added", NOTES)
                        .refuses("POST .*", 400, "mood is required", call -> !call.body.has("mood"))
                        .writes("mood: mood$unique}}"),
                new Rule("An identifier in a refusal may be a field in another spelling", NOTES)
                        .refuses("POST .*", 400, "Bad mood_code", call -> !call.body.has("moodCode"))
                        .writes("moodCode: code$unique}}"),
                new Rule("A resource that is not found may need an id", NOTES, "POST /gift-cards {name: string}")
                        .refuses("POST /notes", 404, "Gift card not found", call -> !call.body.has("gift_card_id"))
                        .writes("gift_card_id: $gift-card.id"),
                new Rule("A body that is answered like an empty one gets a wrapper", NOTES)
                        .refuses("POST .*", 500, "No", call -> !call.body.has("note"))
                        .writes("send: {note: {title: title$unique}}}"),
                new Rule("A body that the service has read gets no wrapper", NOTES)
                        .on("POST .*", call -> Reply.of(call.body.isEmpty() ? 400 : 409, "No"))
                        .neverSends("{note:"),
                creation("A value that works only once is made unique", "{seat: integer}")
                        .refuses("POST .*", 409, "seat is taken", call -> call.countEqual("seat") > 0)
                        .writes("{seat: $unique}}"),
                new Rule("A success without an effect is a refusal", NOTES)
                        .refuses("POST .*", 200, "mood is required", call -> !call.body.has("mood"))
                        .writes("mood: mood$unique}}"),
                new Rule("A forbidden method ends the search", NOTES)
                        .refuses("POST .*", 405, "No", call -> true)
                        .neverSends("to-letters"),
                new Rule("A denial ends the search soon", NOTES)
                        .refuses("POST .*", 403, "No", call -> true)
                        .writes("the service denied access")
                        .omits("bodies:")
                        .neverSends("example.com"),
                new Rule("The advice has the guess that came furthest", NOTES)
                        .on("POST .*", call -> Reply.of(400, call.body.has("mood") ? "Closed" : "mood is required"))
                        .writes("400: Closed", "bodies: POST /notes: {title: title$unique, mood: mood$unique}"),
                new Rule("A conflict has passed the validation", NOTES)
                        .on("POST .*", call -> Reply.of(call.text("title").contains("@") ? 409 : 400, "No"))
                        .writes("got status 409"),
                new Rule("A failure is no refusal", NOTES, EDIT)
                        .refuses("POST .*", 500, "No", call -> true)
                        .writes("may be a bug", "no working request provides the set-up"),
                creation("A text may have to be a number", "{value: string}")
                        .refuses(
                                "POST .*",
                                400,
                                "value must be a number",
                                call -> !call.body.path("value").isNumber())
                        .writes("{value: 1}}"),
                creation("A refusal can ask for a time", "{value: string}")
                        .refuses(
                                "POST .*",
                                400,
                                "value is no ISO 8601",
                                call -> !call.text("value").endsWith("Z"))
                        .writes("T10:00:00Z"),
                creation("A password changes with its confirmation", "{password: string, password2: string}")
                        .refuses(
                                "POST .*",
                                400,
                                "Weak password",
                                call -> !call.text("password").contains("#")
                                        || !call.text("password2").contains("#"))
                        .writes("tests 1 of 1"),
                creation(
                                "A missing field goes into the free-form object that is blamed",
                                "{title: string, config: object}")
                        .refuses(
                                "POST .*",
                                400,
                                "In config, mood is required",
                                call -> !call.body.path("config").has("mood"))
                        .writes("config: {mood: mood$unique}}}"),
                new Rule("Status 428 asks for If-Match", NOTES, EDIT)
                        .refuses(
                                "PATCH .*",
                                428,
                                "No",
                                call -> call.text("If-Match").isEmpty())
                        .writes("If-Match: \"*\""));
    }

    private static Rule creation(String claim, String body) {
        return new Rule(claim, "POST /notes " + body, "GET /notes");
    }

    private static Rule repair(String type, String refusal, String valid) {
        return creation(refusal, "{value: " + type + "}")
                .refuses("POST .*", 400, refusal, call -> !call.text("value").equals(valid))
                .writes("send: {value: " + valid + "}}");
    }
}
