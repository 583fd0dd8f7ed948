package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.inspection.Registers;
import dev.glomers.bench.process.inspection.StoppedProcess;
import dev.glomers.bench.process.inspection.StoppedThread;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The lines of {@link TracerProtocol} by which the bench looks into a node. {@code tracer/DEBUGGING.md} specifies them. */
final class DebugProtocol {
    /** This line completes the response to {@link TracerCommand.Inspect}. */
    static final String END_OF_THREADS = "inspected";

    /** The lines before it begin with this. */
    static final String THREAD = "thread ";

    private DebugProtocol() {}

    static String format(StopPoints points) {
        StringBuilder line = new StringBuilder("stop-at " + points.pid() + " " + points.steppedTid());
        points.breakpoints()
                .forEach(address ->
                        line.append(" b:").append(Long.toHexString(address)).append(":0"));
        for (StopPoints.Watchpoint watched : points.watchpoints()) {
            line.append(watched.seesReads() ? " a:" : " w:").append(Long.toHexString(watched.address()));
            line.append(':').append(watched.length());
        }
        return line.toString();
    }

    static String format(TracerCommand.Guest guest) {
        return guest.atNanos() + "&" + guest.action().name().toLowerCase(Locale.ROOT) + " "
                + Base64.getEncoder().encodeToString(guest.bytes());
    }

    static DebugReport parse(String word, String text) {
        String[] fields = text.split(" ", -1);
        return switch (word) {
            case "stopped" ->
                new DebugReport.Stopped(
                        Integer.parseInt(fields[0]),
                        DebugReport.Reason.valueOf(fields[1].toUpperCase(Locale.ROOT)),
                        Long.parseUnsignedLong(fields[2], 16));
            case "released" ->
                new DebugReport.Released(
                        text.equals("-1") ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text)));
            case "unwatched" -> new DebugReport.Unwatched();
            case "guest-output" ->
                new DebugReport.GuestOutput(Base64.getDecoder().decode(text));
            case "guest-reads" -> new DebugReport.GuestReads();
            case "guest-ended" -> new DebugReport.GuestExited(Integer.parseInt(text));
            default -> throw new IllegalArgumentException("unknown event");
        };
    }

    /** Groups the lines of a response to {@link TracerCommand.Inspect}, in the order of the virtual ids. */
    static List<StoppedProcess> parseThreads(List<String> lines) {
        Map<Integer, List<String[]>> byProcess = new TreeMap<>();
        for (String line : lines) {
            String[] fields = line.substring(THREAD.length()).split(" ", -1);
            byProcess
                    .computeIfAbsent(Integer.parseInt(fields[2]), id -> new ArrayList<>())
                    .add(fields);
        }
        List<StoppedProcess> processes = new ArrayList<>();
        byProcess.forEach((virtualId, threads) -> processes.add(new StoppedProcess(
                Integer.parseInt(threads.get(0)[0]),
                virtualId,
                threads.stream()
                        .map(DebugProtocol::parseThread)
                        .sorted(Comparator.comparingInt(StoppedThread::virtualId))
                        .toList())));
        return processes;
    }

    private static StoppedThread parseThread(String[] fields) {
        int tid = Integer.parseInt(fields[1]);
        long deadlineNanos = Long.parseLong(fields[6]);
        Base64.Decoder base64 = Base64.getDecoder();
        return new StoppedThread(
                tid,
                Integer.parseInt(fields[3]),
                StoppedProcess.nameOfThread(Integer.parseInt(fields[0]), tid),
                StoppedThread.State.valueOf(fields[4].toUpperCase(Locale.ROOT)),
                fields[5].equals("-") ? "" : fields[5],
                deadlineNanos < 0 ? OptionalLong.empty() : OptionalLong.of(deadlineNanos),
                new Registers(
                        base64.decode(fields[8]), base64.decode(fields[9]), Long.parseUnsignedLong(fields[7], 16)));
    }
}
