package dev.glomers.runner.cli.run;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.ProcessArguments;
import dev.glomers.runner.cli.common.RecordedCommand;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.experiment.Git;
import dev.glomers.runner.experiment.NodeInGit;
import dev.glomers.runner.search.bisect.Revisions;
import dev.glomers.runner.support.UserError;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * {@code glomers run --revision A..B}. It repeats the command line for each commit, so each run is an ordinary one that can
 * be resumed and compared. Unlike in git, the range includes A, with which the next commit is compared.
 */
record RevisionRange(GlomersCommand caller, String range, NodeInGit node) {
    private static final String FLAG = "--revision";
    private static final String DOTS = "..";
    private static final int SHORT_HASH = 7;

    /** These name one run, or one file that each run would overwrite. */
    private static final List<String> FLAGS_OF_ONE_RUN =
            List.of("--resume", "--junit", "--summary", "--shard", "--log-format");

    static boolean isRange(String revision) {
        return revision.contains(DOTS);
    }

    /** Returns the worst exit code of the runs. */
    ExitCode run(String experiment, Path results) {
        for (String flag : FLAGS_OF_ONE_RUN) {
            if (has(flag)) {
                throw new UserError(flag + ": found the range " + range
                        + ", which makes several runs\n    remove this flag, or name a single revision");
            }
        }
        List<String> commits = commits();
        Terminal terminal = caller.terminal();
        terminal.text("A run for each of " + Plural.of(commits.size(), "commit") + ":");
        if (has("--dry-run")) {
            commits.forEach(commit -> terminal.println(describe(commit)));
            return ExitCode.MET;
        }
        ExitCode worst = ExitCode.MET;
        for (String commit : commits) {
            List<String> arguments = argumentsFor(commit);
            ProcessArguments.set(arguments);
            ExitCode code = execute(arguments, new Terminal.Unseen());
            if (code != ExitCode.MET && code != ExitCode.MISSED && code != ExitCode.NOT_JUDGED) {
                return code;
            }
            terminal.println((code == ExitCode.MET ? "✓ " : code == ExitCode.MISSED ? "✗ " : "? ") + describe(commit));
            worst = worst == ExitCode.MISSED || code == ExitCode.MET ? worst : code;
        }
        terminal.println();
        execute(List.of("show", experiment, "--by=run", "--results=" + results), caller.out());
        return worst;
    }

    private List<String> arguments() {
        return caller.spec().root().commandLine().getParseResult().expandedArgs();
    }

    private boolean has(String flag) {
        return arguments().stream().anyMatch(word -> word.equals(flag) || word.startsWith(flag + "="));
    }

    private List<String> commits() {
        String[] ends = range.split(Pattern.quote(DOTS), 2);
        String first = Revisions.commit(FLAG, ends[0].isEmpty() ? "HEAD" : ends[0], node);
        List<String> later =
                node.commitsBetween(first, Revisions.commit(FLAG, ends[1].isEmpty() ? "HEAD" : ends[1], node));
        if (later.isEmpty()) {
            throw new UserError(
                    FLAG + ": found no commit in " + range + "\n    put the older revision first, as in HEAD~5..HEAD");
        }
        return Stream.concat(Stream.of(first), later.stream()).toList();
    }

    private String describe(String commit) {
        return commit.substring(0, SHORT_HASH) + " "
                + Terminal.printable(
                        Git.ask(node.folder(), "log", "-1", "--no-show-signature", "--format=%s", commit, "--")
                                .orElse(""));
    }

    private List<String> argumentsFor(String commit) {
        List<String> arguments = new ArrayList<>(arguments());
        arguments.replaceAll(
                word -> word.equals(range) ? commit : word.equals(FLAG + "=" + range) ? FLAG + "=" + commit : word);
        return arguments;
    }

    private ExitCode execute(List<String> arguments, PrintWriter out) {
        return ExitCode.of(
                ((RecordedCommand.Program) caller.spec().root().userObject()).execute(arguments, out, caller.err()));
    }
}
