package dev.glomers.bench.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CookieJarTest {
    private static final long SECOND = 1_000_000_000;

    private final CookieJar jar = new CookieJar(Instant.parse("2023-11-14T22:13:20Z"));

    private void set(String cookies) {
        jar.store("/auth/login", new HttpMessage("200 OK", Map.of("set-cookie", cookies), ""), 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a=b==; Path=/; Secure | /items | 0 | a=b==",
                "a=1 | /auth/me | 0 | a=1",
                "a=1 | /items | 0 | ''",
                "a=1; Path=/item | /items | 0 | ''",
                "a=1; path=/items | /items/7 | 0 | a=1",
                "a=1; Max-Age=10 | /auth | 9 | a=1",
                "a=1; Max-Age=10 | /auth | 10 | ''",
                "a=1; Max-Age=99999999999999999999999 | /auth | 10 | a=1",
                "a=1; Expires=Tue, 14 Nov 2023 22:13:30 GMT | /auth | 9 | a=1",
                "a=1; Expires=Tue, 14 Nov 2023 22:13:30 GMT | /auth | 10 | ''",
                "a=1; expires=Thu, 01-Jan-70 00:00:01 GMT | /auth | 0 | ''",
                "a=1; Max-Age=10; Expires=Thu, 01 Jan 1970 00:00:00 GMT | /auth | 9 | a=1",
                "a=1; Expires=Sun Nov  6 08:49:37 1994 | /auth | 0 | ''",
                "a=1; Expires=Tue, 31 Feb 2023 22:13:30 GMT | /auth | 9 | a=1",
                "a=1; Expires= | /auth | 9 | a=1",
                "a=1; Expires=never | /auth | 9 | a=1"
            })
    void aCookieIsSentToItsPathUntilItExpires(String cookie, String path, long seconds, String sent) {
        set(cookie);
        assertEquals(sent, jar.header(path, seconds * SECOND));
    }

    @Test
    void aCookieReplacesOrDeletesTheOneWithItsNameAndPath() {
        set("a=1; Path=/\nb=2; Path=/\na=3");
        set("b=; Path=/; Max-Age=0\na=4; Path=/");
        assertEquals("a=3; a=4", jar.header("/auth/me", 0));
    }

    @Test
    void expiresIsMeasuredOnTheClockOfTheServer() {
        Map<String, String> headers = Map.of(
                "date", "Tue, 14 Nov 2023 21:00:00 GMT", "set-cookie", "a=1; Expires=Tue, 14 Nov 2023 21:00:10 GMT");
        jar.store("/", new HttpMessage("200 OK", headers, ""), 0);
        assertEquals("a=1", jar.header("/", 9 * SECOND));
        assertEquals("", jar.header("/", 10 * SECOND));
    }
}
