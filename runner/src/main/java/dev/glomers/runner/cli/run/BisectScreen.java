package dev.glomers.runner.cli.run;

import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.search.bisect.BisectProgress;
import dev.glomers.runner.search.bisect.Bisection;
import dev.glomers.runner.search.bisect.FailureRate;
import dev.glomers.runner.search.bisect.RevisionTests.Result;
import dev.glomers.runner.search.bisect.Revisions;
import dev.glomers.runner.search.bisect.Suspects.Commit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Prints the steps and the result of {@code glomers bisect}. */
final class BisectScreen implements BisectProgress {
    private final Terminal terminal;
    private final Revisions revisions;
    private final Optional<Duration> realClockTest;
    private final BarLine bar;

    /** @param realClockTest about how long a test takes, if the nodes run on the wall clock */
    BisectScreen(Terminal terminal, Revisions revisions, Optional<Duration> realClockTest) {
        this.terminal = terminal;
        this.revisions = revisions;
        this.realClockTest = realClockTest;
        bar = new BarLine(terminal);
    }

    @Override
    public void began(int suspects, int steps) {
        terminal.text(Plural.of(suspects, "commit") + " after " + revisions.good() + ", up to " + revisions.bad()
                + ". About " + steps + " of them have to be tested.");
        realClockTest.ifPresent(time -> terminal.text("Your nodes run on the real clock. There, a test takes about "
                + Timing.show(time) + ", and the same seed may pass or fail."));
    }

    @Override
    public void testing(String revision, int tests) {
        bar.show("Testing " + revision + " with " + Plural.of(tests, "test"));
    }

    @Override
    public void tested() {
        bar.clear();
    }

    @Override
    public void confirmedEnd(Commit commit, String name, boolean isGood) {
        terminal.println(line(isGood, commit, name));
    }

    @Override
    public void foundRegression(Result failure) {
        terminal.remark(Bisection.name(failure.trial()), Style.BAD, failure.explanation());
    }

    @Override
    public void planned(FailureRate rate, int seeds, int steps, Duration estimate) {
        terminal.text(revisions.bad() + " fails with " + rate.failed() + " of " + rate.tests()
                + " seeds. So a commit is good if " + (seeds == 1 ? "one seed passes" : seeds + " seeds pass")
                + ". About " + steps + " more to test, in " + Timing.show(estimate) + ".");
    }

    @Override
    public void judged(Commit commit, boolean isGood, int suspects) {
        String left = "  (" + Plural.of(suspects, "commit") + " left)";
        terminal.println(line(isGood, commit, commit.subject()) + terminal.styled(left, Style.FAINT));
    }

    @Override
    public void skipped(Commit commit, String why) {
        terminal.println(line("–", Style.DOUBTFUL, commit, commit.subject()));
        terminal.detail("skipped: " + why);
    }

    private String line(boolean isGood, Commit commit, String name) {
        return line(isGood ? "✓" : "✗", isGood ? Style.GOOD : Style.BAD, commit, name);
    }

    private String line(String sign, Style style, Commit commit, String name) {
        return terminal.styled(sign, style) + " " + commit.id() + " " + Terminal.printable(name);
    }

    /** @param rerun the arguments of a {@code glomers run} of the bisected cells */
    ExitCode finish(Bisection.Conclusion conclusion, List<String> rerun) {
        List<Commit> left = conclusion.suspects();
        Result failure = conclusion.failure();
        terminal.println();
        if (left.size() > 1) {
            terminal.text("The first bad commit is one of these, since the skipped ones decide nothing.", Style.BOLD);
            left.forEach(each -> terminal.println("  " + describe(each)));
            return ExitCode.NOT_JUDGED;
        }
        Commit commit = left.get(0);
        terminal.text("The first bad commit: " + describe(commit), Style.BOLD);
        terminal.remark(Bisection.name(failure.trial()), Style.BAD, failure.explanation());
        String percent = String.format(Locale.ROOT, "%.1f", Math.floor((1 - conclusion.risk()) * 1000) / 10);
        terminal.text("This is right with a probability of " + percent + " %.");
        List<String> words = new ArrayList<>(rerun);
        words.addAll(List.of("--cell", failure.trial().cell()));
        if (failure.trial().seed() != 0) {
            words.addAll(List.of("--seed", Long.toString(failure.trial().seed())));
        }
        words.addAll(List.of("--revision", commit.id()));
        terminal.println();
        terminal.println("See the change:   git show " + commit.id());
        terminal.println("See the failure:  " + Launchers.GLOMERS + " " + ShellWords.join(words));
        return ExitCode.MET;
    }

    private static String describe(Commit commit) {
        return Terminal.printable(
                commit.id() + " \"" + commit.subject() + "\", " + commit.author() + ", " + commit.date());
    }
}
