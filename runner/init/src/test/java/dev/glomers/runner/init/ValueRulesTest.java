package dev.glomers.runner.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values that init guesses, and those that it takes for ids and for changes. */
class ValueRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            contactEmail | string                                         | user${unique}@example.com
            avatar       | string                                         | https://example.com/${unique}
            a            | {type: string, format: uuid}                   | ${unique.to-uuid}
            domain       | string                                         | host${unique}.example.com
            a            | {type: string, format: ipv4}                   | 192.0.2.1
            a            | {type: string, format: ipv6}                   | 2001:db8::1
            colour       | string                                         | #336699
            isbn13       | string                                         | 978030${unique}
            iban         | string                                         | DE89370400440532013000
            card_number  | string                                         | 4242424242424242
            postcode     | string                                         | 10115
            objectId     | string                                         | 00000000000000000${unique}
            currency     | string                                         | USD
            country      | string                                         | US
            locale       | string                                         | en
            timezone     | string                                         | UTC
            phone_number | string                                         | +49171${unique}
            content_type | string                                         | application/json
            a            | {type: string, format: duration}               | PT1H
            a            | {type: string, description: in base64}         | ${unique.to-base64}
            new_password | string                                         | Tiger@71lamp
            date         | string                                         | ${unique.to-date}
            due_date     | string                                         | 2099-01-01
            birthday     | string                                         | 2000-01-02
            endsAt       | string                                         | ${unique.to-date}T11:00:00Z
            a            | {type: string, format: time}                   | 10:00:00
            slug         | {type: string, example: x}                     | slug${unique}
            slug         | {type: string, example: x, maxLength: 8}       | ${unique.to-letters}
            mood         | {type: string, example: x}                     | x
            mood         | {type: string, description: One of up or down} | up
            mood         | {type: string, maxLength: 3, minLength: 2}     | xx
            mood         | {type: string, pattern: "^Q-[0-9]+"}           | Q-1${unique}
            """)
    void aNameOrAFormatSuggestsTheFirstText(String name, String schema, String expected) {
        assertEquals(expected, Texts.of(Sketch.field(name, schema), false).get(0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a        | integer                                     | false | 2
            a        | integer                                     | true  | 1
            capacity | integer                                     | true  | 2
            a        | {type: integer, multipleOf: 5}              | false | 10
            a        | {type: integer, multipleOf: 5, minimum: 12} | true  | 15
            a        | {type: number, maximum: 0.5}                | true  | 0.5
            """)
    void aSupplyIsTwiceWhatAConsumerTakes(String name, String schema, boolean isConsumer, String expected) {
        assertEquals(
                expected,
                Numbers.of(Sketch.field(name, schema), isConsumer).get(0).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            slug    | string  | {id: a, slug: b}                                         | [[slug], [id]]
            note_id | string  | {name: a, id: 1}                                         | [[id], [name]]
            owner   | string  | {name: a, owner: {login: b}}                             | [[owner, login], [name]]
            index   | integer | {id: 1, number: 1}                                       | [[number], [id]]
            id      | string  | {name: a, secretNoteId: b}                               | [[secretNoteId], [name]]
            id      | integer | {user: {id: 1}, pk: 2}                                   | [[pk], [user, id]]
            a       | string  | {id: 1, name: b}                                         | [[name], [id]]
            a       | integer | {id: b, number: 1}                                       | [[number], [id]]
            id      | string  | {zorkId: b}                                              | [[zorkId]]
            id      | integer | 7                                                        | [[]]
            id      | string  | {id: true, key: <p>, a.b: {id: c}, a: {b: {c: {id: d}}}} | []
            """)
    void theLikeliestIdComesFirst(String name, String type, String item, String expected) {
        assertEquals(
                expected,
                Ids.pointers(
                                Sketch.tree(item),
                                name,
                                "note",
                                Sketch.field(name, type).schema())
                        .toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {a: "2027-06-01T12:00:00Z"} | {a: "2027-06-02 01:00:00"}  | false
            {a: "2027-06-01T12:00:00Z"} | {a: "2040-01-02T12:00:00Z"} | true
            {a: 2027-06-01 draft}       | {a: 2027-06-01 final}       | true
            {a: 1811851200000}          | {a: 1811851201000}          | false
            {a: 1}                      | {a: 1811851200}             | true
            {}                          | {a: ""}                     | true
            <p>Seen 2027-06-01 12:00    | <p>Seen 2027-06-01 12:01    | false
            <p>Due 2040-01-02 12:00     | <p>Due 2040-01-02 12:01     | true
            """)
    void onlyValuesThatFollowTheClockAreIgnored(String one, String other, boolean differ) {
        Differences differences = new Differences(Instant.parse("2027-06-01T12:00:00Z"));

        assertEquals(differ, differences.exist(Sketch.response(200, one), Sketch.response(200, other)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | {ok: true, id: 2}    | true
            409 | {ok: true, id: 2}    | false
            200 | {ok: false, id: 2}   | false
            200 | {ok: true, id: null} | false
            """)
    void aSuccessHasTheFieldsOfAnEarlierOne(int status, String body, boolean expected) {
        assertEquals(expected, Sketch.response(status, body).isLike(Sketch.response(200, "{ok: true, id: 1}")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            string                                                      | name="a" text --glomers-boundary--
            [{type: string, format: binary}]                            | .txt" Content-Type: text/plain text
            {type: string, format: binary, contentMediaType: image/gif} | .gif" Content-Type: image/gif GIF89a
            """)
    void aBinaryPartIsAFileOfItsType(String schema, String expected) {
        String body = Multipart.of(
                Map.of("a", "text"), Sketch.field("body", "{a: " + schema + "}").schema());

        assertTrue(body.replaceAll("\\s+", " ").contains(expected), body);
    }
}
