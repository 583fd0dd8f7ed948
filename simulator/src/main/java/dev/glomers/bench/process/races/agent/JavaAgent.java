package dev.glomers.bench.process.races.agent;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.instrument.Instrumentation;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;

/**
 * Starts the agent. Its jar is on the boot class path, so that all classes can call {@link SchedulingPoints}. ASM and the
 * classes that use it have a class loader of their own, so that they cannot collide with the program's ASM.
 */
public final class JavaAgent {
    /** The name of the jar, which is in the same directory as the file of the {@link AgentMemory}. */
    public static final String JAR = "glomers-agent.jar";

    /** The jar's directory for the classes that the program must not see. */
    public static final String HIDDEN = "hidden/";

    private JavaAgent() {}

    /** @param file the path of the {@link AgentMemory} */
    public static void premain(String file, Instrumentation instrumentation) {
        try (RandomAccessFile memory = new RandomAccessFile(file, "rw")) {
            SchedulingPoints.start(memory.getChannel()
                    .map(FileChannel.MapMode.READ_WRITE, 0, AgentMemory.SIZE)
                    .order(ByteOrder.nativeOrder()));
            // This loads all that a point needs, before the class loaders themselves have points.
            SchedulingPoints.pass("");
            URI jar = new File(new File(file).getParentFile(), JAR).toURI();
            URL[] hidden = {URI.create("jar:" + jar + "!/" + HIDDEN).toURL()};
            new URLClassLoader(hidden, null)
                    .loadClass("dev.glomers.bench.process.races.agent.Instrumenter")
                    .getMethod("install", Instrumentation.class)
                    .invoke(null, instrumentation);
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
            // An exception would end the JVM. Without sites from the agent, the tracer looks for some in machine code.
            System.err.println("Glomers cannot preempt the threads of this JVM at Java's lines: " + e);
        }
    }
}
