package dev.glomers.runner.programs.jvm;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.programs.files.ContentDigest;
import dev.glomers.runner.programs.files.SharedFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A script that makes a main class an ordinary executable. Its class path is a set of jars beside it, so its directory
 * is all that a container needs. The jars' names contain their digests, so the script changes whenever the code does.
 */
public record StartScript(Path file) {
    private static final String LIBRARIES = "lib";
    private static final int DIGEST_LENGTH = 12;
    private static final int HEAD_BYTES = 200;
    private static final String HEAD = "#!/bin/sh\n# Glomers wrote this script. The main class was compiled for Java ";
    private static final Pattern RELEASE = Pattern.compile(Pattern.quote(HEAD) + "([0-9]{1,5})");

    /**
     * @param classPath jars, and directories of classes. The program's own come first
     * @param leftOut the files of these directories that must not run
     * @param toolchain the {@code java} to prefer. A machine that lacks it takes its own
     */
    public void write(
            MainClass main, List<String> options, List<Path> classPath, Set<Path> leftOut, Optional<Path> toolchain)
            throws IOException {
        List<String> jars = new ArrayList<>();
        for (Path entry : classPath) {
            jars.add("$here/" + copy(entry, leftOut));
        }
        List<String> words = new ArrayList<>(main.javaOptions());
        if (!classPath.isEmpty() && Jar.isAt(classPath.get(0))) {
            words.addAll(new Jar(classPath.get(0)).javaOptions());
        }
        words.addAll(options);
        words.add(main.name());
        String arguments = " -cp \"%s\" %s \"$@\"\n".formatted(String.join(":", jars), ShellWords.join(words));
        String preferred = toolchain
                .map(ShellWords::quoted)
                .map(java -> "[ ! -x " + java + " ] || exec " + java + arguments)
                .orElse("");
        String text = HEAD + main.release() + ".\nhere=${0%/*}\n" + preferred
                + (main.usesPreview() ? withExactRelease(main.release(), arguments) : "")
                + "exec \"${JAVA_HOME:+$JAVA_HOME/bin/}java\"" + arguments;
        SharedFiles.write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** The previews of a release exist only in that release, whereas our image gives nodes its newest Java. */
    private static String withExactRelease(int release, String arguments) {
        return "[ -n \"${JAVA_HOME:-}\" ] || for java in /usr/lib/jvm/java-" + release + "-*/bin/java; do\n"
                + "  [ ! -x \"$java\" ] || exec \"$java\"" + arguments + "done\n";
    }

    /** Returns the relative path of the entry's copy. A jar that was only built again keeps its name and its copy. */
    private String copy(Path entry, Set<Path> leftOut) throws IOException {
        if (Files.isDirectory(entry)) {
            byte[] packed = Jar.pack(entry, leftOut);
            String name = nameOf(entry, DigestUtils.sha256Hex(packed));
            SharedFiles.write(file.resolveSibling(name), packed);
            return name;
        }
        String digest = ContentDigest.of(entry);
        String name = nameOf(entry, DigestUtils.sha256Hex(digest));
        Path copy = file.resolveSibling(name);
        if (!Files.exists(copy) || !ContentDigest.of(copy).equals(digest)) {
            SharedFiles.write(copy, Files.readAllBytes(entry));
        }
        return name;
    }

    private static String nameOf(Path entry, String digest) {
        String stem = String.valueOf(entry.getFileName()).replaceAll("\\.jar$|[^\\w.-]", "");
        return LIBRARIES + "/" + stem + "-" + digest.substring(0, DIGEST_LENGTH) + ".jar";
    }

    /** The {@link MainClass#release} of its class; empty if the file is not such a script. */
    public Optional<Integer> release() {
        try (InputStream in = Files.newInputStream(file)) {
            Matcher head = RELEASE.matcher(new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8));
            return head.lookingAt() ? Optional.of(Integer.valueOf(head.group(1))) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Removes the jars of earlier builds, which no script in the directory names any more. */
    public static void removeUnusedJars(Path directory) throws IOException {
        StringBuilder scripts = new StringBuilder();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                if (new StartScript(file).release().isPresent()) {
                    scripts.append(Files.readString(file));
                }
            }
        }
        for (Path jar : Jar.allIn(directory.resolve(LIBRARIES))) {
            if (scripts.indexOf("/" + jar.getFileName()) < 0) {
                Files.deleteIfExists(jar);
            }
        }
    }
}
