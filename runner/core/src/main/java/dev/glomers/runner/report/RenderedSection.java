package dev.glomers.runner.report;

import dev.glomers.bench.support.Version;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.KnownFiles;
import dev.glomers.runner.report.format.StatusMark;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The part of the index for one {@link NodeSeries}. The archive keeps it, so that a run need not read all earlier ones.
 *
 * @param name the id of the series
 * @param stamp changes whenever a run or a hunt of the experiment does
 * @param rank a lower one comes first on the page
 * @param problems the runs that could not be read
 */
public record RenderedSection(
        String name,
        String title,
        String stamp,
        String html,
        StatusMark mark,
        long rank,
        List<String> problems,
        RenderedHistory history) {
    /**
     * The steps and the charts of the experiment, which are what takes long.
     *
     * @param runs how many runs they cover, beginning with the oldest
     * @param stamp that of these runs
     * @param leading the ids of those among them from which the section takes its answers
     */
    public record RenderedHistory(int runs, String stamp, String html, List<String> leading) {}

    static Optional<RenderedSection> keptIn(Archive archive, String name) {
        return new KnownFiles(archive).kept(keyOf(name), RenderedSection.class);
    }

    void keepIn(Archive archive) {
        new KnownFiles(archive).keep(keyOf(name), this);
    }

    static String keyOf(String name) {
        return DigestUtils.sha256Hex("index of " + name + " by " + Version.withCommit());
    }

    /** These change with all that a history shows of each run. */
    static List<String> stampsOf(List<Path> runs) {
        return runs.stream()
                .map(run -> run.getFileName() + " " + Archive.stamp(run))
                .toList();
    }

    /** The time of a directory changes with each report and comparison in it, since Glomers writes files by renaming new ones. */
    static String timesOf(Stream<Path> directories) {
        return joined(directories
                .map(directory ->
                        directory.getFileName() + " " + directory.toFile().lastModified())
                .toList());
    }

    static String joined(List<String> stamps) {
        return DigestUtils.sha256Hex(String.join("\n", stamps));
    }
}
