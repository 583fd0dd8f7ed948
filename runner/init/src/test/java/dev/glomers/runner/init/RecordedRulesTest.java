package dev.glomers.runner.init;

import static dev.glomers.runner.init.Rule.NOTES;

import dev.glomers.runner.init.FakeService.Call;
import dev.glomers.runner.init.FakeService.Reply;
import dev.glomers.runner.init.api.har.Recording;
import dev.glomers.runner.init.api.har.RecordingSketch;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** How init turns recorded requests into ones that work in each round. */
class RecordedRulesTest {
    private static final String NOTE = "POST /notes {'title':'Milk'} 201 {'id':7}";
    private static final String USER =
            "POST /register {'email':'a@b.test','password':'hunter22'} 201; POST /login {'email':'a@b.test','password':'hunter22'} 200 {'token':'secret-1','userId':4}";
    private static final String FORM = "<input+name=_csrf+value=secret-2>";

    @TempDir
    static Path directory = Path.of("");

    @ParameterizedTest
    @MethodSource({"values", "forms"})
    void eachRuleDecidesItsCase(Rule rule) {
        rule.check();
    }

    static Stream<Rule> values() throws IOException {
        return Stream.of(
                recorded(
                                "Names become unique, and all else stays",
                                "POST /notes {'title':'milk','state':'open','size':9,'due':null}")
                        .writes("{title: milk$unique, state: open, size: 9, due: null}"),
                recorded("A text may have to stay", "POST /notes {'a':'Ab','b':'Cd'}")
                        .refuses("POST .*", 400, "No", call -> !(call.text("a") + call.text("b")).equals("AbCd"))
                        .writes("tests 1 of 1"),
                recorded("Constants may have to be unique", "POST /notes {'a':'ab','b':'cd'}")
                        .refuses("POST .*", 409, "No", call -> call.countEqual("a") + call.countEqual("b") > 0)
                        .writes("a: ab$unique, b: cd$unique"),
                recorded("A text that is typed again follows the first", NOTE + "; POST /pins {'zork':'Milk'}")
                        .writes("zork: $note-zork"),
                recorded("Another recorded call is a variant", "POST /notes {'kind':'a'}; POST /notes {'kind':'b'}")
                        .writes("note-with-kind-b:"),
                recorded(
                                "Ids follow their recorded sources",
                                NOTE + "; POST /notes {} 201 {'id':8}; POST /pins {'from':7,'to':8}")
                        .writes("{from: $note.id, to: $other-note.id}"),
                recorded(
                                "The id of a fixture becomes that of a new item",
                                "GET /notes - 200 [{'id':3}]; POST /pins {'note_id':3}")
                        .writes("note_id: $note.id"),
                recorded(
                                "An id from a list is that of its newest item",
                                "POST /notes {'title':'Milk'}; GET /notes - 200 [{'id':3}]; DELETE /notes/3")
                        .writes("tests 2 of 2", "(?s)^.*"),
                recorded("The errors of GraphQL are a refusal", "POST /graphql {'query':'mutation{a}'} 200 {}")
                        .on("POST /graphql", call -> Reply.of(200, Map.of("errors", List.of("No"))))
                        .writes("refused each guess"),
                recorded(
                                "A request can name its own user",
                                USER
                                        + "; POST /notes {'userId':4,'by':'a@b.test'} 201 {} >Authorization:Bearer+secret-1")
                        .on("POST /(register|login)", call -> Reply.of(200, Map.of("token", "t", "userId", 5)))
                        .writes("userId: $session.userId", "by: $user-email"));
    }

    static Stream<Rule> forms() throws IOException {
        return Stream.of(
                recorded(
                                "A token that works once needs a second tab",
                                "GET /form - 200 " + FORM + "; POST /notes _csrf=secret-2&title=Milk 201")
                        .on("GET /form", RecordedRulesTest::form)
                        .refuses("POST .*", 403, "No", call -> call.countEqual("_csrf") > 0)
                        .writes("note-in-other-tab:"),
                recorded(
                                "Each round signs up through the forms",
                                "GET /register - 200 " + FORM
                                        + "; POST /register _csrf=secret-2&user=ada&password=hunter22 302 - <Location:/; POST /login user=ada&password=hunter22 302 - <Location:/; "
                                        + NOTE)
                        .on("GET /register", RecordedRulesTest::form)
                        .on("POST /register", call -> redirect("/"))
                        .on(
                                "POST /login",
                                call -> new Reply(302, Json.object(), Map.of("Location", "/", "Set-Cookie", "a")))
                        .refuses(".*", 401, "No", call -> call.text("Cookie").isEmpty())
                        .writes("user-form:", "Cookie: \"\"", "user: $user-name", "after: session, http: POST /notes"),
                recorded(
                                "Each guess gets a new form",
                                "GET /form - 200 " + FORM + "; POST /notes _csrf=secret-2&title=Milk 201")
                        .on("GET /form", RecordedRulesTest::form)
                        .refuses(
                                "POST .*",
                                403,
                                "No",
                                call -> call.at("DELETE", call.text("_csrf").replace("t", "/tokens/"))
                                                .status()
                                        != 200)
                        .refuses(
                                "POST .*",
                                400,
                                "No",
                                call -> !call.text("title").equals("Milk"))
                        .writes("tests 1 of 1"));
    }

    private static Rule recorded(String claim, String recording) throws IOException {
        return new Rule(claim, NOTES)
                .withRecording(
                        Recording.read(List.of(RecordingSketch.write(recording, directory.resolve("table.har")))));
    }

    private static Reply form(Call call) {
        return Reply.of(
                200,
                "<input name=_csrf value=t" + call.at("POST", "/tokens").body().get("id") + ">");
    }

    private static Reply redirect(String location) {
        return Reply.of(302, "").with("Location", location);
    }
}
