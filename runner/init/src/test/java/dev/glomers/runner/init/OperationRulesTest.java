package dev.glomers.runner.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.runner.experiment.InitHints;
import dev.glomers.runner.init.api.Api;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.openapi.OpenApiReader;
import dev.glomers.runner.support.UserError;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What init concludes from the paths of an API. */
class OperationRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST /categories        | category   | category
            POST /movies/new        | movie      | movie
            POST /sign-up           | user       | user
            GET /boxes.json         | box        | list-boxes
            GET /status             | status     | get-status
            GET /                   | home       | get-home
            PATCH /orderLines/{id}  | order-line | edit-order-line
            POST /orders/{id}       | order      | edit-order
            POST /orders/{id}/pay   | pay        | pay-order
            POST /orders/{id}/lines | line       | line
            POST /CreateBucket      | bucket     | bucket
            GET /get_bucket_info    | bucket     | get-bucket-info
            """)
    void aPathHasANounAndGivesAName(String line, String noun, String name) {
        Operation operation = Sketch.operation(line);

        assertEquals(noun, operation.noun());
        assertEquals(
                name, RequestNames.of(new Request(operation, "/", Map.of())).get(0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST /notes                | true
            PUT /notes                 | false
            POST /note                 | false
            POST /note; GET /note/{id} | true
            POST /notes/{id}           | false
            POST /addNote              | true
            GET /addNote               | false
            POST /deleteNotes          | false
            """)
    void theFirstOperationMayBeACreation(String api, boolean expected) {
        Catalog catalog = new Catalog(Sketch.api(api).operations());

        assertEquals(expected, catalog.isCreation(catalog.all().get(0)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT /notes/{id}; POST /notes; GET /notes                  | [POST /notes, PUT /notes/{id}]
            POST /notes/{id}; POST /notes                             | [POST /notes]
            POST /notes/{id}; PATCH /notes/{id}                       | [POST /notes/{id}]
            POST /notes/compose; POST /a/b/c/d/e/notes                | [POST /a/b/c/d/e/notes, POST /notes/compose]
            POST /notes/login; POST /notes/tags; POST /notes/{id}/pay | []
            POST /v1/{id}/notes; POST /notes; POST /v1/notes          | [POST /v1/notes, POST /notes, POST /v1/{id}/notes]
            POST /deleteNote; POST /addNote                           | [POST /addNote]
            """)
    void theLikeliestProducerComesFirst(String api, String expected) {
        Catalog catalog = new Catalog(Sketch.api(api).operations());

        assertEquals(
                expected,
                catalog.producers("note", Operation.of("POST", "/v1/pins")).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                   | [POST /notes, POST /pins, PUT /notes/{id}]
            {only: [note]}                       | [POST /notes, PUT /notes/{id}]
            {only: [PUT /*], bodies: {pins: {}}} | [POST /pins, PUT /notes/{id}]
            {skip: [/notes*]}                    | [POST /pins]
            """)
    void hintsChooseTheWritesAndCreationsComeFirst(String hints, String expected) {
        assertEquals(
                expected,
                chosen("PUT /notes/{id}; GET /notes; POST /notes; POST /pins", hints)
                        .toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT /notes/{id}; GET /notes/{id}           | true
            PUT /notes/{id}                            | false
            DELETE /notes/{id}; GET /notes/{id}        | false
            PUT /deep/notes/{id}; GET /deep/notes/{id} | false
            """)
    void aLargeApiLosesTheWriteThatIsHardestToTest(String first, boolean isChosen) {
        String others = IntStream.range(0, 60)
                .mapToObj(index -> "; PUT /a%d/{id}; GET /a%d/{id}".formatted(index, index))
                .collect(Collectors.joining());

        assertEquals(isChosen, chosen(first + others, "{}").toString().contains("notes"));
    }

    @Test
    void aResourceIsKnownIfAPathLiesBelowIt() {
        Api api = Sketch.api("POST /shop/notes");
        InitHints none = new InitHints(List.of(), List.of(), Map.of(), Map.of());

        new Selection(api, none, List.of("/shop")).check();
        assertThrows(UserError.class, new Selection(api, none, List.of("/ship"))::check);
    }

    @ParameterizedTest
    @CsvSource({"/carts/{id}/checkout, 1", "/orders/{id}/pay, 0"})
    void aPostThatReturnsAnOrderCreatesItUnlessItActsOnIt(String path, int producers) {
        Api api = OpenApiReader.parse("/swagger.yaml", """
                swagger: "2.0"
                paths: {"%s": {post: {responses: {200: {schema: {$ref: "#/definitions/OrderOut"}}}}}}
                definitions: {OrderOut: {}}
                """.formatted(path)).orElseThrow();

        assertEquals(
                producers,
                new Catalog(api.operations())
                        .producers("order", Operation.of("GET", "/"))
                        .size());
    }

    private static List<Operation> chosen(String api, String hints) {
        Selection selection =
                new Selection(Sketch.api(api), InitHints.read((Yaml.Mapping) Sketch.yaml("init: " + hints)), List.of());
        return selection.chosen(selection.allowed());
    }
}
