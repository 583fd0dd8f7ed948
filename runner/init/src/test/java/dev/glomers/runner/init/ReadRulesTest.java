package dev.glomers.runner.init;

import static dev.glomers.runner.init.Rule.NOTES;

import dev.glomers.runner.init.FakeService.Call;
import dev.glomers.runner.init.FakeService.Reply;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

/** Which reads init keeps as witnesses of a write, and how it completes their lists. */
class ReadRulesTest {
    private static final String LOGS =
            IntStream.range(0, 16).mapToObj(index -> "GET /log" + index).collect(Collectors.joining("; "));
    private static final String EDIT = "PATCH /notes/{id} {title: string}";

    @ParameterizedTest
    @MethodSource({"witnesses", "queries", "pages"})
    void eachRuleDecidesItsCase(Rule rule) {
        rule.check();
    }

    static Stream<Rule> witnesses() {
        return Stream.of(
                new Rule("A creation shows in its list and its item", NOTES)
                        .writes("GET /notes}", "GET /notes/$note.id}"),
                new Rule(
                                "A deletion shows as an absent item, without its parts",
                                "POST /notes {title: string}; GET /notes/{id}; GET /notes/{id}/tags; DELETE /notes/{id}")
                        .writes("tests 2 of 2")
                        .omits("/tags"),
                other(
                                "A ledger is a witness",
                                call -> call.list("/notes").stream()
                                        .map(note -> "entry")
                                        .toList())
                        .writes("/other"),
                other(
                                "A setting is a witness",
                                call -> Map.of("latest", call.list("/notes").toString()))
                        .writes("/other"),
                other(
                                "Statistics are no witness",
                                call -> Map.of("count", call.list("/notes").size()))
                        .omits("/other"),
                other(
                                "An unrelated read that changes by itself is no witness",
                                call -> List.of(call.list("/notes").toString(), uptime(call)))
                        .omits("/other"),
                other("A binary response is no witness", call -> "\0" + call.list("/notes"))
                        .omits("/other"),
                ignoredEdit("A drifting value is no effect")
                        .before("GET /notes/.*", call -> call.item().put("age", uptime(call))),
                ignoredEdit("The current time is no effect")
                        .before(
                                "GET /notes/.*",
                                call -> call.item().put("seen", call.now().toString())),
                new Rule("An effect may wait for a cache", NOTES, EDIT)
                        .on("PATCH .*", call -> Reply.of(202, call.item().put("due", uptime(call) + 60)))
                        .on("GET /notes", call -> Reply.of(200, List.of()))
                        .on(
                                "GET .*",
                                call -> Reply.of(
                                        200,
                                        Map.of("new", call.item().path("due").asLong(Long.MAX_VALUE) < uptime(call))))
                        .writes("tests 2 of 2"),
                new Rule(
                                "A list that a parent filters replaces the whole one",
                                NOTES,
                                "POST /pins {note_id: integer}; GET /pins?{~note_id: integer}")
                        .writes("/pins?note_id=$note.id")
                        .omits("GET /pins}"),
                new Rule(
                                "A default filter is turned off",
                                "POST /notes {title: string}; GET /notes?{~state: {enum: [open, all]}}")
                        .writes("/notes?state=all"),
                new Rule(
                                "The list of another resource is not read for an independent item",
                                NOTES,
                                "POST /pins; GET /pins")
                        .hints("{only: [notes]}")
                        .on("GET /pins", call -> call.at("GET", "/notes"))
                        .omits("GET /pins"),
                new Rule("A large API gets only the nearest reads", NOTES, LOGS)
                        .on("GET /log.*", call -> call.at("GET", "/notes"))
                        .writes("GET /notes}")
                        .omits("/log"),
                new Rule(
                                "A message that a page shows once is no effect",
                                "POST /notes {title: string}; GET /notes/{id}",
                                EDIT)
                        .on("GET .*", call -> Reply.of(200, "<p>" + call.item().remove("title")))
                        .writes("tests 1 of 2"),
                new Rule(
                                "There, an action may show beside it",
                                NOTES,
                                LOGS,
                                "POST /notes/{id}/pay; GET /notes/{id}/invoice")
                        .on(".*/invoice", call -> Reply.of(200, call.item()))
                        .writes("/invoice"),
                new Rule(
                                "There, a write may show in an item that it names",
                                "POST /notes {title: string}; GET /notes/{id}; POST /pins {note_id: integer}",
                                LOGS)
                        .hints("{only: [pins]}")
                        .before(
                                "POST /pins",
                                call -> call.item("/notes/" + call.text("note_id"))
                                        .put("pinned", true))
                        .writes("get-note:"));
    }

    static Stream<Rule> queries() {
        return Stream.of(
                new Rule("A search by POST is a read without a filter", NOTES, "POST /notes/search {text: string}")
                        .on(".*/search", call -> call.at("GET", "/notes"))
                        .writes("read-only: true, http: POST /notes/search, send: {text: \"\"}", "it only reads"),
                new Rule("A repeatable action with an effect is a write", NOTES, "POST /notes/{id}/pay")
                        .writes("tests 2 of 2")
                        .omits("query-"),
                new Rule(
                                "A release is a write after its lock",
                                NOTES,
                                "POST /notes/{id}/hold; POST /notes/{id}/release")
                        .on(".*/release", call -> Reply.of(200, call.item().without("hold")))
                        .writes("release-note-after-hold-note")
                        .omits("query-"),
                new Rule(
                                "A write may show only in a query",
                                "POST /notes {title: string}; POST /notes/{id}/pay; POST /notes/{id}/show")
                        .on(".*/show", call -> Reply.of(200, call.item()))
                        .writes("query-show:", "pay-note:")
                        .omits("query-pay"),
                new Rule(
                                "Two writes with the same flags are no queries",
                                NOTES,
                                "POST /notes/{id}/allow {read: boolean}; POST /notes/{id}/deny {read: boolean}")
                        .on(
                                "POST /notes/.*",
                                call -> call.text("read").equals("true") ? call.proceed() : Reply.of(200, call.item()))
                        .writes("tests 3 of 3"));
    }

    static Stream<Rule> pages() {
        return Stream.of(
                list("Pages may count from 0", "{~page: integer}", call -> slice(call, call.number("page", 0), 1))
                        .writes("?page=0", "pages: {number: page}"),
                list(
                                "Page 0 may be the only one",
                                "{~page: integer}",
                                call -> slice(call, 99 * call.number("page", 0), 99))
                        .writes("?page=0"),
                list(
                                "Page 0 may repeat page 1",
                                "{~page: integer}",
                                call -> slice(call, Math.max(0, call.number("page", 1) - 1), 1))
                        .writes("?page=1"),
                list(
                                "Other pages may be refused",
                                "{~page: integer}",
                                call -> call.number("page", 1) == 1 ? call.proceed() : Reply.of(404, "No"))
                        .writes("?page=1", "absent: 404"),
                list(
                                "A size and an offset have usual names",
                                "{~limit: {type: integer, maximum: 50}, ~skip: integer}",
                                Call::proceed)
                        .writes("?limit=50&skip=0", "pages: {offset: skip}")
                        .omits("absent"),
                list(
                                "They also show in their effects",
                                "{~a: integer, ~b: integer, ~c: integer}",
                                call -> slice(call, call.number("b", 0), call.number("c", 99)))
                        .writes("?c=100&b=0"),
                list(
                                "A refused size is left out",
                                "{~limit: integer}",
                                call -> call.number("limit", 1) > 9 ? Reply.of(400, "No") : call.proceed())
                        .writes("GET /notes}"),
                list("A link leads to the next page", "{}", call -> wrapped(call, "next"))
                        .writes("result: $reply.items", "pages: {url: $reply.next}"),
                list("So does a cursor", "{~after: string}", call -> wrapped(call, "next_cursor"))
                        .writes("pages: {cursor: $reply.next_cursor, parameter: after}"));
    }

    private static long uptime(Call call) {
        return call.now().getEpochSecond() % Duration.ofDays(1).toSeconds();
    }

    private static Rule other(String claim, Function<Call, Object> body) {
        return new Rule(claim, NOTES, "GET /other").on("GET /other", call -> Reply.of(200, body.apply(call)));
    }

    private static Rule ignoredEdit(String claim) {
        return new Rule(claim, "POST /notes {title: string}; GET /notes/{id}", EDIT)
                .on("PATCH .*", call -> Reply.of(200, Map.of()))
                .writes("tests 1 of 2", "no read shows an effect");
    }

    private static Rule list(String claim, String parameters, Function<Call, Reply> answer) {
        return new Rule(claim, "POST /notes {title: string}; GET /notes?" + parameters).on("GET .*", answer);
    }

    /** The newest items come first. */
    private static Reply slice(Call call, int offset, int size) {
        List<ObjectNode> notes = new ArrayList<>(call.list("/notes"));
        Collections.reverse(notes);
        return Reply.of(
                200, Json.array().addAll(notes.stream().skip(offset).limit(size).toList()));
    }

    private static Reply wrapped(Call call, String key) {
        return Reply.of(
                200, Json.object().putNull(key).set("items", call.proceed().body()));
    }
}
