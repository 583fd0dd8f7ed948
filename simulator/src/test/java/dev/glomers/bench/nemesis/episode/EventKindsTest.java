package dev.glomers.bench.nemesis.episode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;

class EventKindsTest {
    @Test
    void logLinesThatDifferInTimesIdsAndPathsHaveOneKind() {
        assertEquals(
                EventKinds.ofLogLine("12:00:01.5 [pool-1] n0 saved snapshot 17 of cafe to /tmp/first/data"),
                EventKinds.ofLogLine("12:07:44.9 [pool-3] n2 saved snapshot 230 of 9a3f to /srv/my-store/other"));
    }

    @Test
    void logLinesWithOtherWordsHaveOtherKinds() {
        assertNotEquals(
                EventKinds.ofLogLine("{\"level\":\"info\",\"msg\":\"8e9e became leader at term 2\"}"),
                EventKinds.ofLogLine("{\"level\":\"info\",\"msg\":\"8e9e became follower at term 2\"}"));
    }
}
