package dev.glomers.bench.process.races.agent;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;

/** Chooses the classes that get scheduling points: the program's, its libraries', and a few of the JDK. */
public final class Instrumenter implements ClassFileTransformer {
    /** Programs share these classes between threads by mistake. The JDK's thread-safe classes are trusted. */
    private static final String[] UNSAFE_IN_JDK = {
        "java/util/ArrayDeque",
        "java/util/ArrayList",
        "java/util/HashMap",
        "java/util/LinkedHashMap",
        "java/util/LinkedList",
        "java/util/PriorityQueue",
        "java/util/TreeMap",
        "java/text/SimpleDateFormat"
    };

    private static final String[] PACKAGES_OF_JDK = {"java/", "jdk/", "sun/", "com/sun/proxy/"};

    private final ClassLoader platform = ClassLoader.getSystemClassLoader().getParent();

    private Instrumenter() {}

    public static void install(Instrumentation instrumentation) throws UnmodifiableClassException {
        List<Class<?>> loaded = new ArrayList<>();
        for (Class<?> type : instrumentation.getAllLoadedClasses()) {
            if (isUnsafeInJdk(type.getName().replace('.', '/')) && instrumentation.isModifiableClass(type)) {
                loaded.add(type);
            }
        }
        instrumentation.addTransformer(new Instrumenter(), true);
        instrumentation.retransformClasses(loaded.toArray(new Class<?>[0]));
    }

    private static boolean isUnsafeInJdk(String name) {
        return startsWithAny(name, UNSAFE_IN_JDK);
    }

    private static boolean startsWithAny(String name, String[] prefixes) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** The JVM keeps a class as it is if this throws, as ASM does for a newer class file or a method that gets too long. */
    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] classFile) {
        if (name == null || !(loader == null ? isUnsafeInJdk(name) : isOfProgram(loader, name))) {
            return null;
        }
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(new ClassPoints(writer, loader == null), 0);
        return writer.toByteArray();
    }

    @SuppressWarnings("ReferenceEquality") // A class loader's equals may be instrumented.
    private boolean isOfProgram(ClassLoader loader, String name) {
        if (loader == platform
                || loader == Instrumenter.class.getClassLoader()
                || startsWithAny(name, PACKAGES_OF_JDK)) {
            return false;
        }
        try {
            // Some loaders, such as those of OSGi, hide the boot class path.
            return Class.forName(SchedulingPoints.class.getName(), false, loader) == SchedulingPoints.class;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
