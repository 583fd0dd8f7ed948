package dev.glomers.runner.archive;

import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Tells what Glomers has made in an archive from what the user or another program has put there. */
public final class RunFiles {
    private static final String CHARTS = "report-[0-9]*-*.svg,report-growth-*.svg";

    /** The temporary files of {@link AtomicFile}. */
    private static final String TEMPORARY = ".*.[0-9]*-[0-9]*.tmp";

    /** A name that is missing here is never deleted. {@code UserFilesIT} notices that. */
    private static final PathMatcher OF_RUN = names(
            "run.json,run.log,tests.json,identity.json,programs.json,solutions.yaml,builds,store,cells,cells.zip",
            "cells.csv,groups.csv,effects.csv,grades.csv",
            "report.html,report.md,report-files,report-with-cells.html,nodes",
            CHARTS,
            "hunt.json,plays.csv,cut-off.csv,control.json,strikes.jsonl,behaviours.csv,finds",
            Archive.GITIGNORE,
            WriteLock.FILE,
            TEMPORARY);

    private static final PathMatcher OF_CELL = names(
            "cell.json,detail.json,identity.json,cell.html,results.edn,console.txt,faults.txt",
            "store,tries,dense-test",
            Archive.WORK,
            TrimmedCell.MARKER,
            TEMPORARY);

    private RunFiles() {}

    private static PathMatcher names(String... globs) {
        return FileSystems.getDefault().getPathMatcher("glob:{" + String.join(",", globs) + "}");
    }

    /**
     * Whether Glomers has made this directory for a run or a hunt. Other tools write a {@code run.json}, too. If ours is
     * damaged, the directory still has its name and a second file.
     */
    public static boolean isRunOrHunt(Path directory) {
        boolean hasSecondFile = Stream.of(Archive.TABLE, HuntRecord.TESTS_FILE, WriteLock.FILE)
                .anyMatch(name -> Files.exists(directory.resolve(name)));
        return (isId(directory) && hasSecondFile)
                || IfReadable.get(() -> Archive.manifest(directory)).isPresent()
                || IfReadable.get(() -> HuntRecord.manifest(directory)).isPresent();
    }

    /** The files with the charts of a run's report. */
    public static List<Path> charts(Path run) {
        return CellDirectory.list(run, "{" + CHARTS + "}");
    }

    /** Whether the path ends with the id of a run or a hunt. */
    static boolean isId(Path directory) {
        return RunManifest.RunId.of(directory).number() > 0;
    }

    /** The files and directories that somebody else has put into the directory of a run, or into those of its tests. */
    public static List<Path> ofUser(Path run) {
        List<Path> found = new ArrayList<>(others(run, OF_RUN));
        for (Path cell : inCells(run)) {
            found.addAll(Files.isDirectory(cell, LinkOption.NOFOLLOW_LINKS) ? others(cell, OF_CELL) : List.of(cell));
        }
        return found.stream().sorted().toList();
    }

    /** The directories of a run's tests. */
    static List<Path> cells(Path run) {
        return inCells(run).stream()
                .filter(cell -> Files.isDirectory(cell, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    private static List<Path> inCells(Path run) {
        Path cells = run.resolve(Archive.CELLS);
        return Files.isDirectory(cells, LinkOption.NOFOLLOW_LINKS) ? CellDirectory.list(cells, "*") : List.of();
    }

    private static List<Path> others(Path directory, PathMatcher ours) {
        return CellDirectory.list(directory, "*").stream()
                .filter(file -> !ours.matches(file.getFileName()))
                .toList();
    }
}
