package dev.glomers.runner.report.hunt;

import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.RunManifest;
import java.util.List;

/** The verdict of a hunt, in the same words on the terminal and in all reports. */
public record HuntHeadline(HuntRecord hunt) {
    /** Without any limit of the user's, a hunt stops so many tests after its last new failure. */
    public static final int PATIENCE = 50;

    public String sign() {
        return switch (hunt.verdict().outcome()) {
            case PASSED -> "✓";
            case FAILED -> "✗";
            case UNDECIDED, UNFINISHED -> "?";
        };
    }

    /** {@code 2 failures in 9 of 400 tests; all seeds were tried.} */
    public String words() {
        int news = hunt.countNews();
        int failed = hunt.news().stream().mapToInt(hunt::count).sum();
        String found =
                news == 0 ? "Nothing new in " : Plural.of(news, "failure") + " in " + UnitFormat.count(failed) + " of ";
        String undecided = hunt.verdict().outcome().isDecided() ? "" : "Not decided. ";
        String tests = found + Plural.of(hunt.testCount(), "test") + "; " + whyStopped() + ". ";
        return (undecided + tests + hunt.evidence().describe()).strip();
    }

    /** The archive has one value for all limits on failures, so the last command line tells them apart. */
    private String whyStopped() {
        if (hunt.manifest().stop() != HuntManifest.HuntStop.ENOUGH_FOUND || hasFlag("--failures")) {
            return hunt.stopInWords();
        }
        if (hasFlag("--until")) {
            return "the failure that --until names was found";
        }
        return hunt.testCount() < PATIENCE
                ? hunt.stopInWords()
                : "no new failure came in the last " + PATIENCE + " tests";
    }

    private boolean hasFlag(String flag) {
        List<RunManifest.Resumption> later = hunt.manifest().run().resumptions();
        List<String> argv = later.isEmpty()
                ? hunt.manifest().run().argv()
                : later.get(later.size() - 1).argv();
        return argv.stream().anyMatch(word -> word.equals(flag) || word.startsWith(flag + "="));
    }
}
