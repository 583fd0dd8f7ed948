package dev.glomers.runner.programs.choice;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A probe that has to be stopped never makes a run skip a challenge. */
class SlowProbeIT {
    private static final Challenge ECHO = Challenge.ofCase("1", "echo");
    private static final Challenge IDS = Challenge.ofCase("2", "unique-ids");
    private static final List<Challenge> BOTH = List.of(ECHO, IDS);

    @TempDir
    private Path directory = Path.of("");

    /** The directory has one node, which answers echo, and computes without end when it is asked for an id. */
    @ParameterizedTest
    @ValueSource(strings = {"main", "echo-and-ids"})
    void aProgramWhoseProbeIsStoppedIsTested(String name) throws Exception {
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
        Candidates candidates = Candidates.at(directory);

        Choice choice =
                Choice.among(candidates, BOTH, BOTH, new Probes(Duration.ofSeconds(3), Map.of(), Optional.empty()));

        assertEquals(BOTH, choice.challengesOf(candidates.all().get(0)));
    }
}
