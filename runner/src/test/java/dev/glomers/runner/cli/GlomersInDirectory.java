package dev.glomers.runner.cli;

import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.function.Uncheck;

/**
 * Runs command lines of {@code glomers} in a working directory of the test's choice. They share one JVM, which is much
 * cheaper than a process for each. Their stdin is empty.
 */
public final class GlomersInDirectory implements AutoCloseable {
    private static final List<String> FOR_SHORT_COMMANDS = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private final Process jvm;
    private final SocketChannel channel;
    private final ObjectOutputStream requests;
    private final ObjectInputStream responses;

    GlomersInDirectory(Path directory) throws IOException {
        this(directory, directory, FOR_SHORT_COMMANDS);
    }

    /** @param scratch the directory for the JVM's socket and its own output */
    public GlomersInDirectory(Path directory, Path scratch, List<String> jvmOptions) throws IOException {
        Path socket = scratch.resolve(".socket");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        command.addAll(List.of(
                "-cp", System.getProperty("java.class.path"), GlomersInDirectory.class.getName(), socket.toString()));
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .redirectOutput(scratch.resolve(".output").toFile());
            builder.environment().remove("GLOMERS_RESULTS");
            jvm = builder.start();
            // Without this, a JVM that cannot start would let the test wait forever.
            var unused = jvm.onExit().thenRun(() -> Uncheck.run(server::close));
            channel = server.accept();
        }
        requests = new ObjectOutputStream(Channels.newOutputStream(channel));
        responses = new ObjectInputStream(Channels.newInputStream(channel));
    }

    public Printed run(List<String> line) throws IOException, ClassNotFoundException {
        requests.writeObject(line.toArray(String[]::new));
        return new Printed(responses.readInt(), (String) responses.readObject(), (String) responses.readObject());
    }

    @Override
    public void close() throws IOException {
        jvm.destroy();
        jvm.onExit().join();
        channel.close();
    }

    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        try (SocketChannel test = SocketChannel.open(UnixDomainSocketAddress.of(arguments[0]))) {
            ObjectOutputStream out = new ObjectOutputStream(Channels.newOutputStream(test));
            ObjectInputStream in = new ObjectInputStream(Channels.newInputStream(test));
            while (true) {
                Printed printed = Printed.by((String[]) in.readObject());
                out.writeInt(printed.exitCode());
                out.writeObject(printed.out());
                out.writeObject(printed.err());
            }
        }
    }
}
