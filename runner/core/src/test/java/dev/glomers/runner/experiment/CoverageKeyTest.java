package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.runner.support.WriteCoverage;
import dev.glomers.runner.support.WriteCoverage.Status;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CoverageKeyTest {
    private static WriteCoverage read(String text) {
        Problems problems = new Problems("experiment.yaml");
        WriteCoverage coverage = CoverageKey.read(
                (Yaml.Mapping) new YamlReader(problems).read(text).orElseThrow());
        assertEquals(List.of(), problems.inOrder());
        return coverage;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        all: {http: PUT /api/notes/all}             | /other        | TESTED     | NOT_TESTED
        renamed: {http: PUT /api/notes/all}         | /other        | TESTED     | NOT_TESTED
        all: {http: PUT /api/notes/all}             | /api/notes/*  | TESTED     | SKIPPED
        all: {http: PUT /api/notes/all, weight: 0}  | POST /notes/* | SKIPPED    | NOT_TESTED
        all: {http: PUT /api/notes/all}             | notes         | TESTED     | SKIPPED
        own: {http: PUT /api/notes/$note.id}        | /other        | NOT_TESTED | TESTED
        setup: {http: PUT /api/notes/1, weight: 0}  | /notes/all    | SKIPPED    | NOT_TESTED
        """)
    void theListFollowsTheUsersEdits(String request, String skip, Status ofAll, Status ofOne) {
        WriteCoverage coverage = read("""
            workload: {requests: {%s}}
            init: {skip: [%s]}
            coverage: {base-path: /api, tested: {PUT /notes/all: all}, not-tested: {it fails: ["PUT /notes/{id}"]}}
            """.formatted(request, skip));

        assertEquals(
                List.of(ofAll, ofOne),
                coverage.writes().stream().map(WriteCoverage.Write::status).toList());
    }

    @Test
    void theLineAcceptsAllOperationsAndKeepsWhatWasSkipped() {
        String many = IntStream.range(0, 20).mapToObj(i -> "POST /admin/a" + i).collect(Collectors.joining(", "));
        String text = """
            coverage:
              tested: {POST /graphql add: add}
              not-tested: {it fails: [POST /old, POST /graphql pay, "PUT /it's/{id}/", %s]}
            init:
            """.formatted(many);

        String line = read(text + "  skip: [/old]").acceptance();

        assertEquals("skip: [/old, POST /graphql pay, 'PUT /it''s/{id}/', POST /admin*]", line);
        assertTrue(read(text + "  " + line).allowsPass());
    }

    @Test
    void anExperimentOfAnEarlierReleaseOwesNothing() {
        assertEquals(WriteCoverage.NONE, read("init: {skip: [/admin/*]}"));
    }
}
