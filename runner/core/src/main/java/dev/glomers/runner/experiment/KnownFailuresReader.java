package dev.glomers.runner.experiment;

import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.history.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads {@code known-failures.yaml}, which is in the same directory as its experiments. */
public final class KnownFailuresReader {
    public static final String FILE = "known-failures.yaml";
    private static final String EXAMPLE =
            "begin with - cell: strategy=star and, below it, signature, why and since; glomers hunt prints what to write";

    private KnownFailuresReader() {}

    /** @param entries those for the experiment */
    public record Result(List<KnownEntry> entries, List<Problem> problems) {}

    /** The known failures of an experiment in a file; none if the file is not there. */
    public static Result of(Experiment experiment, Path file) {
        try {
            String text = Files.notExists(file) ? "" : TextFile.read(file, 4 * YamlReader.MAX_CHARACTERS);
            return text.lines().allMatch(line -> line.isBlank() || line.startsWith("#"))
                    ? new Result(List.of(), List.of())
                    : read(file, text, experiment.name());
        } catch (IOException e) {
            return new Result(List.of(), List.of(ExperimentFiles.unreadable(file, e)));
        }
    }

    private static Result read(Path file, String text, String experiment) {
        Problems problems = new Problems(file.toString());
        List<KnownEntry> entries = new YamlReader(problems)
                .read(text).map(list -> list.asList("a list of known failures", EXAMPLE)).stream()
                        .flatMap(List::stream)
                        .flatMap(item -> entry(item, file, experiment).stream())
                        .toList();
        return new Result(entries, problems.inOrder());
    }

    /** The entry; empty if it is wrong, or for another experiment. */
    private static Optional<KnownEntry> entry(Yaml item, Path file, String experiment) {
        if (!(item instanceof Yaml.Mapping entry)) {
            return item.refuse("a map of cell, signature, why and since", EXAMPLE);
        }
        entry.allowOnly(ExperimentKeys.KNOWN_FAILURE.names());
        Optional<String> name = entry.text("experiment", "an experiment's name");
        Optional<String> kind = entry.text("kind", "the kind of failure, as glomers hunt names it");
        Optional<String> signature = entry.text("signature", "the signature of a failure, as glomers hunt prints it");
        Optional<Long> seed = entry.get("seed").flatMap(value -> value.asNumber(0, Long.MAX_VALUE / 16));
        Path directory = file.toAbsolutePath().resolveSibling("");
        Optional<CaseScenario> scenario = entry.get("scenario").flatMap(value -> CaseScenario.read(directory, value));
        long ways = Stream.of("signature", "kind", "seed", "scenario")
                .filter(entry::has)
                .count();
        // A signature beside a test says for which of the test's failures the entry was written.
        boolean isTestWithSignature = ways == 2 && entry.has("signature") && !entry.has("kind");
        if (ways != 1 && !isTestWithSignature) {
            String found = ways == 0 ? "nothing that says what fails" : "more than one way to say what fails";
            entry.position().refuseWhole(found, "one of signature, kind, seed and scenario", "");
        }
        Optional<String> why = required(entry, "why", "the reason, or a link to it");
        Optional<String> since = required(entry, "since", "a date or a version");
        Optional<String> cell = entry.text("cell", "a configuration's id, case or challenge, with * for anything");
        if (!name.orElse(experiment).equals(experiment) || why.isEmpty() || since.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new KnownEntry(
                file.toString(),
                item.at(),
                cell.orElse("*"),
                signature,
                kind,
                seed,
                scenario.map(CaseScenario::file),
                why.get(),
                since.get()));
    }

    private static Optional<String> required(Yaml.Mapping entry, String key, String expected) {
        return entry.required(key, "the key " + key + ": " + expected, "").flatMap(value -> value.asText(expected));
    }

    /**
     * A failure that cells are known to have. It has a signature, a kind, or a seed or a scenario that shows it. In {@code cell}, *
     * is anything.
     */
    public record KnownEntry(
            String file,
            Location at,
            String cell,
            Optional<String> signature,
            Optional<String> kind,
            Optional<Long> seed,
            Optional<Path> scenario,
            String why,
            String since) {
        public Problem unplayable(String why) {
            return new Problem(
                    file, at, "", "a test that cannot be replayed (" + why + ")", "one that glomers hunt found", "");
        }

        /** Such as {@code known-failures.yaml:3}. */
        public String location() {
            return file + ":" + at.line();
        }

        /** The signature or the kind; empty if the entry names only a test. */
        public Optional<String> failure() {
            return signature.or(() -> kind);
        }

        /** The entry in a few words: {@code strategy=star: seed 42}. */
        public String words() {
            String what = signature
                    .or(() -> kind)
                    .or(() -> scenario.map(Path::getFileName).map(Path::toString))
                    .orElseGet(() -> "seed " + seed.orElse(0L));
            return cell.equals("*") ? what : cell + ": " + what;
        }
    }
}
