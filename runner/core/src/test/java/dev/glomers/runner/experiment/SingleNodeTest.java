package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The key {@code node} of an experiment, beside an entry of {@code nodes}. */
final class SingleNodeTest {
    private static ReadResult read(String line) {
        return new ExperimentReader(new ExperimentFiles(Path.of("experiments")))
                .read(Path.of("x.yaml"), "question: q\nworkload: echo\n" + line + "\n");
    }

    private static NodeSpec node(String line) {
        ReadResult result = read(line);
        Experiment experiment = assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                .experiment();
        return experiment.cells().get(0).node();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{command: /bin/cat, env: {PORT: 8080}}",
                "{command: /bin/cat, cwd: src, args: {size: 3}}",
                "{command: ./not-built-yet, build: make}",
                "{command: [sh, -c, cat]}"
            })
    void aNodeIsReadLikeAnEntryOfNodes(String node) {
        assertEquals(node("nodes: {node: " + node + "}"), node("node: " + node));
    }

    @Test
    void anExecutableWithOnlyArgumentsHasNoDirectoryOfItsOwn() {
        assertEquals(new NodeSpec.Command(Path.of("/bin/cat"), List.of("-u")), node("node: {command: [/bin/cat, -u]}"));
    }

    @Test
    void ourProgramsHaveNoEnvironment() {
        ReadResult.Rejected result =
                assertInstanceOf(ReadResult.Rejected.class, read("node: {program: echo, env: {A: 1}}"));

        assertEquals(
                List.of("node.env"),
                result.problems().stream().map(Problem::key).toList());
    }
}
