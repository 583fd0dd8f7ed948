package dev.glomers.runner.experiment.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DescriptionTest {
    private static final String SWAGGER = """
            swagger: "2.0"
            info: {title: Shop, version: "1"}
            host: shop.example
            basePath: /v1
            paths:
              /orders:
                post:
                  parameters: [{name: order, in: body, schema: {$ref: "%s"}}]
                  responses: {201: {description: Created}}
                get: {responses: {200: {description: All}}}
            definitions:
              Order: %s
            """;
    private static final String OPENAPI = """
            openapi: VERSION
            info: {title: Shop, version: "1"}
            servers: [{url: "https://shop.example/{version}", variables: {version: {default: v1}}}]
            paths:
              /orders:
                post: {requestBody: {content: {application/json: {schema: {$ref: "%s"}}}}}
                get: {}
            components:
              schemas:
                Order: %s
            """;
    private static final String ORDER =
            "{required: [count, color], properties: {note: {type: string}, title: {type: string},"
                    + " count: {type: integer, minimum: 3}, color: {type: string, example: red}}}";

    private static Endpoint creation(String version, Optional<String> reference, String order) {
        boolean isSwagger = version.equals("2.0");
        String text = (isSwagger ? SWAGGER : OPENAPI.replace("VERSION", version))
                .formatted(reference.orElse(isSwagger ? "#/definitions/Order" : "#/components/schemas/Order"), order);
        return Resources.of(Description.parse(text).orElseThrow(), List.of())
                .all()
                .get(0)
                .create();
    }

    private static Map<String, Object> body(Endpoint creation) {
        return Bodies.creation(creation.body(), Bodies.Style.MINIMAL, (field, shape) -> Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.0", "3.0.3", "3.1.0"})
    void eachVersionGivesTheSameCreation(String version) {
        Endpoint creation = creation(version, Optional.empty(), ORDER);

        assertEquals("POST /v1/orders", creation.toString());
        assertEquals(Map.of("count", 3L, "color", "red", "title", Bodies.NAME), body(creation));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.0", "3.0.3", "3.1.0"})
    void aReferenceToAnotherDocumentIsNotFollowed(String version, @TempDir Path directory) throws IOException {
        Path other = Files.writeString(directory.resolve("other.yaml"), "Order: " + ORDER);

        assertEquals(Map.of(), body(creation(version, Optional.of(other + "#/Order"), ORDER)));
    }

    @Test
    void aSchemaThatContainsItselfGivesAFiniteBody() {
        String self = "{$ref: '#/components/schemas/Order'}";
        String order =
                "{allOf: [%s], required: [next], properties: {title: {type: string}, next: %s}}".formatted(self, self);

        assertEquals(
                Bodies.NAME, body(creation("3.0.3", Optional.empty(), order)).get("title"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<html>", "{\"swagger\": \"2.0\", \"paths\": [", "openapi: 3.0.0\npaths: 7"})
    void otherTextsAreNoDescription(String text) {
        assertTrue(Description.parse(text).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"members", "member", "/v1/members/"})
    void accountsAreTestedIfTheUserNamesTheirCollection(String wanted) {
        String text = """
                openapi: 3.0.3
                info: {title: x, version: x}
                paths:
                  /v1/members: {get: {}, post: {}}
                  /v1/members/{id}: {get: {}, patch: {}}
                  /v1/users: {get: {}, post: {}}
                """;
        Resources resources = Resources.of(Description.parse(text).orElseThrow(), List.of(wanted));

        assertEquals(List.of("members", "users"), resources.names());
        assertEquals(resources.testable(), resources.named(wanted));
        assertEquals(
                List.of("PATCH /v1/members/{id}"),
                resources.testable().stream()
                        .map(each -> each.update().orElseThrow().toString())
                        .toList());
    }

    @Test
    void noRequestChangesAccountsOrAdministersTheServer() {
        StringBuilder text = new StringBuilder("openapi: 3.0.3\ninfo: {title: x, version: x}\npaths:\n");
        for (String path : List.of("/users", "/v1/serviceAccounts", "/admin/jobs", "/api_keys", "/user/repos")) {
            text.append("  %s: {get: {}, post: {}}\n  %s/{id}: {get: {}, put: {}, delete: {}}\n".formatted(path, path));
        }
        text.append("  /jobs: {get: {tags: [Admin]}, post: {tags: [Admin]}}\n");
        Resources resources = Resources.of(Description.parse(text.toString()).orElseThrow(), List.of());

        assertEquals(
                List.of("repos"),
                resources.testable().stream().map(Resource::name).toList());
        assertEquals(
                List.of(
                        "POST /user/repos",
                        "PUT /user/repos/{id}",
                        "DELETE /user/repos/{id}",
                        "POST /users",
                        "POST /v1/serviceAccounts"),
                resources.all().stream()
                        .flatMap(resource -> resource.endpoints().stream())
                        .filter(endpoint -> !endpoint.method().equals("GET"))
                        .map(Endpoint::toString)
                        .toList());
    }
}
