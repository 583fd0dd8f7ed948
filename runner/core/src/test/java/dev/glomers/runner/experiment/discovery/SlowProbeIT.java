package dev.glomers.runner.experiment.discovery;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.experiment.NodeSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A probe that has to be stopped never makes a run skip a challenge. */
class SlowProbeIT {
    private static final Challenge ECHO = new Challenge("1", "echo", List.of());
    private static final Challenge IDS = new Challenge("2", "unique-ids", List.of());
    private static final List<Challenge> BOTH = List.of(ECHO, IDS);

    @TempDir
    private Path directory = Path.of("");

    /** The directory has one node, which answers echo, and computes without end when it is asked for an id. */
    private Assignment withNode(String name) throws Exception {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);
        Path file = Files.writeString(directory.resolve(name), """
                #!/usr/bin/env python3
                # This node answers init_ok, and ignores its node_id.
                import json, sys
                for line in sys.stdin:
                    request = json.loads(line)
                    body = request['body']
                    while body['type'] == 'generate':
                        body['msg_id'] += 1
                    reply = {'type': body['type'] + '_ok', 'in_reply_to': body['msg_id']}
                    if 'echo' in body:
                        reply['echo'] = body['echo']
                    print(json.dumps({'src': request['dest'], 'dest': request['src'], 'body': reply}), flush=True)
                """);
        assertTrue(file.toFile().setExecutable(true));
        return new Assignment(directory, NodeFiles.in(directory), BOTH, new Probes(Duration.ofSeconds(3)));
    }

    @Test
    void aChallengeThatOnlyTheProbeCouldHaveDecidedFails() throws Exception {
        Assignment assignment = withNode("main");

        assertEquals(Map.of(ECHO, List.of(directory.resolve("main")), IDS, List.of()), assignment.choose(BOTH));
        assertEquals(Optional.empty(), assignment.undecided(ECHO));
        NodeSpec standIn = assignment.undecided(IDS).orElseThrow();
        assertEquals(
                CellStatus.NOT_BUILT,
                assertInstanceOf(NodeSpec.Missing.class, standIn).status());
    }

    @Test
    void aProgramWhoseNameFitsIsTested() throws Exception {
        Assignment assignment = withNode("echo-and-ids");

        assertEquals(
                List.of(directory.resolve("echo-and-ids")),
                assignment.choose(BOTH).get(IDS));
    }
}
