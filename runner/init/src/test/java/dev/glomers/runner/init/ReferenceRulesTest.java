package dev.glomers.runner.init;

import static dev.glomers.runner.init.Rule.NOTES;

import dev.glomers.runner.init.FakeService.Call;
import dev.glomers.runner.init.FakeService.Reply;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Where init finds the ids and the states that a request needs. */
class ReferenceRulesTest {
    private static final String DELETE = "DELETE /notes/{id}";
    private static final String PAY = "POST /notes/{id}/pay";
    private static final String REFUND = "POST /notes/{id}/refund";

    @ParameterizedTest
    @MethodSource({"paths", "fields", "states"})
    void eachRuleDecidesItsCase(Rule rule) {
        rule.check();
    }

    static Stream<Rule> paths() {
        return Stream.of(
                new Rule("A read confirms the id", NOTES, DELETE)
                        .on("POST .*", call -> Reply.of(201, Map.of("id", "x", "key", idOfNew(call))))
                        .writes("DELETE /notes/$note.key"),
                new Rule("The id may be in the location", NOTES, DELETE)
                        .on("POST .*", call -> Reply.of(201, Map.of()).with("Location", "/notes/" + idOfNew(call)))
                        .writes("DELETE /notes/$note-id", "$headers.Location"),
                new Rule("A constant location has no id", "POST /notes {title: string}; GET /notes", DELETE)
                        .on(
                                "POST .*",
                                call -> Reply.of(201, Map.of("zork", idOfNew(call)))
                                        .with("Location", "/notes/1"))
                        .writes("DELETE /notes/$note.zork")
                        .neverSends("$note-id"),
                new Rule("The id may be only in the list", NOTES, DELETE)
                        .on("POST .*", call -> Reply.of(call.proceed().status(), Map.of()))
                        .writes("tests 2 of 2", "(?s)^.*"),
                new Rule("The id may be the name that was sent", "POST /notes {name: string}; GET /notes/{id}", DELETE)
                        .on(
                                "POST .*",
                                call -> Reply.of(
                                        call.at("PUT", "/notes/" + call.text("name"))
                                                .status(),
                                        Map.of()))
                        .writes("DELETE /notes/$note-name"),
                new Rule("A PUT creates and replaces", "PUT /files/{name} {text: string}; GET /files/{name}")
                        .writes("PUT /files/name$unique", "file-again: {http: PUT /files/$file-name"),
                new Rule(
                                "A POST to an item may create it",
                                "POST /files/{name} {text: string}; GET /files/{name}; DELETE /files/{name}")
                        .on("POST .*", call -> call.at("PUT", call.path))
                        .writes("DELETE /files/$file-name"),
                new Rule("An item may be written and not read", NOTES, DELETE)
                        .refuses("GET /notes/.*", 403, "No", call -> true)
                        .writes("DELETE /notes/$note.id"),
                new Rule(
                                "An action on a collection may create an item",
                                "POST /notes/compose {title: string}; GET /notes",
                                DELETE)
                        .on("POST .*", call -> call.at("POST", "/notes"))
                        .writes("DELETE /notes/$compose.id"),
                new Rule(
                                "A parent that nobody creates comes from its list, and is not deleted",
                                "GET /hosts; DELETE /hosts/{id}; POST /hosts/{id}/zones {name: string}; GET /hosts/{id}/zones")
                        .on("GET /hosts", call -> Reply.of(200, List.of(Map.of("id", "main"))))
                        .on(".*/main/zones", call -> call.at(call.method, "/zones"))
                        .writes("POST /hosts/main/zones")
                        .neverSends("DELETE"),
                new Rule("A redirect corrects the final slash", NOTES)
                        .on(".* /notes", call -> Reply.of(308, "").with("Location", "/notes/"))
                        .writes("http: POST /notes/,"),
                new Rule(
                                "A procedure takes the id of its noun",
                                "POST /CreateNote {title: string}; GET /GetNote?{id: string}; POST /DeleteNote?{id: string}")
                        .on("POST /CreateNote", call -> call.at("POST", "/notes"))
                        .on(".*", call -> call.at(call.method.replace("POST", "DELETE"), "/notes/" + call.text("id")))
                        .writes("tests 2 of 2", "/DeleteNote?id=$note.id"),
                new Rule("The base path is the one that answers", NOTES)
                        .withBasePaths("/v1", "/v2")
                        .on(".*", call -> call.at(call.method, call.path.replace("/v2", "")))
                        .writes("POST /v2/notes", "base-path: \"/v2\""),
                new Rule(
                                "An id that may be random is read in each round",
                                "GET /hosts; POST /hosts/{id}/zones {name: string}")
                        .on("GET /hosts", call -> Reply.of(200, List.of(Map.of("id", "a1"))))
                        .on(".*/a1/zones", call -> call.at(call.method, "/zones"))
                        .writes("/hosts/$list-hosts.0.id/zones"),
                new Rule("A parent may be called default", "POST /hosts/{id}/zones {name: string}")
                        .on(".*/default/zones", call -> call.at(call.method, "/zones"))
                        .writes("http: POST /hosts/default/zones"),
                new Rule(
                                "A member is a user, whom only the write makes readable",
                                NOTES,
                                "POST /users {name: string}; PUT /notes/{id}/members/{user}; GET /notes/{id}/members/{user}")
                        .writes("/members/$user.id"),
                new Rule(
                                "Without a read, the write tries the next id",
                                "POST /notes {title: string}; GET /notes",
                                DELETE)
                        .on("POST .*", call -> Reply.of(201, Map.of("id", "x", "key", idOfNew(call))))
                        .writes("DELETE /notes/$note.key"));
    }

    static Stream<Rule> fields() {
        return Stream.of(
                pins("A name suggests the resource", "{note_id: integer, noteIds: [integer]}")
                        .writes("{note_id: $note.id, noteIds: [$note.id]}"),
                pins("Two roles take two items", "{from_note_id: integer, to_note_id: integer}")
                        .writes("to_note_id: $other-note.id", "pin-back:"),
                pins("A count, a flag and a label are no references", "{notes: integer, Note: boolean, note: string}")
                        .writes("{notes: 2, Note: false, note: note$unique}"),
                pins("A nested item is copied", "{note: {id: integer, title: string}}")
                        .writes("{note: {id: $note.id, title: $note.title}}"),
                pins("An optional reference may be needed", "{text: string, ~note_id: integer, ~done: boolean}")
                        .refuses("POST /pins", 400, "No", call -> !call.body.has("note_id"))
                        .writes("pin: {http: POST /pins, send: {text: text$unique, note_id: $note.id}}"),
                pins("A number that awaits the next id is an id", "{zork: integer, count: integer}")
                        .refuses("POST /pins", 400, "No", ReferenceRulesTest::lacksNote)
                        .writes("{zork: $note.id, count: 1}"),
                pins("A bounded number is no id", "{zork: {type: integer, maximum: 5}}")
                        .neverSends("30000"),
                pins("An unchecked id is like the checked one before it", "{from_id: integer, to_id: integer}")
                        .refuses("POST /pins", 404, "No", call -> call.lacks("/notes", "id", call.text("from_id")))
                        .writes("{from_id: $note.id, to_id: $other-note.id}"),
                pins("A refused text may be an id", "{text: string, zork: string}")
                        .refuses("POST /pins", 404, "No", ReferenceRulesTest::lacksNote)
                        .writes("{text: text$unique, zork: $note.id}"),
                pins("Two refused texts may be two ids", "{blip: string, zork: string}")
                        .refuses(
                                "POST /pins",
                                404,
                                "No",
                                call -> lacksNote(call) || call.lacks("/notes", "id", call.text("blip")))
                        .writes("{blip: $note.id, zork: $other-note.id}"),
                pins("An id may have to be a string", "{note_id: integer}")
                        .refuses("POST /pins", 400, "No", call -> call.number("note_id", 0) == 0)
                        .refuses(
                                "POST /pins",
                                400,
                                "No",
                                call -> !call.body.path("note_id").isString())
                        .writes("$note.id.to-text"),
                pins("An optional reference gives variants", "{text: string, ~note_id: integer}; DELETE /pins/{id}")
                        .writes("pin-with-note-id:", "delete-pin-linked:"),
                pins(
                                "An optional text that is refused may be a reference",
                                "{text: string, ~zork: string, ~blip: string}")
                        .refuses("POST /pins", 404, "No", call -> call.body.has("zork") && lacksNote(call))
                        .writes("zork: $note.id")
                        .omits("blip"),
                pins("An optional number may be a reference", "{text: string, ~x_id: integer}")
                        .refuses(
                                "POST /pins",
                                404,
                                "No",
                                call -> call.number("x_id", 0)
                                        > call.list("/notes").size())
                        .writes("x_id: $note.id"),
                pins(
                                "Named references come before other optional fields",
                                "{text: string, ~a: any, ~b: any, ~c: any, ~d: any, ~e: any, ~notes: [integer]}")
                        .writes("notes: [$note.id]")
                        .omits("with-notes-2"),
                pins("A parent is an item of the same kind", "{text: string, ~parent_id: integer}")
                        .writes("parent_id: $pin.id"),
                pins(
                                "An update guesses no number for an id",
                                "{zork: integer}; PATCH /pins/{id} {~text: string, ~zork: integer}")
                        .refuses("POST /pins", 404, "No", ReferenceRulesTest::lacksNote)
                        .writes("edit-pin:")
                        .omits("edit-pin-zork"),
                pins(
                                "A nested collection attaches an existing item",
                                "{text: string}; POST /pins/{id}/notes {note_id: integer}; GET /pins/{id}/notes")
                        .writes("/pins/$pin.id/notes, send: {note_id: $note.id}"),
                pins("A given id follows its producer", "{note_id: integer}")
                        .hints("{parameters: {note_id: 1}}")
                        .writes("after: note, http: POST /pins"),
                pins("A producer may need its consumer", "{zork: string}; POST /pins/{id}/tags {name: string}")
                        .refuses("POST /pins", 404, "No", ReferenceRulesTest::lacksNote)
                        .writes("tests 3 of 3"),
                pins(
                                "A second item gets its own parent if it must",
                                "{note_id: integer}; POST /moves {from_pin_id: integer, to_pin_id: integer}")
                        .refuses("POST /pins", 409, "No", call -> call.countEqual("note_id") > 0)
                        .writes("tests 3 of 3", "note_id: $other-note.id"),
                pins("The producer of an optional reference need not be chosen", "{text: string, ~note_id: integer}")
                        .hints("{only: [pins]}")
                        .writes("pin-with-note-id:"));
    }

    static Stream<Rule> states() {
        return Stream.of(
                refund("Another write gives the state", NOTES, REFUND, PAY)
                        .writes("after: pay-note, http: POST /notes/$note.id/refund"),
                new Rule(
                                "A write is tried again once its producer works",
                                NOTES,
                                "POST /notes/{id}/bills; GET /notes/{id}/bills; DELETE /notes/{id}/bills/{bill}",
                                PAY)
                        .refuses(
                                "POST .*/bills", 409, "No", call -> !call.item().has("pay"))
                        .writes("tests 4 of 4"),
                refund("That write need not be chosen", NOTES, REFUND, PAY)
                        .hints("{only: [refund]}")
                        .writes("after: pay-note", "skipped:"),
                refund("A skipped write is never sent", NOTES, REFUND, PAY)
                        .hints("{skip: [POST /notes/*/pay]}")
                        .writes("init was told to skip it")
                        .neverSends("/pay"),
                refund("Two writes may be needed together", NOTES, REFUND, PAY, "POST /notes/{id}/ship")
                        .refuses(".*/refund", 409, "No", call -> !call.item().has("ship"))
                        .writes("after: [pay-note, ship-note]"),
                new Rule("A restore follows a deletion", NOTES, DELETE, "POST /notes/{id}/restore")
                        .on(
                                ".*/restore",
                                call -> call.item().isEmpty()
                                        ? call.at("PUT", call.path.replace("/restore", ""))
                                        : Reply.of(409, "No"))
                        .writes("after: delete-note"),
                new Rule("A removal follows its addition", NOTES, PAY, "DELETE /notes/{id}/pay")
                        .writes("after: pay-note, http: DELETE"),
                new Rule(
                                "A removal has the values of its addition",
                                NOTES,
                                PAY + " {code: string}",
                                REFUND + " {code: string}")
                        .refuses(
                                ".*/refund",
                                400,
                                "No",
                                call -> !call.body
                                        .path("code")
                                        .equals(call.item().get("code")))
                        .writes("send: {code: $pay-note-name}"),
                new Rule("A supply may have to be larger", "POST /notes {stock: integer}; GET /notes/{id}", PAY)
                        .refuses(
                                ".*/pay",
                                409,
                                "No",
                                call -> call.item().path("stock").asInt(0) < 500)
                        .writes("stock: 2000"),
                new Rule("An item may need another flag", "POST /notes {open: boolean}; GET /notes/{id}", PAY)
                        .refuses(
                                ".*/pay",
                                409,
                                "No",
                                call -> !call.item().path("open").asBoolean(false))
                        .writes("open: true"),
                new Rule("A zero does not evade the rule", NOTES, REFUND + " {amount: integer}", PAY)
                        .refuses(
                                ".*/refund",
                                400,
                                "amount",
                                call -> call.number("amount", 1) > 0
                                        && !call.item().has("pay"))
                        .writes("after: pay-note")
                        .omits("amount: 0"),
                new Rule("A deposit may have to be larger", NOTES, PAY + " {sum: integer}", REFUND)
                        .refuses(
                                ".*/refund",
                                409,
                                "No",
                                call -> call.item().path("sum").asInt(0) < 500)
                        .writes("sum: 1000}", "tests 3 of 3"),
                new Rule("A period may have to have begun", "POST /notes {date: string}; GET /notes/{id}", PAY)
                        .refuses(
                                ".*/pay",
                                409,
                                "No",
                                call -> !call.item().toString().contains("2000-01-02"))
                        .writes("tests 2 of 2"),
                new Rule("A zero is the last resort", NOTES, PAY + " {tip: integer}")
                        .refuses(".*/pay", 400, "No", call -> call.number("tip", 1) != 0)
                        .writes("tip: 0"),
                new Rule(
                                "A DELETE may need the body of its POST",
                                NOTES,
                                PAY + " {code: string}",
                                "DELETE /notes/{id}/pay")
                        .refuses("DELETE .*", 400, "No", call -> !call.body.has("code"))
                        .writes("send: {code: $pay-note-name}"),
                new Rule(
                                "The deletion of a part is not tried as a state",
                                NOTES,
                                PAY,
                                "POST /notes/{id}/tags; DELETE /notes/{id}/tags/{tag}")
                        .before("DELETE .*", call -> call.item().put("open", true))
                        .refuses(".*/pay", 409, "No", call -> !call.item().has("open"))
                        .writes("got status 409"));
    }

    private static long idOfNew(Call creation) {
        return creation.proceed().body().path("id").asLong();
    }

    private static boolean lacksNote(Call call) {
        return call.lacks("/notes", "id", call.text("zork"));
    }

    private static Rule pins(String claim, String body) {
        return new Rule(claim, NOTES, "POST /pins " + body, "GET /pins");
    }

    private static Rule refund(String claim, String... operations) {
        return new Rule(claim, operations)
                .refuses(".*/refund", 409, "No", call -> !call.item().has("pay"));
    }
}
