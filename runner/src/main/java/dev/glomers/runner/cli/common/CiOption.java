package dev.glomers.runner.cli.common;

import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.OutputFile;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.hunt.HuntJUnitXml;
import dev.glomers.runner.report.hunt.HuntReport;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

public final class CiOption {
    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description = "Also write the results to this file as JUnit XML, with a test case for each test.")
    private @Nullable Path junit;

    @Option(
            names = "--summary",
            paramLabel = "FILE",
            description = "Also write a Markdown summary of the results to this file, for example for a comment on a"
                    + " pull request.")
    private @Nullable Path summary;

    public static CiOption of(Optional<Path> junit, Optional<Path> summary) {
        CiOption files = new CiOption();
        files.junit = junit.orElse(null);
        files.summary = summary.orElse(null);
        return files;
    }

    public Optional<Path> junit() {
        return Optional.ofNullable(junit).map(Path::toAbsolutePath);
    }

    public Optional<Path> summary() {
        return Optional.ofNullable(summary).map(Path::toAbsolutePath);
    }

    /** Checks before the run that the files can be written after it. */
    public void check() {
        if (junit != null) {
            OutputFile.JUNIT.check("--junit", junit);
        }
        if (summary != null) {
            OutputFile.SUMMARY.check("--summary", summary);
        }
        if (junit != null && summary != null && !OutputFile.isShared(summary)) {
            boolean isSame = junit.toAbsolutePath()
                    .normalize()
                    .equals(summary.toAbsolutePath().normalize());
            UserError.require(!isSame, "--summary " + summary, "the file of --junit", "another file");
        }
    }

    public void write(HuntRecord hunt) {
        if (junit != null) {
            OutputFile.write(junit, HuntJUnitXml.of(hunt));
        }
        if (summary != null) {
            OutputFile.write(summary, HuntReport.summary(hunt));
        }
    }

    public void write(Run run) {
        write(Variation.of(run));
    }

    public void write(Variation chosen) {
        if (junit != null) {
            Reports.writeJUnitXml(chosen.run(), junit);
        }
        if (summary != null) {
            Reports.writeSummary(chosen, summary);
        }
    }
}
