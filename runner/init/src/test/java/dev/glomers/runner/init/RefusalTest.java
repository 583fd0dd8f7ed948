package dev.glomers.runner.init;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.init.api.Operation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What init reads from the messages of validators. */
class RefusalTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            must be one of the following values: a, b, c, d | [a, b, c]
            Allowed values are a and b. Try again           | [a, b]
            supported kinds: a                              | [a]
            use either "a" or "b"                           | [a, b]
            should be a or b                                | [a, b]
            must be "a"                                     | [a]
            must be positive                                | []
            either of them is wrong                         | []
            """)
    void aPhraseOffersValues(String message, String values) {
        assertEquals(values, Refusal.offeredValues(message).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Missing property "mood"                | [mood]
            mood cannot be blank                   | [mood]
            null value in column "mood"            | [mood]
            {mood: [This field is required.]}      | [mood]
            {errors: [{path: mood, msg: Invalid}]} | [mood]
            {errors: [{kind: mood}]}               | []
            {url: [This field is required.]}       | [url]
            {trace: mood is required}              | []
            <p>mood <b>is required</b>             | [mood]
            A field is required                    | []
            The request body is required           | []
            body is required                       | [body]
            """)
    void aPhraseNamesAMissingField(String body, String fields) {
        assertEquals(fields, refusal(body).missingFields().toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Gift card not found  | giftCardId | true
            bad giftcard         | gift_card  | true
            Unknown tag          | tags       | true
            bad id               | id         | true
            Unknown key "mood"   | key        | false
            Invalid request body | body       | false
            title1000000 is bad  | title      | false
            """)
    void aFieldIsMentionedInAnySpelling(String body, String field, boolean expected) {
        assertEquals(expected, refusal(body).mentions(Sketch.field(field, "string")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            No note 7           | No note 8           | true
            No note a1b2        | No note c3d4        | true
            {a: early, b: long} | {a: long, b: early} | true
            Bad line1           | Bad line2           | false
            """)
    void refusalsAreAlikeApartFromIdsAndOrder(String one, String other, boolean expected) {
        assertEquals(expected, refusal(one).isLike(refusal(other)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [age is below 18, size is below 5] | [5]
            [size, must exceed 18]             | [18]
            """)
    void aBoundBelongsToTheFieldOfItsLine(String body, String bounds) {
        assertEquals(
                bounds,
                refusal(body).about(Sketch.field("size", "integer")).numbers().toString());
    }

    private static Refusal refusal(String body) {
        Request request = new Request(Operation.of("POST", "/notes"), "/notes", Sketch.tree("send: {a: title$unique}"));
        return Refusal.of(request, Sketch.response(400, body));
    }
}
