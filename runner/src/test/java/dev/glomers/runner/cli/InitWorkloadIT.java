package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.support.ShellWords;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The workloads that {@code glomers init} writes for small services. */
final class InitWorkloadIT {
    private static final Path SERVICES = Path.of("src/test/resources/init").toAbsolutePath();

    private Path file = Path.of("");
    private String output = "";

    @BeforeEach
    void chooseTheFile(@TempDir Path directory) {
        needs(Need.PYTHON, Need.NAMESPACES);
        file = directory.resolve("experiment.yaml");
    }

    private void glomers(int exitCode, String command, String... options) {
        List<String> arguments = new ArrayList<>(List.of(command, file.toString()));
        arguments.addAll(List.of(options));
        StringWriter text = new StringWriter();
        int actual = Main.run(arguments, new PrintWriter(text, true), new PrintWriter(text, true));
        output = text.toString();
        assertEquals(exitCode, actual, output);
    }

    private static String service(String program) {
        return "--service=python3 -B " + ShellWords.quoted(SERVICES) + "/" + program;
    }

    private void edit(String old, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file).replace(old, replacement));
    }

    private void assertWritten(String... parts) throws IOException {
        String text = Files.readString(file);
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " is not in\n" + text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        jsonapi        | application/vnd.api+json
        required-query | ?api-version=2024-01-01
        pattern        | $unique.to-letters
        unknown-format | title$unique
        location       | $headers.Location
        etag           | $headers.ETag
        merge-patch    | application/merge-patch+json
        plain          | /api/v2/notes/$note.id
        """)
    void allWritesWorkInEachCommonStyle(String style, String sign) throws IOException {
        glomers(0, "init", service("notes.py " + style), "--port=8000");

        assertWritten("tests 3 of 3", "PATCH /", "DELETE /", sign);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        conflict    | date: $unique.to-date
        optional    | {http: POST /orders, send: {quantity: 2}}
        parent      | http: POST /servers/main/zones
        admin       | http: POST /api/admin/flags
        characters  | It\\U00000080s $$5
        attachment  | /playlists/$playlist.id/songs, send: {song_id: $song.id}
        pages       | absent: 400
        upsert      | http: PUT /files/$file-name
        procedures  | POST /UpdateNote?id=$note.id
        named       | tests 3 of 3
        numbered    | PATCH /issues/$issue.number
        flags       | tests 4 of 4
        silent      | tests 2 of 2
        unnamed     | {from_id: $purse.id, to_id: $other-purse.id}
        undescribed | {ttl: 300, kind: native}
        """)
    void aQuirkDoesNotHideACollection(String quirk, String sign) throws IOException {
        glomers(0, "init", service("quirks.py " + quirk));

        assertWritten(sign);
    }

    @Test
    void aLargeApiGetsOnlyTheNearestReads() throws IOException {
        glomers(0, "init", service("quirks.py large"));

        assertWritten("tests 2 of 2", "GET /notes}", "GET /notes/$note.id}");
        assertEquals(
                2,
                Files.readAllLines(file).stream()
                        .filter(line -> line.contains("read-only"))
                        .count());
    }

    @Test
    void aWriteThatNoReadShowsMakesNoWorkload() throws IOException {
        glomers(2, "init", service("quirks.py admin"), "--resource=frontend");

        assertTrue(output.contains("tests 0 of 1") && output.contains("no read shows"), output);
        assertWritten("placeholder:");
    }

    @Test
    void aSystemThatDoesNotStartLeadsToAnotherInit() throws IOException {
        glomers(0, "init", service("missing.py") + " plain", "--port=8000");
        assertTrue(output.strip().endsWith("glomers init " + file), output);

        edit("missing.py", "notes.py");
        glomers(0, "init");
        assertWritten("tests 3 of 3");
    }

    @Test
    void aDescriptionBehindAKeyIsReadOnceTheWorkloadHasTheKey() throws IOException {
        glomers(2, "init", service("quirks.py key"), "--openapi=/openapi.json");
        assertTrue(output.contains("status 401") && output.contains("  headers:"), output);

        edit("workload:\n", "workload:\n  headers: {X-API-Key: test}\n");
        glomers(0, "init");
        assertWritten("tests 2 of 2");
    }

    @Test
    void onlyWhatLocksTheClientsOutIsLeftOut() throws IOException {
        glomers(0, "init", service("quirks.py lockout"));

        assertWritten("tests 2 of 4", "Left out: POST /leave locks", "Left out: POST /halt", "http: POST /sessions");
    }

    @Test
    void hintsOverrideTheGuessesAndAMisspelledOneIsRefused() throws IOException {
        glomers(0, "init", service("quirks.py parent"));
        edit("workload:\n", """
            init:
              parameters: {server_id: other}
              bodies:
                PATCH /servers/{a}/zones/{b}: {name: www.$zone.name, ttl: $1..9, owner: null}
            workload:
            """);
        glomers(0, "init", "--replace");
        assertWritten("POST /servers/other/zones", "send: {name: www.$zone.name, ttl: $1..9, owner: null}");

        edit("{a}/zones", "{a}/zonez");
        glomers(2, "init", "--replace");
        assertTrue(output.contains("experiment.yaml:8:"), output);
    }

    @Test
    void theWorkloadReachesBusinessRulesAndAHuntFindsTheRaceInOne() throws IOException {
        glomers(0, "init", service("market.py"));
        assertWritten(
                "http: POST /register",
                "after: pay-booking",
                "after: deposit-account",
                "{source: $account.id, destination: $other-account.id, amount: 100}",
                "promoCode: $voucher.code",
                "booking-last:\n      weight: 2");

        glomers(0, "init", "--replace", "--resource=transfers");
        edit("PORT: 8080", "BUG: transfer");
        glomers(
                1,
                "hunt",
                "--seeds=4",
                "--jobs=1",
                "--failures=1",
                "--no-shrink",
                "--results=" + file.resolveSibling("results"));
        assertTrue(output.contains("transfer"), output);
        assertTrue(output.contains("disturbed round"), output);
        assertFalse(output.contains("One test tries") || output.contains("had failed already"), output);
    }
}
