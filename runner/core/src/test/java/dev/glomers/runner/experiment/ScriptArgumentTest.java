package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.glomers.bench.support.yaml.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScriptArgumentTest {
    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void createFiles() throws IOException {
        Files.createDirectories(directory.resolve("classes"));
        Files.createDirectories(directory.resolve("next.js"));
        Files.createFile(Files.createDirectories(directory.resolve("lib")).resolve("a.jar"));
        Files.createFile(directory.resolve("server"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            java,-cp,classes:lib/a.jar,App           | -1
            java,-cp,lib/a.jar:optional.jar,App      | -1
            java,-cp,lib/*,App,plugin.jar            | -1
            java,-ea,-cp,app.jar,App                 | 3
            java,-javaagent:agent.jar,-jar,app.jar   | 3
            sh,-ec,cd src && exec python3 node.py    | -1
            sh,-e,start.sh                           | 2
            python3,-m,app,--out,state.py            | -1
            python3,server,--plugin,later.py         | -1
            python3,$STORAGE/node.py                 | -1
            env,CONFIG=dev.py,python3,-u,node.py     | 4
            deno,run,https://example.org/node.ts     | -1
            deno,run,--allow-read,node.ts            | 3
            node,next.js                             | -1
            node,-e,import ./gone.js                 | -1
            make,bundle.js                           | -1
            """)
    void onlyAScriptThatTheInterpreterNeedsIsMissing(String command, int index) {
        assertEquals(
                index,
                ScriptArgument.missingIn(List.of(command.split(",", -1)), directory)
                        .orElse(-1));
    }

    @Test
    void theWarningIsAtTheMissingScript() {
        String text = "question: q\nworkload: echo\nnode: {command: [sh, -e, start.sh]}\n";
        ExperimentReader.ReadResult read =
                new ExperimentReader(new ExperimentFiles(directory)).read(directory.resolve("x.yaml"), text);
        List<Problem> warnings = assertInstanceOf(ExperimentReader.ReadResult.Accepted.class, read)
                .experiment()
                .warnings();
        assertEquals(
                List.of("node.command[2]"), warnings.stream().map(Problem::key).toList());
    }
}
