package dev.glomers.bench.debug.gdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.inspection.ProcessMemory;
import dev.glomers.bench.process.inspection.StoppedThread;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Responds to the packets of one debugger. It refuses all writes, because they would make this another run. */
final class GdbServer {
    private static final String OK = "OK";
    private static final String ERROR = "E01";
    private static final String UNSUPPORTED = "";
    private static final HexFormat HEX = HexFormat.of();
    private static final Pattern STEP = Pattern.compile(";(?:s|S\\p{XDigit}{2})(?::(\\p{XDigit}+))?");
    private static final String FEATURES = "PacketSize=" + Integer.toHexString(GdbConnection.MAX_PACKET_BYTES)
            + ";QStartNoAckMode+;swbreak+;vContSupported+;qXfer:features:read+;qXfer:auxv:read+;qXfer:exec-file:read+";

    private final GdbConnection connection;
    private final DebuggedProcess process;
    private final Debuggers.Monitor monitor;
    private final GdbRegisters registers;
    private int selectedThread;
    private String lastStop;

    GdbServer(GdbConnection connection, DebuggedProcess process, Debuggers.Monitor monitor) {
        this.connection = connection;
        this.process = process;
        this.monitor = monitor;
        this.registers = new GdbRegisters(process.state().architecture());
        this.lastStop = stop(0, "", process.state().threads().get(0).virtualId());
    }

    /** Returns when the debugger has detached or gone. */
    void serve() throws IOException, InterruptedException {
        try (GdbFiles files = new GdbFiles(process.state());
                ProcessMemory memory = process.state().openMemory()) {
            for (Optional<String> next = connection.receive(); next.isPresent(); next = connection.receive()) {
                String packet = next.get();
                // A request to kill the process only ends the debugging, so that the replay stays as it is.
                if (packet.startsWith("D") || packet.equals("k") || packet.startsWith("vKill")) {
                    connection.send(packet.equals("k") ? "X09" : OK);
                    return;
                }
                try {
                    connection.send(packet.isEmpty() ? UNSUPPORTED : respond(packet, files, memory));
                } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                    connection.send(ERROR);
                }
            }
        }
    }

    private String respond(String packet, GdbFiles files, ProcessMemory memory)
            throws IOException, InterruptedException {
        String rest = packet.substring(1);
        return switch (packet.charAt(0)) {
            case '?' -> lastStop;
            case 'g' ->
                process.thread(selectedThread)
                        .map(thread -> registers.format(thread.registers()))
                        .orElse(ERROR);
            case 'm' -> read(memory, rest.split(",", -1));
            case 'G', 'M', 'P', 'X' -> ERROR;
            case 'H' -> select(rest);
            case 'T' -> process.thread(Integer.parseInt(rest, 16)).isPresent() ? OK : ERROR;
            case 'Z', 'z' -> setStopPoint(memory, rest.split("[,;]", -1), packet.charAt(0) == 'Z');
            case 'c', 's' -> resume(";" + packet.charAt(0));
            default -> respondByName(packet, files);
        };
    }

    private String respondByName(String packet, GdbFiles files) throws IOException, InterruptedException {
        String name = packet.split("[:;,]", 2)[0];
        String rest = packet.substring(Math.min(packet.length(), name.length() + 1));
        return switch (name) {
            case "qSupported" -> FEATURES;
            case "QStartNoAckMode" -> {
                connection.stopAcknowledging();
                yield OK;
            }
            case "qAttached" -> "1";
            case "qC" -> "QC" + Integer.toHexString(selectedThread);
            case "qfThreadInfo" ->
                process.state().threads().stream()
                        .map(thread -> Integer.toHexString(thread.virtualId()))
                        .collect(Collectors.joining(",", "m", ""));
            case "qsThreadInfo" -> "l";
            case "qThreadExtraInfo" ->
                process.thread(Integer.parseInt(rest, 16))
                        .map(thread -> HEX.formatHex(
                                (thread.name() + ", " + thread.state().name().toLowerCase(Locale.ROOT))
                                        .getBytes(UTF_8)))
                        .orElse(ERROR);
            case "qXfer" -> transfer(rest.split("[:,]", -1));
            case "qRcmd" -> {
                connection.print(monitor.execute(new String(HEX.parseHex(rest), UTF_8)));
                yield OK;
            }
            case "vCont?" -> "vCont;c;C;s;S";
            case "vCont" -> resume(";" + rest);
            case "vFile" -> files.respond(rest);
            default -> UNSUPPORTED;
        };
    }

    private static String read(ProcessMemory memory, String[] range) {
        int length = Math.min(Integer.parseInt(range[1], 16), GdbConnection.MAX_PACKET_BYTES / 2);
        byte[] bytes = memory.read(Long.parseUnsignedLong(range[0], 16), length);
        return bytes.length == 0 ? ERROR : HEX.formatHex(bytes);
    }

    /** The ids 0 and -1 stand for any thread. */
    private String select(String request) {
        int thread = Integer.parseInt(request.substring(1), 16);
        if (thread > 0 && process.thread(thread).isEmpty()) {
            return ERROR;
        } else if (thread > 0 && request.charAt(0) == 'g') {
            selectedThread = thread;
        }
        return OK;
    }

    /** @param fields the kind, the address and the length */
    private String setStopPoint(ProcessMemory memory, String[] fields, boolean isOn) {
        long address = Long.parseUnsignedLong(fields[1], 16);
        return switch (fields[0]) {
            case "0", "1" ->
                (!isOn || memory.read(address, 1).length == 1) && process.setBreakpoint(address, isOn) ? OK : ERROR;
            case "2", "4" ->
                process.setWatchpoint(address, Long.parseLong(fields[2], 16), fields[0].equals("4"), isOn) ? OK : ERROR;
            default -> UNSUPPORTED;
        };
    }

    /** @param fields the object, {@code read}, the annex, the offset and the length */
    private String transfer(String[] fields) throws IOException {
        Optional<byte[]> object = switch (fields[0]) {
            case "features" -> registers.description(fields[2]).map(xml -> xml.getBytes(UTF_8));
            case "auxv" -> Optional.of(process.state().auxiliaryVector());
            case "exec-file" -> Optional.of(process.state().executable().getBytes(UTF_8));
            default -> Optional.empty();
        };
        if (object.isEmpty()) {
            return UNSUPPORTED;
        }
        byte[] bytes = object.get();
        int start = Math.min(bytes.length, Integer.parseInt(fields[3], 16));
        int length = Math.min(bytes.length - start, Integer.parseInt(fields[4], 16));
        return (start + length < bytes.length ? "m" : "l") + new String(bytes, start, length, ISO_8859_1);
    }

    /** The scheduler decides which threads run and which signals they get, so only a request to step counts. */
    private String resume(String actions) throws IOException, InterruptedException {
        Matcher step = STEP.matcher(actions);
        Optional<StoppedThread> stepped = step.find()
                ? process.thread(step.group(1) == null ? selectedThread : Integer.parseInt(step.group(1), 16))
                : Optional.empty();
        lastStop = report(process.resume(stepped, connection::wantsStop));
        if (process.areWatchpointsRefused()) {
            connection.print("This machine has no hardware watchpoints. In gdb, use: set can-use-hw-watchpoints 0\n");
        }
        return lastStop;
    }

    private String report(DebuggedProcess.Event event) throws IOException {
        int sigint = 2;
        int sigtrap = 5;
        if (event instanceof DebuggedProcess.Trap trap) {
            long detail = trap.report().detail();
            return switch (trap.report().reason()) {
                case BREAKPOINT -> stop(sigtrap, "swbreak:;", trap.thread());
                case WATCHPOINT -> stop(sigtrap, "watch:" + Long.toHexString(detail) + ";", trap.thread());
                case STEP -> stop(sigtrap, "", trap.thread());
                case SIGNAL -> stop((int) detail, "", trap.thread());
            };
        } else if (event instanceof DebuggedProcess.Gone gone) {
            connection.print(gone.why() + "\n");
            int signal = gone.waitStatus() & 0x7f;
            return signal == 0 ? "W" + HEX.toHexDigits((byte) (gone.waitStatus() >> 8)) : "X" + formatSignal(signal);
        } else if (event instanceof DebuggedProcess.EndOfTest) {
            connection.print("This is the end of the test.\n");
        }
        StoppedThread thread =
                process.thread(selectedThread).orElse(process.state().threads().get(0));
        return stop(event instanceof DebuggedProcess.Interrupted ? sigint : 0, "", thread.virtualId());
    }

    private String stop(int signal, String reason, int thread) {
        selectedThread = thread;
        return "T" + formatSignal(signal) + reason + "thread:" + Integer.toHexString(thread) + ";";
    }

    /** gdb has other numbers than Linux for SIGBUS, SIGUSR1 and SIGUSR2. */
    private static String formatSignal(int linux) {
        int gdb = switch (linux) {
            case 7 -> 10;
            case 10 -> 30;
            case 12 -> 31;
            default -> linux;
        };
        return HEX.toHexDigits((byte) gdb);
    }
}
