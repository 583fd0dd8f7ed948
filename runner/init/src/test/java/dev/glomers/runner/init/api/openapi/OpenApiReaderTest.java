package dev.glomers.runner.init.api.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.init.api.Api;
import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.Login;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Source;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OpenApiReaderTest {
    private static final String ORDER =
            "{required: [id, count], properties: {id: {readOnly: true}, count: {type: integer}}}";

    @TempDir
    Path directory;

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve("project").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Api read(String text) throws IOException {
        return OpenApiReader.read(write("openapi.yaml", text));
    }

    private static String withBody(String schema) {
        return "openapi: 3.1.0\npaths: {/orders: {post: {requestBody: {content: {application/json: {schema: %s}}}}}}\n"
                .formatted(schema);
    }

    private static Schema body(Api api) {
        return api.operations().get(0).body().orElseThrow().schema();
    }

    private void assertRefused(String text, String... parts) {
        String message = assertThrows(UserError.class, () -> read(text)).text();
        for (String part : parts) {
            assertTrue(message.contains(part), message);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.0.3", "3.1.0", "3.2.0", "3.0"})
    void eachVersionOfOpenApiIsRead(String version) throws IOException {
        assertEquals(
                Set.of("count"),
                body(read(withBody(ORDER).replace("3.1.0", version))).required());
    }

    @Test
    void swaggerHasItsBodiesAmongTheParameters() throws IOException {
        Api api = read("""
                swagger: 2.0
                basePath: /v1/
                consumes: [application/xml, application/vnd.api+json]
                securityDefinitions: {key: {type: apiKey, in: header, name: X-API-Key}}
                paths:
                  /orders:
                    post: {parameters: [{name: order, in: body, schema: {$ref: "#/definitions/Order"}}]}
                    put: {parameters: [{name: count, in: formData, type: integer, required: true}]}
                definitions: {Order: %s}
                """.formatted(ORDER));
        List<Body> bodies =
                api.operations().stream().map(each -> each.body().orElseThrow()).toList();

        assertEquals(List.of("/v1", ""), api.basePaths());
        assertEquals(
                List.of("application/vnd.api+json", Body.FORM),
                bodies.stream().map(Body::mediaType).toList());
        bodies.forEach(body -> assertEquals(Set.of("count"), body.schema().required()));
        assertEquals(Map.of("X-API-Key", "TOKEN"), api.login().headers());
    }

    @Test
    void parametersAreInheritedOverriddenAndLinked() throws IOException {
        Operation read = read("""
                openapi: 3.2.0
                paths:
                  /my shops/{shop}/orders/:id?view=full:
                    parameters: [{name: v, in: query}, {name: If-Match, in: header, required: true}]
                    get:
                      operationId: read
                      parameters:
                        - {name: v, in: query, required: true}
                        - {name: Authorization, in: header, required: true}
                        - {name: paging, in: query, required: true, schema: {properties: {size: {}}}}
                  /orders:
                    post: {responses: {201: {links: {a: {operationId: read, parameters: {id: "$response.body#/id"}}}}}}
                """).operations().get(0);

        assertEquals("GET /my%20shops/{shop}/orders/{id}", read.name());
        assertEquals(
                List.of("shop", "id", "v", "size?", "view", "If-Match"),
                read.parameters().stream()
                        .map(each -> each.name() + (each.isRequired() ? "" : "?"))
                        .toList());
        assertEquals(
                Optional.of(new Source.Response("POST /orders", "$reply.id")),
                read.parameters().get(1).schema().source());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {url: /mock/Notes+API}, {url: /}                                | ,/mock/Notes+API
            {url: "https://shop.example/{v}", variables: {v: {default: 2}}} | /2,
            {url: "https://shop.example/a"}, {url: "localhost:80/b/"}       | /b,/a,
            {url: "{{host}}/api"}, {url: ./v1.0}                            | /api,/v1.0,
            """)
    void eachServerGivesABasePath(String servers, String paths) throws IOException {
        assertEquals(
                paths,
                String.join(
                        ",", read(withBody("{}") + "servers: [" + servers + "]").basePaths()));
    }

    @Test
    void aReferenceIsRelativeToItsOwnFile() throws IOException {
        write(
                "paths/orders.yaml",
                "post: {requestBody: {content: {'*/*': {schema: {$ref: '../openapi.yaml#/components/schemas/Order'}}}}}");
        write("schemas/index.json", "{\"Order\": {\"$ref\": \"an%20order.yaml\"}}");
        write("schemas/an order.yaml", ORDER);
        Api api = read(
                "openapi: 3.0.0\npaths: {/orders: {$ref: paths/orders.yaml}}\ncomponents: {schemas: {$ref: schemas/index.json}}");

        assertEquals(Set.of("count"), body(api).required());
        assertEquals(List.of(), api.notes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"../outside.yaml", "link.yaml", "file:order.yaml", "missing.yaml", "#/missing"})
    void aReferenceThatIsNotFollowedIsNamed(String reference) throws IOException {
        Files.createSymbolicLink(
                write("order.yaml", ORDER).resolveSibling("link.yaml"), write("../outside.yaml", ORDER));
        Api api = read(withBody("{$ref: '" + reference + "'}"));

        assertEquals(Set.of(), body(api).required());
        assertTrue(api.notes().get(0).contains(reference), api.notes().toString());
    }

    @Test
    void aServedDescriptionCannotReferToFiles() throws IOException {
        String text = withBody("{$ref: '" + write("order.yaml", ORDER) + "'}");

        assertEquals(
                Set.of(),
                body(OpenApiReader.parse("/openapi.yaml", text).orElseThrow()).required());
    }

    @Test
    void eachAlternativeHasItsOwnFieldsAndDiscriminator() throws IOException {
        Schema payment = body(read(withBody("{$ref: '#/Payment'}") + """
                Payment:
                  properties: {kind: {type: string}, sum: {type: integer, exclusiveMinimum: 0}}
                  discriminator: {propertyName: kind, mapping: {card: '#/Card'}}
                  oneOf: [{$ref: '#/Card'}, {$ref: '#/Transfer'}]
                Card: {allOf: [{$ref: '#/Payment'}], required: [number], properties: {sum: {maximum: 9}}}
                Transfer: {allOf: [{$ref: '#/Payment'}], required: [iban]}
                """));
        Schema transfer = payment.alternatives().get(1);

        assertEquals(List.of("card"), payment.property("kind").choices());
        assertEquals(Optional.of(BigDecimal.ONE), payment.property("sum").minimum());
        assertEquals(Optional.of(BigDecimal.valueOf(9)), payment.property("sum").maximum());
        assertEquals(List.of("Transfer"), transfer.property("kind").choices());
        assertEquals(Set.of("iban"), transfer.required());
    }

    @Test
    void theLoginCapturesTheDescribedToken() throws IOException {
        Login login = read("""
                openapi: 3.0.0
                paths:
                  /users: &account
                    post:
                      requestBody: {content: {application/json: {schema: {properties: {user: {properties: {email: {}, password: {}}}}}}}}
                      responses: {200: {content: {application/json: {schema: {properties: {user: {properties: {token: {}}}}}}}}}
                  /users/login: {<<: *account}
                """).login();

        assertEquals(
                "[{http=POST /users/login, send={user={email=EMAIL, password=PASSWORD}}, capture={login-token=$reply.user.token}}]",
                login.requests().toString());
        assertEquals(List.of("EMAIL", "PASSWORD"), login.placeholders());
        assertEquals("POST /users", login.registration().get(0).get("http"));
        assertTrue(login.withInventedUser().isComplete());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /users/signup | [{token: []}]     | [POST /users/signup]
        /users/open   | [{token: []}]     | [POST /users/open]
        /users/import | [{token: []}]     | []
        /users/signup | [{token: []}, {}] | [POST /users]
        /users/signup | []                | [POST /users]
        """)
    void anOperationThatNeedsCredentialsIsNoRegistration(String otherPath, String security, String expected)
            throws IOException {
        Login login = read("""
                openapi: 3.0.0
                paths:
                  /login:
                    post: &open
                      requestBody: {content: {application/json: {schema: {properties: {email: {}, password: {}}}}}}
                  /users: {post: {<<: *open, security: %s}}
                  %s: {post: *open}
                """.formatted(security, otherPath)).login();

        assertEquals(
                expected,
                login.registration().stream()
                        .map(each -> each.get("http"))
                        .toList()
                        .toString());
    }

    @Test
    void megabytesOfYamlWithUnusualCharactersAreRead() throws IOException {
        // One of the two runs has a pair of surrogates across the end of the parser's buffer.
        String faces = "\ud83d\ude00".repeat(600_000);
        String remarks = "x-a: " + faces + " " + faces + "\nx-b:\tIt\u0080s" + " long".repeat(500_000) + "\t\n";

        assertEquals(Set.of("count"), body(read(remarks + withBody(ORDER))).required());
    }

    @Test
    void aBlockScalarCanHaveOnlyAnIndentedEmptyLine() throws IOException {
        assertEquals(
                1,
                read("x-a:\n  example: |+\n    \n  nullable: true\n" + withBody("{}"))
                        .operations()
                        .size());
    }

    @Test
    void aSyntaxErrorHasItsLineAndCause() throws IOException {
        assertRefused("openapi: 3.0.3\ninfo:\n\ttitle: Notes\npaths: {}\n", "openapi.yaml:3:", "a tab");
        assertRefused("openapi: 3.0.3\ninfo:\n  title:\u00a0Notes\npaths: {}\n", "openapi.yaml:3:", "no-break");
        assertRefused("openapi:\u00a03.0.3\npaths: {}\n", "openapi.yaml:1:", "no-break");
        assertRefused("{\"openapi\": \"3.0.3\",\n\"paths\": {},\n}", "openapi.yaml:3:", "unexpected }");
        write("order.yaml", "type: object\nrequired: [a\n");
        assertRefused(withBody("{items: {$ref: order.yaml}}"), "order.yaml:2:", "not closed");
    }

    @Test
    void aRefusalNamesTheLimit() {
        String aliases = IntStream.range(0, 10)
                .mapToObj(n -> "x-%s: &a%s [%s]\n".formatted(n + 1, n + 1, ("*a" + n + ", ").repeat(9)))
                .collect(Collectors.joining());
        assertRefused("openapi: 3.0.0\nx-0: &a0 [a]\n" + aliases, "aliases", "1,000,000");
        assertRefused("openapi: 3.0.0\nx: " + "[".repeat(5_000), "levels", "200");
        assertRefused("{\"x\": " + "[".repeat(5_000), "200 levels");
        assertRefused("openapi: 3.0.0\npaths: {$ref: '#/paths'}", "circle");

        List<String> names = IntStream.range(0, 30).mapToObj(n -> "field" + n).toList();
        String fields = names.stream().map(name -> name + ": {$ref: '#/Note'}").collect(Collectors.joining(", "));
        assertRefused(
                withBody("{$ref: '#/Note'}") + "Note: {required: " + names + ", properties: {" + fields + "}}",
                "POST /orders",
                "2,000 values");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<html>openapi: 3", "Not: found: here", "{\"tools\": {\"openapi\": \"3\"}}"})
    void otherTextsAreNoDescription(String text) {
        assertEquals(Optional.empty(), OpenApiReader.parse("/openapi.json", text));
    }

    @Test
    void aViewerLeadsToItsDescriptionOrContainsIt() {
        assertEquals(
                List.of("/docs/swagger-ui-init.js", "/shop/spec.json"),
                DescriptionSearch.leads(
                        "/docs/",
                        Optional.empty(),
                        "<script src='./bundle.js'></script><script src='./swagger-ui-init.js'>url: 'http://app/shop/spec.json'"));

        Api api = OpenApiReader.parse("/v1/docs/swagger-ui-init.js", """
                var options = {"swaggerDoc": {"openapi": "3.0.0", "paths": {"/notes": {"post": {}}}}, "customOptions": {}};
                """).orElseThrow();
        assertEquals("[POST /notes]", api.operations().toString());
        assertTrue(api.basePaths().contains("/v1"));
    }
}
