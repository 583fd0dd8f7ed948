package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.cli.single.MaelstromLine;
import dev.glomers.runner.cli.single.PastedWords;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MaelstromLineIT {
    private static final PrintWriter NOWHERE = new PrintWriter(Writer.nullWriter());

    private static final String ECHO = """
        #!/usr/bin/env python3
        import json, sys
        assert sys.argv[1:] == ["serve"]
        for line in sys.stdin:
            message = json.loads(line)
            assert message["dest"] in ["n7", "n8"]
            body = message["body"]
            reply = dict(body, type=body["type"] + "_ok", in_reply_to=body["msg_id"])
            print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
        """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ./maelstrom test -w echo --bin echo                     | test --workload=echo --node=./echo                 | 0
        test echo --bin=a/b --log-stderr --no-ssh               | test echo --node=a/b --log-stderr                  | 1
        /opt/bin/java -jar lib/maelstrom.jar test --bin a       | test --workload=lin-kv --node=./a                  | 0
        lein run test -w echo --bin a serve -- --fast           | test --workload=echo --node=./a -- serve --fast    | 1
        test -w echo --bin a --rate 1 --rate 2                  | test --workload=echo --node=./a --rate=2           | 1
        test -w echo --bin a --rat 5                            | test --workload=echo --node=./a --rat -- 5         | 0
        test echo --node ./a -- --bin b                         | test echo --node ./a -- --bin b                    | 0
        run --maelstrom /opt/maelstrom test                     | run --maelstrom /opt/maelstrom test                | 0
        """)
    void onlyMaelstromsLinesAreTranslated(String pasted, String expected, int warningCount) {
        List<String> warnings = new ArrayList<>();
        List<String> line = MaelstromLine.withoutLauncher(List.of(pasted.split(" ", -1)));

        List<String> words = MaelstromLine.translate(
                line, Main.commandLine(NOWHERE, NOWHERE, Overview.askedFor(line)), warnings::add);

        assertEquals(expected, String.join(" ", words));
        assertEquals(warningCount, warnings.size(), warnings::toString);
    }

    /** A bar separates the words as the shell passes them. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "maelstrom|test|-w|echo|--bin|./a| --nemesis|partition",
                "maelstrom| test| -w| echo| --bin| ./a| |--nemesis| partition",
                "maelstrom|test|-w|echo|--bin|./a --nemesis|partition",
                "maelstrom|test|-w|echo|\\|--bin|./a|\\\n--nemesis|partition\r",
                "maelstrom|test|-w|echo|--bin|./a|\u00a0--nemesis\u00a0partition",
                "maelstrom\u00a0test\u00a0-w\u00a0echo\u00a0--bin\u00a0./a\u00a0--nemesis\u00a0partition",
                "\ufeffmaelstrom|test|-w|echo|--bin|./a|\u200b--neme\u00adsis|partition\u200b",
                "maelstrom|test|\u2013w|echo|\u2013bin|./a|\u2014nemesis|partition",
                "maelstrom|test|-w|echo|\u2011\u2011bin=./a|\u2212\u2212nemesis=partition"
            })
    void aDamagedLineIsRefusedWithTheWholeOne(String pasted) {
        Printed printed = Printed.by(pasted.split("\\|", -1));

        assertEquals(2, printed.exitCode(), printed::toString);
        assertTrue(
                printed.err()
                        .replace('=', ' ')
                        .contains("glomers maelstrom test -w echo --bin ./a --nemesis partition\n"),
                printed::toString);
    }

    @Test
    void valuesAndTheArgumentsOfTheNodeAreNotRefused() {
        List<String> line =
                List.of("test", "--bin", "my nodes/a - b", "--consistency-models", "a , b", "--", " \u2013x");
        List<String> ofRun = List.of("run", "e.yaml", "--node", "./a --bin \u2013x", "--label", " ");

        assertEquals(Optional.empty(), PastedWords.mistake(line));
        assertEquals(Optional.empty(), PastedWords.mistake(ofRun));
    }

    @Test
    void aPastedLineRunsWithItsNodeIdsArgumentsAndTestCount(@TempDir Path directory) throws IOException {
        Path node = Files.writeString(directory.resolve("my node.py"), ECHO);
        assertTrue(node.toFile().setExecutable(true));
        List<String> line = new ArrayList<>(
                List.of("./maelstrom test -w echo --nodes n7,n8 --time-limit 1 --test-count 2".split(" ", -1)));
        line.addAll(List.of(
                "--bin",
                node.toString(),
                "serve",
                "--results",
                directory.resolve("results").toString()));

        Printed printed = Printed.by(line);

        assertEquals(0, printed.exitCode(), printed::toString);
        assertTrue(
                printed.out().contains("2 nodes, seed 0") && printed.out().contains("2 nodes, seed 1"), printed.out());
    }
}
