package dev.glomers.bench.process.tracer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.sim.Segment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Commands and events have the syntax that {@code tracer/README.md} specifies. */
final class TracerProtocolTest {
    private static final Segment HELLO = Segment.of("198.18.0.1:40000", "198.18.0.2:80", "hello");

    private static String written(TracerCommand command) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TracerProtocol.write(command, out);
        return out.toString(ISO_8859_1);
    }

    private static TracerEvent parsed(String line) {
        return TracerProtocol.parse(line.getBytes(ISO_8859_1));
    }

    @Test
    void eachCommandIsOneLine() throws IOException {
        byte[] input = {'a', (byte) 0xff};
        assertEquals("5\n", written(new TracerCommand.Advance(5)));
        assertEquals("5 a\u00ff\n", written(new TracerCommand.Input(5, input, false)));
        assertEquals("+5 a\u00ff\n", written(new TracerCommand.Input(5, input, true)));
        assertEquals("<5\n", written(new TracerCommand.RunBefore(5)));
        assertEquals("5@198.18.0.1:40000 198.18.0.2:80 bytes aGVsbG8=\n", written(new TracerCommand.Deliver(5, HELLO)));
        assertEquals("5!clock -7\n", written(new TracerCommand.SetClockOffset(5, -7)));
        assertEquals("5!disk-full\n", written(new TracerCommand.SetDiskFull(5, true)));
        assertEquals("5!disk-full-ends\n", written(new TracerCommand.SetDiskFull(5, false)));
        assertEquals(
                "5!power-failure\n",
                written(new TracerCommand.ChangeDisk(5, DiskProtocol.powerFailure(NodeDisk.Loss.EVERYTHING))));
        assertEquals("cpu\n", written(new TracerCommand.ReportCpu()));
    }

    @Test
    void eachLineOfTheTracerBecomesItsEvent() {
        assertEquals(new TracerEvent.Idle(true, -1, 2, 3, 4), parsed("rest -1 2 3 4"));
        assertEquals(new TracerEvent.Idle(false, 1, 2, 3, 4), parsed("step 1 2 3 4"));
        assertEquals(new TracerEvent.Exited(137), parsed("ended 137"));
        assertEquals(new TracerEvent.PartialOutput(900, "half a"), parsed("unfinished 900 half a"));
        assertEquals(new TracerEvent.Log(""), parsed("log "));
        assertEquals(new TracerEvent.Sent(HELLO), parsed("sent 198.18.0.1:40000 198.18.0.2:80 bytes aGVsbG8="));
        assertEquals(new TracerEvent.Listens(SocketUse.Kind.UNIX, "/a b"), parsed("listens unix /a b"));
        assertEquals(
                new TracerEvent.ReachesOutside(SocketUse.Kind.LOOPBACK, "[::1]:1"), parsed("outside loopback [::1]:1"));
        assertEquals(new TracerEvent.LooksUpName(), parsed("lookup ip 198.18.0.9:53"));
        assertEquals(new TracerEvent.NeedsNetwork(), parsed("network"));
        assertEquals(new TracerEvent.WritesFiles(), parsed("writes"));
        assertEquals(new TracerEvent.CpuTime(9, 8), parsed("cpu 9 8"));
        assertEquals(TracerEvent.Nondeterminism.SLEPT_IN_KERNEL, parsed("doubt sleep"));
        assertEquals(TracerEvent.Nondeterminism.SPUN_FOR_HELD_THREAD, parsed("doubt spin"));
        assertEquals(TracerEvent.Nondeterminism.REAL_STATE, parsed("doubt state"));
        assertEquals(TracerEvent.Nondeterminism.BUSY_LOOP, parsed("doubt loop"));
        assertEquals(TracerEvent.Nondeterminism.REAL_CONNECTION, parsed("doubt connection"));
    }

    @Test
    void theOutputOfANodeKeepsBytesThatAreNotUtf8() {
        TracerEvent.Output line = assertInstanceOf(TracerEvent.Output.class, parsed("output  \u00ff"));
        assertArrayEquals(new byte[] {' ', (byte) 0xff}, line.line());
        assertTrue(line.hasLineBreak());
        assertFalse(assertInstanceOf(TracerEvent.Output.class, parsed("last x")).hasLineBreak());
    }

    @Test
    void aMalformedLineIsRejected() {
        for (String line : List.of("", "hello", "rest 1 2", "cpu 1", "ended x", "doubt it", "listens pipe x")) {
            assertThrows(IllegalStateException.class, () -> parsed(line), line);
        }
    }
}
