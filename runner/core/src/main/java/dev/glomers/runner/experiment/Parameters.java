package dev.glomers.runner.experiment;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.OptionWords;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.protocol.Programs;
import dev.glomers.runner.archive.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Resolves the names in {@code matrix}, {@code exclude}, {@code include} and {@code when}: options of the harness,
 * {@code workload}, {@code program}, {@code node}, {@code env.NAME}, and arguments of our programs. Arguments of
 * commands, which are unknown, and those with the name of an option are written {@code args.NAME}.
 */
record Parameters(List<String> programs, boolean hasCommands, boolean hasNodes) {
    static final String WORKLOAD = "workload";
    static final String PROGRAM = "program";
    static final String NODE = "node";

    static final String ARGUMENT_PREFIX = "args.";
    private static final Map<String, String> SYNONYMS = WordTable.read(Parameters.class, "synonyms.txt");

    /** Its name in cells, such as {@code args.rate}, and the option's or argument's own. */
    record Parameter(String name, String bare, boolean isArgument) {}

    Optional<Parameter> resolve(String name) {
        Parameter parameter = named(name);
        boolean isKnown = switch (name) {
            case PROGRAM -> !programs.isEmpty();
            case NODE -> hasNodes;
            default ->
                !parameter.isArgument()
                        || name.startsWith(ARGUMENT_PREFIX) && !parameter.bare().isEmpty()
                        || arguments().contains(name);
        };
        return isKnown ? Optional.of(parameter) : Optional.empty();
    }

    static Parameter named(String name) {
        return isTaken(name)
                ? new Parameter(name, name, false)
                : argument(name.startsWith(ARGUMENT_PREFIX) ? name.substring(ARGUMENT_PREFIX.length()) : name);
    }

    static Parameter argument(String bare) {
        return new Parameter(isTaken(bare) ? ARGUMENT_PREFIX + bare : bare, bare, true);
    }

    private static boolean isTaken(String name) {
        return List.of(WORKLOAD, PROGRAM, NODE).contains(name)
                || Tunable.isVariable(name)
                || TestOption.of(name).isPresent();
    }

    List<String> known() {
        List<String> known = new ArrayList<>(TestOption.labels());
        known.add(WORKLOAD);
        if (hasNodes) {
            known.add(NODE);
        }
        if (!programs.isEmpty()) {
            known.add(PROGRAM);
            known.addAll(arguments());
        }
        if (hasCommands) {
            known.add(ARGUMENT_PREFIX + "NAME");
            known.add(Tunable.ENVIRONMENT_PREFIX + "NAME");
        }
        return known;
    }

    /** The fix for a name among the keys of a case that belongs below another key; may be empty. */
    String location(String name) {
        if (TestOption.of(name).isPresent()) {
            return name + " is a test option: write it below options";
        }
        if (Metric.of(name).isPresent() || name.equals(Expectation.Verdict.KEY)) {
            return name + " is a metric or a verdict: write it below expectations";
        }
        return arguments().contains(name) ? name + " is an argument of the node: write it below args in node" : "";
    }

    /** A hint at a program that has such an argument, but is not in this experiment; may be empty. */
    String ownerElsewhere(String name) {
        return Programs.names().stream()
                .filter(program -> argumentsOf(program).contains(name))
                .findFirst()
                .map(program -> "it is an argument of " + program + ", which this experiment does not run")
                .orElse("");
    }

    /** The option that a word stands for: with dashes, misspelled, or by another name. */
    static Optional<TestOption> optionMeantBy(String word) {
        return Optional.ofNullable(SYNONYMS.get(word))
                .or(() -> new OptionWords(TestOption.labels()).meantBy(word).map(OptionWords.Meant::name))
                .or(() -> Nearest.to(word, TestOption.labels()))
                .flatMap(TestOption::of);
    }

    private Set<String> arguments() {
        Set<String> arguments = new TreeSet<>();
        programs.forEach(program -> arguments.addAll(argumentsOf(program)));
        return arguments;
    }

    /** Without dashes; empty for a program that is not there. */
    static List<String> argumentsOf(String program) {
        return Programs.find(program).stream()
                .flatMap(found -> found.parameters().stream())
                .map(argument -> argument.name())
                .toList();
    }
}
