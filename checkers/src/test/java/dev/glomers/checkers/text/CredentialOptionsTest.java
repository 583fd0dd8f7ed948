package dev.glomers.checkers.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CredentialOptionsTest {
    private static String hidden(String... words) {
        return String.join(
                "|", CredentialOptions.replace(List.of(words), credential -> "<" + credential.option() + ">"));
    }

    @Test
    void aCredentialIsFoundInEachFormOfACommand() {
        assertEquals("--password|<password>|x", hidden("--password", "a b", "x"));
        assertEquals("--api-key=<api-key>", hidden("--api-key=/Zm9v bar"));
        assertEquals("./node --pin <pin> -v", hidden("./node --pin 4711 -v"));
        assertEquals("A=b NPM_TOKEN='<NPM_TOKEN>' make; ls", hidden("A=b NPM_TOKEN='c d' make; ls"));
        assertEquals("login --token <token>&& make", hidden("login --token abc&& make"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--bypass true", "--max-writes-per-key 1024", "--token $TOKEN", "--tls-key ./key",
                        "--tls-key server.pem",
                "--password --verbose", "--credentials /etc/shop", "--spin forever", "--keys abcdef", "--token"
            })
    void ordinaryOptionsStay(String script) {
        assertEquals(script, hidden(script));
    }
}
