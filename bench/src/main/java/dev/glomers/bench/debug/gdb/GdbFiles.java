package dev.glomers.bench.debug.gdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.inspection.StoppedProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/** Lets gdb read the files that a process sees, such as the executables of an image, by the packets {@code vFile}. */
final class GdbFiles implements AutoCloseable {
    private static final String NO_SUCH_FILE = "F-1,2";
    private static final String BAD_DESCRIPTOR = "F-1,9";
    private static final String READ_ONLY = "F-1,1e";

    private final StoppedProcess process;
    private final Map<Integer, FileChannel> open = new TreeMap<>();
    private int lastDescriptor;

    GdbFiles(StoppedProcess process) {
        this.process = process;
    }

    /** @param request what follows {@code vFile:} */
    String respond(String request) throws IOException {
        String[] parts = request.split("[:,]", -1);
        return switch (parts[0]) {
            case "setfs" -> "F0";
            case "open" ->
                parts[2].equals("0") ? open(new String(HexFormat.of().parseHex(parts[1]), UTF_8)) : READ_ONLY;
            case "pread", "fstat", "close" -> use(parts);
            default -> "";
        };
    }

    private String open(String path) {
        Path file = process.hostPath(path);
        try {
            // The ids in the node's /proc are not those that gdb knows.
            if (path.startsWith("/proc/") || !Files.isRegularFile(file)) {
                return NO_SUCH_FILE;
            }
            open.put(++lastDescriptor, FileChannel.open(file));
            return "F" + Integer.toHexString(lastDescriptor);
        } catch (IOException e) {
            return NO_SUCH_FILE;
        }
    }

    private String use(String[] parts) throws IOException {
        int descriptor = Integer.parseInt(parts[1], 16);
        FileChannel file = open.get(descriptor);
        if (file == null) {
            return BAD_DESCRIPTOR;
        }
        if (parts[0].equals("close")) {
            open.remove(descriptor);
            file.close();
            return "F0";
        }
        ByteBuffer bytes;
        if (parts[0].equals("fstat")) {
            int readableFile = 0100444;
            // This is the struct stat of gdb's File-I/O extension, with the mode and the size.
            bytes = ByteBuffer.allocate(64)
                    .putInt(8, readableFile)
                    .putLong(28, file.size())
                    .position(64);
        } else {
            // Each byte may need an escape.
            bytes = ByteBuffer.allocate(
                    Math.min(Integer.parseInt(parts[2], 16), GdbConnection.MAX_PACKET_BYTES / 2 - 32));
            file.read(bytes, Long.parseLong(parts[3], 16));
        }
        return "F" + Integer.toHexString(bytes.position()) + ";"
                + new String(bytes.array(), 0, bytes.position(), ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        for (FileChannel file : open.values()) {
            file.close();
        }
    }
}
