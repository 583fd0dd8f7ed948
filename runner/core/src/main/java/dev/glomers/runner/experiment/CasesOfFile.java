package dev.glomers.runner.experiment;

import dev.glomers.bench.input.StoredSecrets;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Cases of another experiment for this one's nodes, without its own. The comment has that file's text, for the archive.
 *
 * @param file the other experiment; empty if this one has cases of its own
 */
record CasesOfFile(Yaml.Mapping entries, String comment, Optional<Path> file) {
    private static final String CASES = "cases";
    /** The experiment that borrows the cases has its own nodes and its own question. */
    private static final List<String> NOT_BORROWED = List.of("node", ReportKey.KEY);

    private static final String EXPECTED = "a list of cases, or an experiment that has some";

    /** @param reader reads the other. It must not follow a name in there, or two files could name each other */
    static CasesOfFile in(Yaml.Mapping entries, ExperimentReader reader, Path directory) {
        CasesOfFile none = new CasesOfFile(entries, "", Optional.empty());
        if (!entries.has("nodes")
                || !(entries.get(CASES).orElse(null) instanceof Yaml.Scalar name)
                || name.kind() != Yaml.Kind.TEXT) {
            return none;
        }
        Optional<ExperimentFiles.Found> found = reader.files().find(name.text(), directory);
        if (found.isEmpty()) {
            Problem missing = reader.files().missing(name.text(), directory);
            name.refuse(name.describe() + ", and " + missing.found(), missing.expected(), missing.fix());
            return none;
        }
        found.get().warning().ifPresent(warning -> name.position().warn(warning.found(), warning.fix()));
        ReadResult read = reader.read(found.get().file());
        if (read instanceof ReadResult.Rejected rejected) {
            name.refuse(
                    name.describe() + ", which can't be read: "
                            + rejected.problems().get(0),
                    EXPECTED,
                    "");
            return none;
        }
        String source = ((ReadResult.Accepted) read).experiment().source();
        // The user sees only positions in this file, so all of the other's problems are here.
        Yaml.Mapping theirs = (Yaml.Mapping) new YamlReader(name.position())
                .read(StoredSecrets.reveal(source, Optional.empty(), found.get().file()))
                .orElseThrow();
        if (!(theirs.get(CASES).orElse(null) instanceof Yaml.Sequence cases)) {
            name.refuse(name.describe() + ", which has no list of cases", EXPECTED, "");
            return none;
        }
        Yaml list = new Yaml.Sequence(name.position(), List.copyOf(withoutNodes(cases.items())));
        return new CasesOfFile(
                new Yaml.Mapping(entries.position(), Map.of(CASES, new Yaml.Entry(name.position(), list)))
                        .over(entries.over(theirs.only(CasesOfFile::comesWithCases))),
                CaseScenario.comment("The cases of " + name.text(), source),
                Optional.of(found.get().file().toAbsolutePath().normalize()));
    }

    private static boolean comesWithCases(String key) {
        return key.equals(ExperimentDocument.RACE_TESTS)
                || ExperimentKeys.isOfCases(key) && !NOT_BORROWED.contains(key);
    }

    /** Cases of one challenge that differ only in their nodes become one. */
    static List<Yaml.Mapping> withoutNodes(List<Yaml> cases) {
        List<Yaml.Mapping> kept = new ArrayList<>();
        Set<Map<String, Yaml.Entry>> seen = new LinkedHashSet<>();
        for (Yaml each : cases) {
            Yaml.Mapping own = ((Yaml.Mapping) each).only(key -> !NOT_BORROWED.contains(key));
            Map<String, Yaml.Entry> test =
                    new LinkedHashMap<>(own.without("records").entries());
            if (own.get("name").orElse(null) instanceof Yaml.Scalar name) {
                String challenge = Cell.challengeOf(name.text());
                test.put(
                        "name",
                        new Yaml.Entry(own.key("name"), new Yaml.Scalar(name.position(), challenge, name.kind())));
            }
            if (seen.add(test)) {
                kept.add(own);
            }
        }
        return kept;
    }
}
