package dev.glomers.runner.init;

import static dev.glomers.runner.init.Rule.NOTES;

import dev.glomers.runner.init.FakeService.Call;
import dev.glomers.runner.init.FakeService.Reply;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which further forms of a working write init adds. */
class VariantRulesTest {

    @ParameterizedTest
    @MethodSource({"forms", "limits"})
    void eachRuleDecidesItsCase(Rule rule) {
        rule.check();
    }

    static Stream<Rule> forms() {
        return Stream.of(
                new Rule("A refused double click marks a guarded write", "POST /notes {title: string}")
                        .refuses("POST .*", 409, "No", call -> call.countEqual("title") > 0)
                        .writes("note: {weight: 2"),
                new Rule("A new id shows an effect without a read", "POST /notes {title: string}")
                        .writes("note: {http:"),
                new Rule(
                                "An update changes other fields, and numbers first",
                                NOTES,
                                "PATCH /notes/{id} {~title: string, ~a: string, ~b: string, ~size: integer}")
                        .writes("send: {size: $3..5}", "edit-note-a:")
                        .omits("edit-note-b"),
                new Rule(
                                "An optional list is filled",
                                "POST /notes {title: string, ~tags: [string]}; GET /notes/{id}; PUT /notes/{id} {title: string, ~tags: [string]}")
                        .writes(" note-with-tags:", "put-note-with-tags:"),
                new Rule(
                                "A period gets an overlapping one",
                                NOTES,
                                "POST /stays {note_id: integer, start_date: string, end_date: string}; GET /stays")
                        .writes("overlaps with the usual one. stay-earlier:", "2040-01-01"),
                new Rule(
                                "A write without an effect gets the opposite flags",
                                NOTES,
                                "POST /notes/{id}/allow {read: boolean}")
                        .refuses(".*/allow", 202, "", call -> !call.text("read").equals("true"))
                        .writes("allow-note-switched:"),
                new Rule("It may also need another value", NOTES, "POST /notes/{id}/move {state: {enum: [a, b]}}")
                        .refuses(".*/move", 202, "", call -> !call.text("state").equals("b"))
                        .writes("move-note-state:"),
                new Rule(
                                "It may also need the write that it undoes",
                                NOTES,
                                "POST /notes/{id}/hold; POST /notes/{id}/release")
                        .before(".*/release", call -> call.item().remove("hold"))
                        .on(".*/release", call -> Reply.of(200, ""))
                        .writes("release-note-after-hold-note:"));
    }

    static Stream<Rule> limits() {
        return Stream.of(
                stock("A write that fits once is guarded", 1, "")
                        .writes("take-note: {weight: 2")
                        .omits("-last"),
                stock("A short series is counted to its last request", 3, "")
                        .writes("take-note-last: {weight: 2, after: [take-note, take-note-2]"),
                stock("A long series has no last request", 70, "").omits("-last", "weight: 2"),
                stock("A quantity takes all that is left", 70, " {count: integer}")
                        .writes("one such request fits, but two do not. take-note-all:", "count: 70"),
                new Rule("A negative quantity may do so", NOTES, "POST /notes/{id}/adjust {count: integer}")
                        .before("POST /notes", call -> call.body.put("left", 70))
                        .on(".*/adjust", call -> take(call, -call.number("count", 1)))
                        .writes("count: -70"),
                new Rule("A quota stands beside the number that grows", NOTES, "POST /notes/{id}/use {count: integer}")
                        .before("POST /notes", call -> call.body.put("used", 0).put("quota", 70))
                        .refuses(".*/use", 409, "No", call -> used(call) > 70)
                        .on(".*/use", call -> Reply.of(200, call.item().put("used", used(call))))
                        .writes("count: 70"),
                stock("A hidden limit is found by halving", 70, " {count: integer}")
                        .on("GET /notes.*", call -> Reply.of(200, Map.of("text", "x" + call.item())))
                        .writes("count: 64"),
                new Rule(
                                "A price in the set-up may take all there is",
                                "POST /notes {price: integer}; GET /notes/{id}; POST /notes/{id}/buy")
                        .before("POST /notes", call -> call.body.put("left", 70))
                        .on(
                                ".*/buy",
                                call -> take(call, call.item().path("price").asInt()))
                        .writes("price: 70", "buy-note-last:"),
                new Rule(
                                "A limit for each parent may hide a shared one",
                                NOTES,
                                "POST /desks {name: string}; POST /loans {note_id: integer, desk_id: integer}; GET /loans")
                        .refuses(
                                "POST /loans",
                                409,
                                "No",
                                call -> call.countEqual("note_id", "desk_id") > 0 || call.countEqual("note_id") > 1)
                        .writes("loan-last:", "desk_id: $other-desk.id"));
    }

    private static Rule stock(String claim, int left, String body) {
        return new Rule(claim, NOTES, "POST /notes/{id}/take" + body)
                .before("POST /notes", call -> call.body.put("left", left))
                .on(".*/take", call -> take(call, call.number("count", 1)));
    }

    private static Reply take(Call call, int count) {
        int left = call.item().path("left").asInt() - count;
        return left < 0 ? Reply.of(409, "No") : Reply.of(200, call.item().put("left", left));
    }

    private static int used(Call call) {
        return call.item().path("used").asInt() + call.number("count", 1);
    }
}
