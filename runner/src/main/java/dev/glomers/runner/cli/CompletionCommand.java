package dev.glomers.runner.cli;

import dev.glomers.bench.workload.Workloads;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.cli.single.CheckCommand;
import dev.glomers.runner.cli.single.ShrinkCommand;
import dev.glomers.runner.cli.single.TestArguments;
import dev.glomers.runner.cli.single.TestCommand;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "completion", description = """
                Print a script for tab completion in your shell.

                The script completes commands, flags, experiments and workloads. Add the example's line to
                `~/.bashrc`, or with `zsh` in place of `bash` to `~/.zshrc`.
                """, footer = """
                source <(glomers completion bash)
                """)
final class CompletionCommand extends GlomersCommand {
    /** With this option, zsh would no longer complete after the user's own aliases. */
    private static final Pattern OPTION = Pattern.compile(" *#.*\\R *setopt COMPLETE_ALIASES\\R");

    /** The labels of the arguments that can be an experiment. */
    private static final List<String> WITH_EXPERIMENTS =
            List.of(ExperimentArgument.LABEL, TestArguments.LABEL, CheckCommand.LABEL);

    private static final String FILES = "compgen -f -- \"${curr_word}\"";
    /** The part of picocli's script for one command. */
    private static final Pattern FUNCTION =
            Pattern.compile("^function _picocli_glomers_(\\w+)\\(\\) \\{$.*?^}$", Pattern.MULTILINE | Pattern.DOTALL);

    /** Lower case, because users type these. Both shells get the same script. */
    enum Shell {
        bash,
        zsh
    }

    @Parameters(paramLabel = "SHELL", description = "SHELL is `bash` or `zsh`.")
    private Shell shell = Shell.bash;

    @Override
    protected ExitCode run() {
        out().println("# Completes the commands, options and experiments of glomers in " + shell + ".");
        CommandLine glomers = Main.commandLine(out(), err());
        String script = FUNCTION.matcher(AutoComplete.bash("glomers", glomers)).replaceAll(function -> {
            CommandLine command = glomers.getSubcommands().get(function.group(1));
            boolean hasExperiment = command != null
                    && command.getCommandSpec().positionalParameters().stream()
                            .anyMatch(parameter -> WITH_EXPERIMENTS.contains(parameter.paramLabel()));
            return Matcher.quoteReplacement(
                    hasExperiment ? withExperiments(function.group(), names(command)) : function.group());
        });
        // Without picocli's own header, which describes another way to install the script.
        String own = OPTION.matcher(script).replaceFirst("");
        own.lines().dropWhile(line -> line.startsWith("#")).forEach(out()::println);
        return ExitCode.MET;
    }

    /** The experiments, and for a command that runs a new test also the workloads. */
    private static Set<String> names(@Nullable CommandLine command) {
        Set<String> names = new LinkedHashSet<>(Home.find().experiments().names());
        if (command != null
                && (command.getCommand() instanceof TestCommand || command.getCommand() instanceof ShrinkCommand)) {
            names.addAll(Workloads.builtInNames());
        }
        return names;
    }

    /** Picocli completes either files or fixed words, so this adds the experiments, and files after --node. */
    private static String withExperiments(String function, Set<String> words) {
        String names = String.join("\\n", words);
        String nodes = "('--node'\\)\n)      return\n";
        String files = "      type compopt &>/dev/null && compopt -o filenames\n      COMPREPLY=( $( " + FILES
                + " ) )\n      return\n";
        return function.replace(
                        "positionals=$( " + FILES + " )",
                        "positionals=$( " + FILES + "; compgen -W $'" + names + "' -- \"${curr_word}\" )")
                .replaceFirst(nodes, "$1" + Matcher.quoteReplacement(files));
    }
}
