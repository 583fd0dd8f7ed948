package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.bench.client.http.mock.MockReader;
import dev.glomers.bench.client.http.mock.Mocks;
import dev.glomers.bench.input.lookup.WrittenWorkloads;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks for systems of several services, as a workload's file names them. */
final class SystemChecksTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {fresh: 2 s}   | 0 write 1; 0 write 2; 1 read => 1; 1 read => 1; 1 read => 2 | VALID   |
        {fresh: 1 s}   | 0 write 1; 0 write 2; 1 read => 1; 1 read => 1              | INVALID | the write of 2 had been acknowledged at 2.00 s, 1500 ms before
        {fresh: 1 s}   | 0 write 1; 2 write 2 info; 1 read => 1; 1 read => 1         | VALID   |
        {fresh: 0 s}   | 0 write 1; 1 read absent                                    | INVALID | read no value
        {fresh: 5 s}   | 0 write 1; 1 read => nil                                    | UNKNOWN | more than 5000 ms after
        {fresh: 0 s}   | 0 write 1; 1 read => "1"                                    | UNKNOWN | cannot be compared
        keyed {fresh: 1 s} | 0 write [1 1]; 0 write [2 1]; 1 read [2 nil] => [2 nil]; 1 read [1 nil] => [1 1] | VALID |
        {counter: {add: [buy, sell], at-least: 0}} | 0 buy 1; 0 sell -2; 0 buy 5; 0 read => 4      | INVALID | sell with the value -2 was acknowledged at 2.00 s, which brought the counter to -1
        {counter: {add: [buy, sell], at-least: 0}} | 1 buy 1 info; 0 buy 1; 0 sell -2; 0 read => 0; 0 buy 1; 0 read => 1 | VALID |
        {counter: {at-most: 9, initial-value: 8}}  | 1 add 2 info; 0 add 1; 0 read => 11           | INVALID | must never be above 9
        {counter: {initial-value: 8}}              | 0 add 1; 0 read => 1                          | INVALID | had to be 9: it started at 8
        {counter: {at-least: 0}}                   | 0 add -1 fail; 0 read => 0                    | UNKNOWN | No add was acknowledged
        {none: acquire}                            | 0 acquire => []                               | VALID   |
        {none: acquire}                            | 0 acquire => [7]                              | INVALID | acquire must come back empty, but at 1.00 s it returned 1 result, [7].
        {none: acquire}                            | 0 acquire => []; 0 acquire! fail              | UNKNOWN | No final read succeeded
        {none: {read: acquire}}                    | 0 write 1 fail; 0 acquire => []               | UNKNOWN | No write was acknowledged
        {same: [a, b, c]}                          | 0 a! => [1]; 0 b! => [1]; 0 c! => ["1"]       | VALID   |
        {same: [a, b, c]}                          | 0 a! => [1]; 0 b! => [1]; 0 c! => [1 2]       | INVALID | 2 is in c at 3.00 s, but not in a at 1.00 s.
        """)
    void aVerdictIsExplainedInTheTermsOfTheWorkload(
            String check, String ops, Validity validity, String explanation, @TempDir Path directory)
            throws IOException {
        Verdict verdict = new DefinedCheck(directory, check, ops).verdict();
        assertEquals(validity, verdict.validity(), verdict::toString);
        String sentence = Explained.of(verdict.results()).orElse("");
        assertTrue(sentence.contains(Objects.requireNonNullElse(explanation, "")), sentence);
    }

    @Test
    void eachViolatedCheckIsExplainedWithItsRequests(@TempDir Path directory) throws IOException {
        String checks = "[{none: acquire}, {fresh: 1 s}, {same: [a, b]}]";
        String ops = "0 acquire => [7]; 0 write 1; 0 read => 1; 0 read => 1; 0 read => 1; 0 a! => [1]; 0 b! => []";
        Verdict verdict = new DefinedCheck(directory, checks, ops).verdict();

        List<String> labels = Explained.of(verdict.results())
                .orElseThrow()
                .lines()
                .map(line -> line.substring(0, line.indexOf(':')))
                .toList();
        assertEquals(List.of("Check none (acquire, write)", "Check same (a, b)"), labels);
        assertTrue(
                verdict.anomalies().get(0).explanation().startsWith("Check none (acquire, write): "),
                verdict::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {counter: {at-least: 1}}        | undoes: charge    | a counter that starts at 0, outside its limits
        {counter: {initial-value: a}}   | undoes: charge    | initial-value is not a whole number
        {fresh: {within: 2}}            | undoes: charge    | a time with its unit
        {none: add}                     | undoes: charge    | does not depend on its response
        {none: {http: GET /, replies: 1}} | undoes: charge  | workload.check.none.replies
        {same: [read]}                  | undoes: charge    | at least two
        {same: [read, chrage]}          | undoes: charge    | did you mean charge?
        counter                         | undoes: refund    | another route of this mock: charge
        counter                         | undoes: charge.id | give charge a reply such as {id: $unique}
        """)
    void aMistakeIsReported(String check, String undoes, String message) {
        String yaml = """
            workload:
              mocks: {bank: {charge: {http: POST /charges}, refund: {http: POST /refunds, %s}}}
              requests: {add: {value: 1, http: POST /}, read: {read-only: true, http: GET /, reply: any}}
              check: %s
            """.formatted(undoes, check);
        String error = assertThrows(
                        IllegalArgumentException.class,
                        () -> WrittenWorkloads.installed().ofText("w", "w.yaml", yaml, Path.of("")))
                .getMessage();
        assertTrue(String.valueOf(error).contains(message), error);
    }

    /** Makes calls such as {@code /charges/7} to a mock whose route refund has this key {@code undoes}. */
    private static Mocks afterCalls(String undoes, String... paths) {
        String yaml = """
            mocks:
              bank:
                charge: {http: POST /charges/$order, value: $order, reply: {id: $unique}}
                refund: {http: POST /refunds/$what, value: $what, undoes: %s}
            """.formatted(undoes);
        Yaml.Mapping workload =
                (Yaml.Mapping) new YamlReader(new Problems("w.yaml")).read(yaml).orElseThrow();
        Mocks mocks = new Mocks(MockReader.read(workload), new Seed(1));
        for (String path : paths) {
            var unused = mocks.answerAs("bank", new HttpMessage("POST " + path, Map.of(), ""));
        }
        return mocks;
    }

    @Test
    void aRefundUndoesOneEarlierChargeAndNoLaterOne() {
        Mocks mocks = afterCalls("charge", "/charges/7", "/charges/7", "/refunds/7", "/refunds/8", "/charges/8");
        assertEquals(List.of("7", "8"), mocks.effects("charge"));
        assertEquals(List.of("7"), mocks.undoneEffects("charge"));
        assertEquals(List.of(), mocks.warnings());
    }

    @Test
    void aRefundCanNameTheIdOfItsChargeWhichIsNeverUsedAgain() {
        Mocks mocks = afterCalls("charge.id", "/charges/7", "/refunds/0", "/charges/8", "/refunds/0");
        assertEquals(List.of("8"), mocks.effects("charge"));
    }

    @Test
    void refundsThatNeverMatchCauseAWarning() {
        String warnings =
                afterCalls("charge", "/charges/7", "/refunds/0").warnings().toString();
        assertTrue(warnings.contains("No call of refund undid an effect of charge"), warnings);
    }
}
