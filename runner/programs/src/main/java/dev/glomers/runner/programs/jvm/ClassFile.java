package dev.glomers.runner.programs.jvm;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * What a compiled class says about itself.
 *
 * @param release as in {@link MainClass}
 * @param source the name of its source file, unless the compiler has left it out
 */
public record ClassFile(String name, int release, boolean usesPreview, boolean hasMain, Optional<String> source) {
    private static final String SUFFIX = ".class";
    private static final int MAGIC = 0xCAFEBABE;
    private static final int MAJOR_VERSION_OFFSET = 44;
    private static final int MINOR_VERSION_OF_PREVIEW = 0xFFFF;
    /** From this release on, {@code main} may be an instance method, and may have no parameter. */
    private static final int RELEASE_OF_INSTANCE_MAIN = 25;

    private static final int MAX_CLASS_BYTES = 16 << 20;

    /** All classes of a jar or a directory of classes, by name. */
    public static List<ClassFile> allIn(Path classes) throws IOException {
        return find(classes, file -> file.endsWith(SUFFIX) && !file.startsWith("META-INF/"));
    }

    /** The class with this name, if the jar or the directory has it. */
    public static Optional<ClassFile> named(String name, Path classes) throws IOException {
        String file = name.replace('.', '/') + SUFFIX;
        if (!Files.isDirectory(classes)) {
            return find(classes, file::equals).stream().findFirst();
        }
        return Files.isRegularFile(classes.resolve(file))
                ? read(file, Files.newInputStream(classes.resolve(file)))
                : Optional.empty();
    }

    private static List<ClassFile> find(Path classes, Predicate<String> isWanted) throws IOException {
        List<ClassFile> found = new ArrayList<>();
        if (Files.isDirectory(classes)) {
            for (Path file : Jar.filesBelow(classes)) {
                String name = classes.relativize(file).toString();
                if (isWanted.test(name)) {
                    read(name, Files.newInputStream(file)).ifPresent(found::add);
                }
            }
        } else {
            try (JarFile jar = new JarFile(classes.toFile(), false)) {
                for (JarEntry entry : Collections.list(jar.entries())) {
                    if (isWanted.test(entry.getName())) {
                        read(entry.getName(), jar.getInputStream(entry)).ifPresent(found::add);
                    }
                }
            }
        }
        found.sort(Comparator.comparing(ClassFile::name));
        return found;
    }

    /** Reads a class file as chapter 4 of the JVM's specification describes it, without loading it. Closes the stream. */
    private static Optional<ClassFile> read(String file, InputStream content) throws IOException {
        try (content) {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(content.readNBytes(MAX_CLASS_BYTES)));
            if (in.readInt() != MAGIC) {
                return Optional.empty();
            }
            boolean usesPreview = in.readUnsignedShort() == MINOR_VERSION_OF_PREVIEW;
            int release = in.readUnsignedShort() - MAJOR_VERSION_OFFSET;
            Map<Integer, String> texts = textsOfConstantPool(in);
            boolean isAbstract = Modifier.isAbstract(in.readUnsignedShort());
            in.skipNBytes(4); // the class and its superclass
            in.skipNBytes(2L * in.readUnsignedShort()); // the interfaces
            List<Member> unusedFields = members(in, texts);
            boolean allowsInstanceMain = usesPreview || release >= RELEASE_OF_INSTANCE_MAIN;
            String name = file.substring(0, file.length() - SUFFIX.length()).replace('/', '.');
            List<Member> methods = members(in, texts);
            // By JEP 512, the launcher must be able to create the object of an instance method.
            boolean canCreate = !isAbstract && methods.stream().anyMatch(Member::isDefaultConstructor);
            boolean hasMain = methods.stream()
                    .filter(method -> canCreate || Modifier.isStatic(method.flags()))
                    .anyMatch(method -> method.isMain(allowsInstanceMain));
            return Optional.of(new ClassFile(name, release, usesPreview, hasMain, sourceFile(in, texts)));
        } catch (EOFException e) {
            // No JVM can start a truncated class either.
            return Optional.empty();
        }
    }

    private static Map<Integer, String> textsOfConstantPool(DataInputStream in) throws IOException {
        Map<Integer, String> texts = new TreeMap<>();
        int count = in.readUnsignedShort();
        for (int index = 1; index < count; index++) {
            switch (in.readUnsignedByte()) {
                case 1 -> texts.put(index, in.readUTF());
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2); // one index, as of a class or a string
                case 15 -> in.skipNBytes(3); // a method handle
                case 5, 6 -> {
                    // A long or a double takes two entries.
                    in.skipNBytes(8);
                    index++;
                }
                default -> in.skipNBytes(4);
            }
        }
        return texts;
    }

    /** A field or a method. */
    private record Member(int flags, String name, String descriptor) {
        boolean isDefaultConstructor() {
            return name.equals("<init>") && descriptor.equals("()V") && !Modifier.isPrivate(flags);
        }

        boolean isMain(boolean allowsInstanceMain) {
            boolean takesArguments = descriptor.equals("([Ljava/lang/String;)V");
            boolean canStart = allowsInstanceMain
                    ? !Modifier.isPrivate(flags) && (takesArguments || descriptor.equals("()V"))
                    : Modifier.isPublic(flags) && Modifier.isStatic(flags) && takesArguments;
            return name.equals("main") && canStart;
        }
    }

    private static List<Member> members(DataInputStream in, Map<Integer, String> texts) throws IOException {
        List<Member> members = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int flags = in.readUnsignedShort();
            String name = texts.getOrDefault(in.readUnsignedShort(), "");
            members.add(new Member(flags, name, texts.getOrDefault(in.readUnsignedShort(), "")));
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                in.skipNBytes(2);
                in.skipNBytes(Integer.toUnsignedLong(in.readInt()));
            }
        }
        return members;
    }

    /** Reads the attributes that end a class file. */
    private static Optional<String> sourceFile(DataInputStream in, Map<Integer, String> texts) throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            boolean isSource = "SourceFile".equals(texts.get(in.readUnsignedShort()));
            long length = Integer.toUnsignedLong(in.readInt());
            if (isSource) {
                return Optional.ofNullable(texts.get(in.readUnsignedShort()));
            }
            in.skipNBytes(length);
        }
        return Optional.empty();
    }

    /** Its path in a jar or a directory of classes. */
    public String entry() {
        return name.replace('.', '/') + SUFFIX;
    }

    public String packageName() {
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    public MainClass asMain() {
        return new MainClass(name, release, usesPreview);
    }
}
