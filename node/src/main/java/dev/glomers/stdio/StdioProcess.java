package dev.glomers.stdio;

import dev.glomers.node.MemoryStorage;
import dev.glomers.node.Protocol;
import dev.glomers.node.Storage;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOError;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Connects a {@link StdioRuntime} to this process: its standard streams, its environment and its exit code. */
final class StdioProcess {
    private static final int IO_FAILED = 1;

    private StdioProcess() {}

    /** Runs a user's protocol. There is no warm-up, because the protocol may have effects outside its node. */
    static void run(Supplier<Protocol> protocols) {
        run(protocols, false);
    }

    /** Runs one of the built-in programs, after a {@link WarmUp}, unless it is told that computing takes no time. */
    static void runAfterWarmUp(Supplier<Protocol> protocols) {
        run(protocols, !Boolean.getBoolean("glomers.traced"));
    }

    private static void run(Supplier<Protocol> protocols, boolean warmsUp) {
        // After a single line that is not a message, Maelstrom ignores the rest of stdout. So only the runtime may
        // write there.
        System.setOut(System.err);
        try (FileOutputStream stdout = new FileOutputStream(FileDescriptor.out);
                FileInputStream stdin = new FileInputStream(FileDescriptor.in)) {
            if (warmsUp) {
                WarmUp.often(protocols);
            }
            new StdioRuntime(stdin, stdout, System.err, freshRandom(), StdioProcess::storage, protocols).run();
        } catch (IOException e) {
            System.err.println("node: can't read stdin or write stdout: " + e.getMessage());
            System.exit(IO_FAILED);
        } catch (IOError e) {
            System.err.println("node: the storage failed: " + e.getCause());
            System.exit(IO_FAILED);
        }
    }

    /** On the real Maelstrom, all nodes of a test have the same environment, so each uses a subdirectory. */
    private static Storage storage(String id) {
        String directory = System.getenv("GLOMERS_STORAGE");
        return directory == null || directory.isEmpty() ? new MemoryStorage() : Journal.in(Path.of(directory, id));
    }

    /** Random numbers that differ on every node and after every restart. */
    static RandomGenerator freshRandom() {
        return new SplittableRandom(freshSeed());
    }

    /** Reads the system's random source directly. Java's SecureRandom would take a fifth of the start time. */
    private static long freshSeed() {
        try (FileInputStream source = new FileInputStream("/dev/urandom")) {
            return ByteBuffer.wrap(source.readNBytes(Long.BYTES)).getLong();
        } catch (IOException | BufferUnderflowException e) {
            return new SecureRandom().nextLong();
        }
    }
}
