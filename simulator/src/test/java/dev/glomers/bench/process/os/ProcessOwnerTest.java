package dev.glomers.bench.process.os;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Whose containers and processes may be swept. */
final class ProcessOwnerTest {
    private static final String SELF = ProcessOwner.self();
    private static final String PID = SELF.substring(0, SELF.indexOf('+'));
    private static final long START = Long.parseLong(SELF.substring(SELF.indexOf('+') + 1, SELF.indexOf('@')));
    private static final String HOST = SELF.substring(SELF.indexOf('@'));

    @Test
    void aRunnerThatRunsIsNotGone() {
        assertFalse(ProcessOwner.isGone(SELF));
    }

    @Test
    void aRunnerThatHasEndedIsGone() throws Exception {
        Process ended = new ProcessBuilder("true").start();
        ended.waitFor();

        assertTrue(ProcessOwner.isGone(ended.pid() + "+" + START + HOST));
    }

    @Test
    void aProcessThatGotTheSameIdLaterIsNotTheRunner() {
        assertTrue(ProcessOwner.isGone(PID + "+" + (START - 1) + HOST));
    }

    /** With the clock's time in it, it would be another after the clock was set. */
    @Test
    void anOwnerIsNamedWithoutTheClock() throws IOException {
        needs(Need.LINUX);
        String stat = Files.readString(Path.of("/proc/self/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        assertEquals(Long.parseLong(fields[19]), START);
    }

    @Test
    void aRunnerOnAnotherMachineMayStillRun() {
        assertFalse(ProcessOwner.isGone("1+1@elsewhere"));
    }

    @Test
    void anUnknownLabelIsIgnored() {
        assertFalse(ProcessOwner.isGone(""));
        assertFalse(ProcessOwner.isGone("someone"));
        assertFalse(ProcessOwner.isGone("99999999999999999999+1" + HOST));
    }
}
