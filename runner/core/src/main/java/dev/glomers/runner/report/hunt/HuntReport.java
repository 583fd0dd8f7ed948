package dev.glomers.runner.report.hunt;

import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.AtomicFile;
import dev.glomers.runner.archive.BehaviourCurve;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.report.Assets;
import dev.glomers.runner.report.format.Markdown;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.ProvenanceLines;
import dev.glomers.runner.report.format.SafeText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code report.html} and {@code report.md} of a hunt, made from its files in the archive. Parts are null without an
 * earlier hunt, or recorded behaviours and injections.
 */
public record HuntReport(
        HuntRecord hunt,
        @Nullable HuntNews news,
        List<ReportedFailure> finds,
        @Nullable BehaviourCurve behaviours,
        @Nullable InjectionSummary injections) {

    private static HuntReport of(HuntRecord hunt, @Nullable HuntNews news) {
        return new HuntReport(
                hunt,
                news,
                hunt.finds().stream()
                        .map(find -> new ReportedFailure(hunt, find))
                        .toList(),
                BehaviourCurve.of(hunt).orElse(null),
                InjectionSummary.of(hunt).orElse(null));
    }

    /** Writes them into the hunt's directory, with what changed since the previous hunt in the archive. */
    public static Path write(HuntRecord hunt, Archive archive) {
        return pathsOf(hunt).asHere(() -> writeFiles(hunt, archive));
    }

    private static PrivatePaths pathsOf(HuntRecord hunt) {
        return hunt.manifest().run().pathsOfPages(hunt.directory());
    }

    private static Path writeFiles(HuntRecord hunt, Archive archive) {
        HuntReport report = of(hunt, HuntNews.of(hunt, archive));
        AtomicFile.write(hunt.directory().resolve("report.md"), Markdown.render("hunt.jte", report));
        Path file = hunt.directory().resolve("report.html");
        AtomicFile.write(file, Assets.render("hunt.jte", report));
        return file;
    }

    /** Markdown without pictures and links, for a comment on a pull request. */
    public static String summary(HuntRecord hunt) {
        return pathsOf(hunt).asHere(() -> Markdown.render("huntSummary.jte", of(hunt, null)));
    }

    public List<HuntCaveat> caveats(int maxNamed) {
        return HuntCaveat.of(hunt, maxNamed);
    }

    public ChecklistText checklist() {
        return new ChecklistText(hunt);
    }

    public List<String> warnings() {
        return hunt.describeWarnings().stream().map(SafeText::visible).toList();
    }

    /** The class of the headline's sign. */
    public String style() {
        return switch (hunt.verdict().outcome()) {
            case PASSED -> "good";
            case FAILED -> "bad";
            case UNDECIDED, UNFINISHED -> "absent";
        };
    }

    public String sign() {
        return new HuntHeadline(hunt).sign();
    }

    public String headline() {
        return new HuntHeadline(hunt).words();
    }

    public Map<String, String> provenance() {
        Map<String, String> facts = new LinkedHashMap<>();
        HuntManifest manifest = hunt.manifest();
        facts.put(
                "seeds",
                "%s to %s of each configuration".formatted(manifest.run().seed(), manifest.lastSeed()));
        facts.put("method", manifest.method());
        facts.put("time spent testing", Numbers.duration(Duration.ofMillis(hunt.spentMs())));
        ProvenanceLines.of(manifest.run()).forEach((fact, value) -> {
            if (!fact.equals("seed")) {
                facts.put(fact.equals("run") ? "hunt" : fact, value);
            }
        });
        return facts;
    }
}
