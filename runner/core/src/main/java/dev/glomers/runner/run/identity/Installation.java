package dev.glomers.runner.run.identity;

import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.engine.JarHash;
import dev.glomers.runner.programs.files.ContentDigest;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Describes this Glomers and its surroundings, on which every result depends. */
final class Installation {
    private static final List<String> PROPERTIES =
            List.of("java.vm.name", "java.runtime.version", "os.name", "os.version", "os.arch", "user.name");

    /** Stands for what cannot be compared with that of another process, such as a directory of classes. */
    private static final String THIS_PROCESS = UUID.randomUUID().toString();

    private Installation() {}

    /** @param jars those that are not on the class path */
    static String describe(List<Path> jars) {
        List<String> facts = new ArrayList<>();
        PROPERTIES.forEach(name -> facts.add(System.getProperty(name)));
        List<Path> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
        if (classPath.size() == 1 && Files.isRegularFile(classPath.get(0))) {
            Stream.concat(classPath.stream(), jars.stream().filter(Files::exists))
                    .forEach(jar ->
                            facts.add(IfReadable.get(() -> JarHash.of(jar)).orElse(THIS_PROCESS)));
        } else {
            facts.add(THIS_PROCESS);
        }
        new TreeMap<>(System.getenv()).forEach((name, value) -> {
            if (name.matches("(GLOMERS|MAELSTROM)_.*") && !name.equals("GLOMERS_RESULTS")) {
                facts.add(name + "=" + value);
            }
        });
        return String.join("\0", facts);
    }

    /** What only tests of processes depend on: the tracer, which a clone builds only for them. */
    static String describeForProcesses() {
        return IfReadable.get(() -> ContentDigest.of(TracerProgram.ours().file()))
                .orElse("none");
    }
}
