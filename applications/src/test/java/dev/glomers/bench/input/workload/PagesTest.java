package dev.glomers.bench.input.workload;

import static dev.glomers.bench.input.workload.WebService.response;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.checkers.edn.Keyword;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PagesTest {
    private static WebService service(String keys, HttpMessage... pages) {
        Iterator<HttpMessage> next = List.of(pages).iterator();
        return new WebService("requests:\n  read: {read-only: true, " + keys + "}", request -> next.next());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            </notes?page=2>; rel="next"                                                  | /notes?page=2
            <https://shop.example/n?a=1,2#top>; rel="prev next", </n?page=9>; rel="last" | /n?a=1,2
            </n?page=1>; rel=first, <?page=2>; title="x"; REL=Next                       | /api/notes?page=2
            <more/a b>; rel=next                                                         | /api/more/a%20b
            <http://shop.example?page=2>; rel=next                                       | /?page=2
            <./notes?from=5>; rel="next"                                                 | /api/notes?from=5
            <../v2/./notes>; rel = next                                                  | /v2/notes
            </n?from=5>; title="<more>"; rel="next"                                      | /n?from=5
            </a>; title="x; rel=next, y"; rel=prev, </b;c>; rel=next                     | /b;c
            </a>; title="\\", </c>; rel=next", , </b>; crossorigin; rel="next"           | /b
            </a>; rel=prev; rel=next, </b>; rel=next                                     | /b
            </a>; rel=next; anchor="/other", </b>; rel=next; anchor=""                   | /b
            """)
    void aReadFollowsTheLinkToTheNextPageByItself(String link, String target) {
        WebService service = service(
                "http: 'GET /api/notes?size=2', reply: [int]",
                response(200, "[1, 2]", "link", link),
                response(200, "[3]", "link", "</n>; rel=\"prev\"; title=\"next\""));
        assertEquals("ok [1 2 3]", service.user().invoke("read"));
        assertEquals(List.of("GET /api/notes?size=2", "GET " + target), service.starts());
        assertEquals("", service.warnings());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /n           | {url: $reply.next}                      | "/n?p=2" | null  | /n?p=2
            /n?a=1&c=old | {cursor: $reply.next, parameter: c}     | "x/y="   | ""    | /n?a=1&c=x%2Fy%3D
            /n           | {cursor: $reply.next, parameter: c}     | 7        | 7     | /n?c=7
            /n           | {cursor: $reply.items.*, parameter: c}  | null     | null  | /n?c=2 /n?c=3
            /n           | {number: page}                          | null     | null  | /n?page=2 /n?page=3
            /n?page=0&a  | {number: page}                          | null     | null  | /n?a&page=1 /n?a&page=2
            /n           | {offset: skip}                          | null     | null  | /n?skip=2 /n?skip=3
            """)
    void aReadFollowsUrlsCursorsNumbersAndOffsets(
            String path, String pages, String first, String second, String later) {
        WebService service = service(
                "http: 'GET " + path + "', reply: {items: [int]}, pages: " + pages,
                response(200, "{\"items\": [1, 2], \"next\": " + first + "}"),
                response(200, "{\"items\": [3], \"next\": " + second + "}"),
                response(200, "{\"items\": null}"));
        assertEquals("ok [1 2 3]", service.user().invoke("read"));
        assertEquals(
                "GET " + path + " " + later, String.join(" ", service.starts()).replace(" GET", ""));
        assertEquals("", service.warnings());
    }

    @Test
    void numbersEndWithAPageThatIsAbsentOrRepeated() {
        String keys = "http: GET /n, reply: [int], pages: {number: page}, absent: 404";
        assertEquals(
                "ok [1]",
                service(keys, response(200, "[1]"), response(404, "")).user().invoke("read"));
        WebService ignoring = service(keys, response(200, "[1]"), response(200, "[1]"));
        assertEquals("ok [1]", ignoring.user().invoke("read"));
        assertTrue(ignoring.warnings().contains("The second page of read was equal to the first"), ignoring::warnings);
    }

    @ParameterizedTest
    @CsvSource({"500", "404"})
    void aPartOfAListIsNoResult(int status) {
        WebService service = service(
                "http: GET /n, reply: [int], absent: 404",
                response(200, "[1]", "link", "</2>; rel=next"),
                response(status, ""));
        assertTrue(service.user().invoke("read").startsWith("info"));
    }

    @Test
    void pagesThatLeadInACircleEnd() {
        WebService service = new WebService(
                "requests: {read: {read-only: true, http: GET /a, reply: [int]}}",
                request -> response(
                        200, "[1]", "link", request.path().equals("/a") ? "</b>; rel=next" : "</a>; rel=next"));
        assertEquals("info \"read has more than 2000 pages\"", service.user().invoke("read"));
    }

    @Test
    void onlyAFinalReadKeepsAnItemThatIsOnTwoPages() {
        HttpMessage first = response(200, "[5, 5, 4]", "link", "</2>; rel=next");
        HttpMessage second = response(200, "[4, 3]");
        WebService.User user = service("http: GET /n, reply: [int]", first, second, first, second)
                .user();
        assertEquals("ok [5 5 4 3]", user.invoke("read"));
        assertEquals("ok [5 5 4 4 3]", user.invoke("read", Map.of(Keyword.of(RequestOrder.FINAL), true)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            link               | "next": "/2"                  | 1 | $reply.next is "/2"
            {url: $reply.nxet} | "meta": {"has_more": true}    | 1 | $reply.meta.has_more is true
            link               | "next": null                  | 9 | x-total-count is 9
            link               | "next": null, "hasMore": false | 1 |
            none               | "next": "/2"                  | 9 |
            """)
    void aPageThatIsNotReadCausesAWarning(String pages, String fields, String total, @Nullable String sign) {
        WebService service = service(
                "http: GET /n, reply: {items: [int]}, pages: " + pages,
                response(200, "{\"items\": [1], " + fields + "}", "x-total-count", total));
        assertEquals("ok [1]", service.user().invoke("read"));
        assertTrue(
                sign == null ? service.warnings().isEmpty() : service.warnings().contains(sign), service::warnings);
    }

    @Test
    void aResultThatIsNoListFollowsNoLink() {
        assertEquals(
                "ok 9",
                service("http: GET /n, result: $reply.0", response(200, "[9]", "link", "</2>; rel=next"))
                        .user()
                        .invoke("read"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pages: link                                      | not read-only
            read-only: true, pages: yes                      | link, none, or a map
            read-only: true, pages: {}                       | one of url, cursor, number and offset
            read-only: true, pages: {number: a, offset: b}   | one of url, cursor, number and offset
            read-only: true, pages: {number: 1}              | the name of a query parameter
            read-only: true, pages: {url: next}              | such as $reply.next
            read-only: true, pages: {cursor: $reply.next}    | no parameter
            """)
    void aMistakeIsReportedWhenTheFileIsRead(String keys, String expected) {
        String error = WebService.mistakeIn("requests: {read: {http: GET /, reply: [int], " + keys + "}}");
        assertTrue(error.contains(expected), error);
    }
}
