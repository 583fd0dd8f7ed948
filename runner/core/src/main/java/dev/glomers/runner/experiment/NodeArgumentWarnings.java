package dev.glomers.runner.experiment;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.OptionWords;
import dev.glomers.bench.support.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Warnings about arguments of a node that are probably options of the harness, which does not see them there. */
final class NodeArgumentWarnings {
    private static final OptionWords OPTIONS = new OptionWords(TestOption.labels());

    private NodeArgumentWarnings() {}

    /** Checks the arguments in a command line, and reports what is odd. */
    static void warn(List<Yaml.Scalar> arguments, Path experimentDirectory) {
        List<String> words = arguments.stream().map(Yaml.Scalar::text).toList();
        for (int i = 0; i < arguments.size(); i++) {
            Yaml.Position position = arguments.get(i).position();
            String argument = words.get(i);
            Optional<String> fix = fix(words, i);
            if (fix.isPresent()) {
                warn(position, argument, fix.get());
            } else if (!argument.startsWith("/")) {
                CommandReader.path(experimentDirectory, argument)
                        .filter(Files::isRegularFile)
                        .ifPresent(file -> position.warn(
                                "\"" + argument + "\", which is a file in the experiment's directory",
                                "nodes run in another directory, so write its absolute path: " + file));
            }
        }
    }

    static void warn(Optional<Yaml> arguments) {
        if (arguments.orElse(null) instanceof Yaml.Mapping mapping) {
            mapping.entries().forEach((name, entry) -> {
                if (TestOption.of(name).isPresent() && entry.value() instanceof Yaml.Scalar value) {
                    warn(entry.key(), name, fix(new OptionWords.Meant("", name, ""), value.text()));
                }
            });
        }
    }

    private static void warn(Yaml.Position position, String found, String fix) {
        position.warn("\"" + found + "\" among the node's arguments, where the engine does not see it", fix);
    }

    /** The same for the arguments that a node got, a sentence each. */
    static List<String> of(List<String> arguments) {
        return IntStream.range(0, arguments.size())
                .boxed()
                .flatMap(i -> fix(arguments, i).stream()
                        .map(fix -> "the node's argument " + arguments.get(i)
                                + " reached only the node, not the engine; " + fix))
                .toList();
    }

    /** The fix for an option; for a word without dashes only if it can't be anything else: not for {@code rate}. */
    private static Optional<String> fix(List<String> arguments, int index) {
        String word = arguments.get(index);
        return OPTIONS.meantBy(word)
                .filter(meant -> OptionWords.foreignDash(word).isPresent()
                        || word.equals(meant.written())
                        || meant.dashes().isEmpty() && meant.name().contains("-"))
                .map(meant -> fix(meant, index + 1 < arguments.size() ? arguments.get(index + 1) : ""));
    }

    private static String fix(OptionWords.Meant meant, String value) {
        String given = meant.value().isEmpty() ? value : meant.value().substring(1);
        return "write options: {" + meant.name() + (given.isEmpty() ? "" : ": " + given) + "} for the engine";
    }
}
