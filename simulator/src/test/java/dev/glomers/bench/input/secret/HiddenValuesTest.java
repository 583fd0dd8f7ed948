package dev.glomers.bench.input.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.support.yaml.YamlValues;
import dev.glomers.checkers.text.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HiddenValuesTest {
    private static final String TEXT = """
        question: "😀 # no comment"
        x-values: [&pin 1234, unused]
        services:
          app:
            command: [python3, app.py, --a, word, --b=word, $ADDRESS] # an old word
            files:
              a: >
                two
                lines

              b: ''
        workload:
          login: {http: "POST /in?a=1&b=$key", send: {a: *pin, b: 'it''s'}}
          headers: {A: Bearer $login}
          databases: {db: {port: 1, password: $word}}
        matrix: {args.app.env.A: [word]}
        """;

    @Test
    void otherRequestsKeepTheirPathsAndTheVariablesOfTheirQueries() {
        String text = "workload: {requests: {a: {http: \"GET /in?a=%s&b=$key\"}}}";

        assertEquals(text.formatted(HiddenValues.MARK), HiddenValues.hide(text.formatted("1")));
    }

    @AfterEach
    void forget() {
        Secrets.clear();
    }

    @Test
    void passwordsInCommandsAndBodiesAreHiddenButNotTheNamesOfCases() {
        String text = """
            cases:
              - name: postgres17
                node: {command: [./n, --mode, fast, --password, "%s", "--api-key=%s", --tls-key, a.pem], env: {DB: "%s"}}
            workload:
              login: {send: {password: "%4$s"}}
              requests: {rename: {send: {confirmation: "%4$s"}}}
            """;
        String written = text.formatted("hunter2", "open-sesame", "postgres17", "correct-horse");
        FileSecrets.note(HiddenValues.parse(written).orElseThrow(), Optional.empty());

        assertEquals(text.replaceAll("%(4\\$)?s", HiddenValues.MARK), HiddenValues.hide(written));
        assertEquals("--cell postgres17", Secrets.mask("--cell postgres17"));
    }

    @Test
    void namesAndLayoutStay() {
        assertEquals("""
            question: "😀 # no comment"
            x-values: [&pin "[hidden]", "[hidden]"]
            services:
              app:
                command: [python3, app.py, --a, "[hidden]", "--b=[hidden]", $ADDRESS]
                files:
                  a: "[hidden]"

                  b: ''
            workload:
              login: {http: "POST /[hidden]", send: {a: *pin, b: "[hidden]"}}
              headers: {A: Bearer $login}
              databases: {db: {port: 1, password: "[hidden]"}}
            matrix: {args.app.env.A: [word]}
            """, HiddenValues.hide(TEXT));
    }

    @Test
    void everyShippedFileGetsItsValuesBack() throws IOException {
        List<String> texts = new ArrayList<>(List.of(TEXT, TEXT.replace("\n", "\r\n")));
        try (Stream<Path> files = Files.walk(Path.of("../experiments"), 3)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".yaml")).toList()) {
                texts.add(Files.readString(file));
            }
        }
        for (String text : texts) {
            assertEquals(
                    HiddenValues.parse(text).map(YamlValues::canonical),
                    HiddenValues.parse(HiddenValues.reveal(HiddenValues.hide(text), text))
                            .map(YamlValues::canonical));
        }
    }
}
