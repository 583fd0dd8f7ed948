package dev.glomers.bench.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UriReferenceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            g                    | /b/c/g
            ./g                  | /b/c/g
            g/                   | /b/c/g/
            //g                  | /
            ?y                   | /b/c/d;p?y
            '#s'                 | /b/c/d;p?q
            ''                   | /b/c/d;p?q
            g;x?y#s              | /b/c/g;x?y
            .                    | /b/c/
            ..                   | /b/
            ../..                | /
            ../../../../g        | /g
            /./g                 | /g
            ..g                  | /b/c/..g
            ./g/.                | /b/c/g/
            g;x=1/../y           | /b/c/y
            g?y/../x             | /b/c/g?y/../x
            g//h                 | /b/c/g//h
            http:g               | /b/c/g
            HTTP://[::1]:80/a/.. | /
            """)
    void aReferenceIsResolvedAsInRfc3986(String reference, String target) {
        assertEquals(target, UriReference.resolve("/b/c/d;p?q", reference));
    }
}
