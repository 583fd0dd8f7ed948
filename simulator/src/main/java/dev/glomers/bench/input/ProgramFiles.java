package dev.glomers.bench.input;

import dev.glomers.bench.input.secret.Checksum;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.process.program.ProgramSources;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.RunScope;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * The files on which a launch probably depends, under names that are the same in each copy of a project.
 *
 * @param roots the words that name the files and directories at which the search begins
 */
record ProgramFiles(Launch.AsProcess process, TestPlan plan, List<String> roots) {
    /** A plan has the checksums of this many files for each role. Those nearest to the command come first. */
    private static final int MAX_FILES = 200;

    /** A hunt stores a plan for each test, so each command is searched once, and each version of a file is read once. */
    private static final RunScope.Key<Map<String, Map<String, Path>>> BY_COMMAND = RunScope.map();

    private static final RunScope.Key<Map<String, String>> BY_VERSION = RunScope.map();

    /** The program and the files that it loads, or for an image, what it mounts. */
    static ProgramFiles loadedBy(Launch.AsProcess process, TestPlan plan) {
        Stream<String> roots = process.container().isPresent()
                ? process.container().get().volumes().stream()
                        .flatMap(volume -> volume instanceof Volume.OfUser own
                                ? Stream.of(own.source().toString())
                                : Stream.empty())
                : Stream.concat(Stream.of(process.executable().toString()), process.arguments().stream());
        return new ProgramFiles(process, plan, roots.toList());
    }

    /** The Dockerfile and the sources from which the experiment builds the image of a service. */
    static ProgramFiles builtInto(String service, Launch.AsProcess process, TestPlan plan) {
        List<String> roots = plan.origin()
                .map(origin -> origin.settings().buildInputsOf(service))
                .orElse(List.of());
        return new ProgramFiles(process, plan, roots);
    }

    SortedMap<String, String> checksums() {
        SortedMap<String, String> checksums = new TreeMap<>();
        files().entrySet().stream()
                .filter(file -> !isDescription(file.getValue()))
                .limit(MAX_FILES)
                .forEach(file -> crcOf(file.getValue())
                        .ifPresent(crc -> checksums.put(
                                file.getKey(),
                                ProgramSources.isCode(file.getValue()) ? Checksum.of(crc) : Checksum.ofSecret(crc))));
        return checksums;
    }

    /** All of these files, as they were found when this run first looked. */
    List<Path> paths() {
        return roots.isEmpty()
                ? List.of()
                : files().values().stream().filter(file -> !isDescription(file)).toList();
    }

    private Map<String, Path> files() {
        return BY_COMMAND.current().computeIfAbsent(base() + " " + roots, command -> find());
    }

    /** The names of the files that have another content now, or are gone. */
    List<String> changedSince(Map<String, String> checksums) {
        Map<String, Path> files = find();
        return checksums.keySet().stream()
                .filter(name -> crcOf(files.getOrDefault(name, base().resolve(name.replace('\0', ' '))))
                        .filter(crc -> Checksum.mayBeOf(checksums.getOrDefault(name, ""), crc))
                        .isEmpty())
                .toList();
    }

    /** A replay compares these files setting by setting. */
    private boolean isDescription(Path file) {
        return Stream.of(
                        plan.origin().filter(Origin::hasServices).map(Origin::experiment),
                        WorkloadFiles.file(plan.workload().flag()).map(Path::of))
                .flatMap(Optional::stream)
                .anyMatch(own -> String.valueOf(own.getFileName()).equals(String.valueOf(file.getFileName())));
    }

    /** Files below this directory are named by their paths, and others only by their last names. */
    private Path base() {
        return ProjectRoot.withoutLinks(process.directory()
                .filter(any -> process.container().isEmpty())
                .or(() -> plan.origin().map(origin -> origin.experiment().resolveSibling("")))
                .orElse(process.executable().toAbsolutePath().resolveSibling("")));
    }

    private Map<String, Path> find() {
        Map<String, Path> files = new LinkedHashMap<>();
        Path base = base();
        List<String> words = new ArrayList<>(roots);
        if (process.container().isEmpty()) {
            Path program =
                    SearchPath.ours().find(process.executable().toString()).orElse(process.executable());
            files.put(String.valueOf(program.getFileName()), program);
            if (process.directory().isPresent()) {
                // A command such as "npm start" names none of its files, and the files near npm do not matter.
                words.set(0, base.toString());
            }
        }
        for (Path file : ProgramSources.of(words, base)) {
            files.putIfAbsent(String.valueOf(file.startsWith(base) ? base.relativize(file) : file.getFileName()), file);
        }
        return files;
    }

    /** Empty if the file cannot be read. */
    private static Optional<String> crcOf(Path file) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            String version = file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file);
            if (!BY_VERSION.current().containsKey(version)) {
                try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
                    in.transferTo(OutputStream.nullOutputStream());
                    BY_VERSION
                            .current()
                            .put(version, Long.toString(in.getChecksum().getValue()));
                }
            }
            return Optional.ofNullable(BY_VERSION.current().get(version));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
