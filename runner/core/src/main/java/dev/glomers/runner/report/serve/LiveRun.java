package dev.glomers.runner.report.serve;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.report.format.StatusMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** The progress of a run, for {@code live.js}, with the newest cells first. Times are milliseconds since 1970. */
record LiveRun(
        String run,
        String question,
        long since,
        int planned,
        int ended,
        Map<StatusMark, Integer> marks,
        List<Begun> running,
        List<Ended> newest) {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();
    private static final int SHOWN = 50;

    record Begun(String id, String title, long since) {}

    record Ended(String id, String title, String mark, String sign, String status, String explanation) {
        private Ended(CellRecord cell, StatusMark mark) {
            this(
                    cell.id(),
                    cell.title(),
                    mark.label(),
                    mark.sign(),
                    cell.status().label(),
                    cell.explanation().lines().findFirst().orElse(""));
        }
    }

    /** A JSON array of those runs that are still running. */
    static String json(List<Path> runs) {
        List<LiveRun> live = new ArrayList<>();
        for (Path run : runs) {
            try {
                if (Archive.isBeingWritten(run)) {
                    live.add(of(Archive.read(run)));
                }
            } catch (ArchiveException e) {
                // The list of runs reports the problem.
            }
        }
        return MAPPER.writeValueAsString(live);
    }

    private static LiveRun of(Run run) {
        List<Begun> running = new ArrayList<>();
        List<CellRecord> ended = new ArrayList<>();
        for (CellRecord cell : run.cells()) {
            if (cell.status() != CellStatus.NOT_RUN) {
                ended.add(cell);
                continue;
            }
            try {
                // The time of its directory is the cell's start.
                Path directory = Archive.cellFolder(run.directory(), cell.id());
                long since = Files.getLastModifiedTime(directory).toMillis();
                running.add(new Begun(cell.id(), cell.title(), since));
            } catch (IOException e) {
                // It has not begun.
            }
        }
        ended.sort(Comparator.comparing((CellRecord cell) -> cell.start().plus(cell.duration()))
                .reversed());
        RunManifest manifest = run.manifest();
        return new LiveRun(
                manifest.experiment() + "/" + manifest.runId(),
                manifest.question(),
                manifest.start().toEpochMilli(),
                run.cells().size(),
                ended.size(),
                StatusMark.count(ended),
                running,
                ended.stream()
                        .limit(SHOWN)
                        .map(cell -> new Ended(cell, StatusMark.of(cell)))
                        .toList());
    }
}
