package dev.glomers.bench.process.races;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.bench.process.races.agent.AgentMemory;
import dev.glomers.bench.process.races.agent.Instrumenter;
import dev.glomers.bench.process.races.agent.JavaAgent;
import dev.glomers.bench.process.races.agent.SchedulingPoints;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;

/** Packs the Java agent from the classes of this JVM, so that it is there wherever the bench is, without a build step. */
final class AgentJar {
    private static final String MANIFEST = """
            Manifest-Version: 1.0
            Premain-Class: %s
            Boot-Class-Path: %s
            Can-Retransform-Classes: true
            """.formatted(JavaAgent.class.getName(), JavaAgent.JAR);

    private static final List<Class<?>> VISIBLE = List.of(JavaAgent.class, SchedulingPoints.class, AgentMemory.class);

    /** Nodes read the jar, so it must be the same in each run. */
    private static final LocalDateTime MODIFIED = LocalDateTime.of(2020, 1, 1, 0, 0);

    private static final int OFFSET_OF_VERSION = 6;
    private static final int CONSTANT_CLASS = 7;

    private static byte @Nullable [] packed;

    private AgentJar() {}

    /** Writes the jar into this directory, unless it is there already. */
    static void writeTo(Path directory) throws IOException {
        Path jar = directory.resolve(JavaAgent.JAR);
        if (!Files.exists(jar)) {
            Files.write(jar, bytes());
            jar.toFile().setReadable(true, false);
        }
    }

    private static synchronized byte[] bytes() throws IOException {
        if (packed == null) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
                jar.setLevel(Deflater.NO_COMPRESSION);
                add(jar, JarFile.MANIFEST_NAME, MANIFEST.getBytes(UTF_8));
                for (Class<?> type : VISIBLE) {
                    add(jar, nameOf(type) + ".class", read(nameOf(type)));
                }
                for (Map.Entry<String, byte[]> type : hiddenClasses().entrySet()) {
                    add(jar, JavaAgent.HIDDEN + type.getKey() + ".class", type.getValue());
                }
            }
            packed = bytes.toByteArray();
        }
        return packed;
    }

    /** The instrumenter, and all that it needs of the agent and of ASM. */
    private static SortedMap<String, byte[]> hiddenClasses() throws IOException {
        SortedMap<String, byte[]> found = new TreeMap<>();
        Deque<String> pending = new ArrayDeque<>(List.of(nameOf(Instrumenter.class)));
        while (!pending.isEmpty()) {
            String name = pending.pop();
            if (isHidden(name) && !found.containsKey(name)) {
                byte[] classFile = read(name);
                found.put(name, classFile);
                addReferences(new ClassReader(classFile), pending);
            }
        }
        return found;
    }

    private static boolean isHidden(String name) {
        String dotted = name.replace('/', '.');
        return (dotted.startsWith(Instrumenter.class.getPackageName())
                        || dotted.startsWith(ClassReader.class.getPackageName()))
                && VISIBLE.stream().noneMatch(type -> type.getName().equals(dotted));
    }

    private static void addReferences(ClassReader reader, Deque<String> names) {
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int offset = reader.getItem(i);
            if (offset > 0 && reader.readByte(offset - 1) == CONSTANT_CLASS) {
                names.add(reader.readUTF8(offset, buffer));
            }
        }
    }

    private static String nameOf(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    /** Returns a class file that Java 9 accepts. */
    private static byte[] read(String name) throws IOException {
        try (InputStream resource = AgentJar.class.getResourceAsStream("/" + name + ".class")) {
            if (resource == null) {
                throw new IOException("The class path has no " + name + ", which preemptions need.");
            }
            ByteBuffer classFile = ByteBuffer.wrap(resource.readAllBytes());
            short version = (short) Math.min(classFile.getShort(OFFSET_OF_VERSION), Opcodes.V9);
            return classFile.putShort(OFFSET_OF_VERSION, version).array();
        }
    }

    private static void add(ZipOutputStream jar, String name, byte[] content) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(MODIFIED);
        jar.putNextEntry(entry);
        jar.write(content);
    }
}
