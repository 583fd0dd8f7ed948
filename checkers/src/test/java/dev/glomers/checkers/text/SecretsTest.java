package dev.glomers.checkers.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SecretsTest {
    private static final String VALUE = "ma\"de<up>&'ä/ 5%\\x9";

    @AfterEach
    void forget() {
        Secrets.clear();
    }

    private static void add(String name, String value) {
        Secret.Kind kind = Secret.isCredential(name) ? Secret.Kind.CREDENTIAL : Secret.Kind.VARIABLE;
        Secrets.add(List.of(new Secret(name, value, kind, Optional.empty())));
    }

    @Test
    void escapedAndEncodedQuotesAreMasked() {
        add("API_KEY", VALUE);
        String json = VALUE.replace("\\", "\\\\").replace("\"", "\\\"").replace("ä", "\\u00e4");
        for (String quote : List.of(
                VALUE,
                json,
                json.replace("\\", "\\\\").replace("\"", "\\\""),
                VALUE.replace("&", "&amp;").replace("<", "&lt;").replace("'", "&#39;"),
                VALUE.replace("\"", "\"\""),
                VALUE.replace("'", "'\\''"),
                URLEncoder.encode(VALUE, StandardCharsets.UTF_8),
                HexFormat.of().formatHex(VALUE.getBytes(StandardCharsets.UTF_8)))) {
            assertEquals("\"[secret:API_KEY]\"", Secrets.mask("\"" + quote + "\""));
        }
        for (String user : List.of("a:", "ab:", "abc:")) {
            String masked =
                    Secrets.mask(Base64.getEncoder().encodeToString((user + VALUE).getBytes(StandardCharsets.UTF_8)));
            assertTrue(masked.matches(".{3,6}\\[secret:API_KEY].{0,3}"), masked);
        }
    }

    @Test
    void commonValuesAndTheNamesOfServicesStay() {
        List<String> settings = List.of("", "1", "true", "8080", "production", "127.0.0.1", "order-db");
        settings.forEach(value -> add("SETTING", value));
        add("DB_PASSWORD", "postgres");
        Secrets.exempt(List.of("order-db"));
        String text = "postgres " + settings;
        assertEquals(text, Secrets.mask(text));
    }

    @Test
    void partsAreMaskedOnTheirOwn() {
        add("URL", "postgres://shop:madeup@db/shop");
        add("TLS_KEY", "BEGIN\nMadeUpLine1\nMadeUpLine2\nEND");
        assertEquals(
                "[secret:URL.password] [secret:TLS_KEY.3] postgres://shop",
                Secrets.maskOutput("madeup MadeUpLine2 postgres://shop"));
    }

    @Test
    void aWordIsMaskedInOutputAndQuotationsButNotInOurOwnText() {
        add("PASSWORD", "glomers");
        assertEquals("bad [secret:PASSWORD]", Secrets.maskOutput("bad glomers"));
        assertEquals("glomers shrink: \"bad [secret:PASSWORD]\"", Secrets.mask("glomers shrink: \"bad glomers\""));
    }

    @Test
    void aShortCredentialIsMaskedWhereItsPositionShowsIt() {
        add("DB_PASSWORD", "tiger");
        add("PIN", "4821");
        for (String line : List.of(
                "DB_PASSWORD=tiger",
                "{'user': 'scott', 'password': 'tiger'}",
                "{\\\"pwd\\\":\\\"tiger\\\"}",
                "mysql --password tiger",
                "the password is tiger.",
                "cannot reach redis://:tiger@db:6379")) {
            assertEquals(line.replace("tiger", "[secret:DB_PASSWORD]"), Secrets.maskOutput(line));
        }
        assertEquals("n1 said \"wrong pin: [secret:PIN]\"", Secrets.mask("n1 said \"wrong pin: 4821\""));
        String ordinary = "tiger has sent 4821 to http://tiger:4821/ with the token tigers";
        assertEquals(ordinary, Secrets.maskOutput(ordinary));
    }

    @Test
    void ordinarySettingsLeaveLogsReadable() {
        List<String> settings = List.of(
                "1",
                "true",
                "db",
                "shop_orders",
                "read-committed",
                "db-1:5432",
                "/var/lib/app1",
                "-Xmx512m",
                "application/json",
                "http://app-1:8080/v1");
        settings.forEach(value -> Secrets.add(List.of(new Secret("A", value, Secret.Kind.SETTING, Optional.empty()))));
        assertEquals(settings.toString(), Secrets.maskOutput(settings.toString()));
    }

    @Test
    void aKeyThatBeginsLikeAPathIsMasked() {
        Secrets.add(List.of(new Secret("A", "/ab/K7MDENGbPxRfiCYzq81x", Secret.Kind.SETTING, Optional.empty())));
        assertEquals("[secret:A]", Secrets.maskOutput("/ab/K7MDENGbPxRfiCYzq81x"));
    }

    @Test
    void theNewestTokensOfManyLoginsAreMaskedButNoIdsOfUsers() {
        for (int login = 0; login < 10_500; login++) {
            Secrets.addIssued("grant", "eyJhbGciOiJI.made/up" + Integer.toHexString(login * 7919) + "x" + login + ".");
            Secrets.addIssued("user", Integer.toString(login));
        }
        String token = "eyJhbGciOiJI.made/up" + Integer.toHexString(777 * 7919) + "x777.";
        assertEquals("777 [secret:grant]", Secrets.maskOutput("777 " + token));
        assertEquals("[secret:grant]", Secrets.mask(URLEncoder.encode(token, StandardCharsets.UTF_8)));
    }

    @Test
    void aCutLeavesNoBeginning() {
        add("TOKEN", "made-up-value-0123456789");
        assertEquals("a [secr…", Cut.at("a made-up-value-0123456789", 7));
        assertEquals("a [secret:TOKEN]...", Secrets.mask("a made-up-value-01..."));
    }

    @Test
    void aReferenceIsNotMaskedAgain() {
        add("MY_TOKEN_1", "MY_TOKEN_1");
        assertEquals("[secret:MY_TOKEN_1]", Secrets.mask(Secrets.mask("MY_TOKEN_1")));
    }
}
