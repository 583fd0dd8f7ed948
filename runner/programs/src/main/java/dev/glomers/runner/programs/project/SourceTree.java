package dev.glomers.runner.programs.project;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Searches the user's own part of a directory. */
public final class SourceTree {
    /** Directories with other people's code, with tests, and with the intermediate files of builds. */
    private static final Set<String> SKIPPED_NAMES = Set.of(
            "node_modules",
            "vendor",
            "venv",
            "site-packages",
            "__pycache__",
            "test",
            "tests",
            "testdata",
            "deploy",
            "deps",
            "incremental",
            "CMakeFiles",
            "zig-cache",
            "node-logs");

    /** Files that mark a directory as a virtual environment, as an archived run, or as a copy of Maelstrom or of its demos. */
    private static final List<String> SKIPPED_MARKS = List.of(
            "pyvenv.cfg",
            "conda-meta",
            "cells.csv",
            "lib/maelstrom.jar",
            "src/maelstrom/core.clj",
            "demo/ruby/echo.rb",
            "ruby/echo_full.rb");

    private SourceTree() {}

    /** Whether a search for nodes leaves this directory out. */
    public static boolean isSkipped(Path directory) {
        boolean hasBuildScriptsOfCargo =
                directory.endsWith(Path.of("debug", "build")) || directory.endsWith(Path.of("release", "build"));
        return name(directory).startsWith(".")
                || SKIPPED_NAMES.contains(name(directory))
                || hasBuildScriptsOfCargo
                || SKIPPED_MARKS.stream().map(directory::resolve).anyMatch(Files::exists);
    }

    /** The directory, and those below it that the search enters, by name. Symbolic links are not followed. */
    static Stream<Path> directories(Path top, Predicate<Path> isEntered) {
        Stream<Path> below = children(top).stream()
                .filter(child -> Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS) && isEntered.test(child))
                .flatMap(child -> directories(child, isEntered));
        return Stream.concat(Stream.of(top), below);
    }

    /** The entries of a directory by name; none if it can't be read. */
    static List<Path> children(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** The path, its parent, and so on. */
    static Stream<Path> upFrom(Path path) {
        return Stream.iterate(path, Objects::nonNull, Path::getParent);
    }

    /** Empty if there is no such file. The build reports a file that it needs and can't read. */
    static String text(Path file) {
        try {
            return Files.isRegularFile(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** The path without symbolic links, or as it is if it does not exist. */
    static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path;
        }
    }

    /** Empty if the file is missing or damaged. */
    public static <T> Optional<T> json(Path file, Class<T> type) {
        try {
            return Optional.ofNullable(JsonMapper.shared().readValue(text(file), type));
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    /** The files of the {@link #directories}. */
    static Stream<Path> files(Path top, Predicate<Path> isEntered) {
        return directories(top, isEntered)
                .flatMap(directory -> children(directory).stream())
                .filter(Files::isRegularFile);
    }

    static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
