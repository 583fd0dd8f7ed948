package dev.glomers.runner.experiment;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.runner.archive.CellStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A case of the built-in experiment with the Gossip Glomers challenges, from which the key {@code challenge} lets a
 * user's case begin.
 *
 * @param entries its workload, options and expectations. They all have the position of the user's key
 */
public record ChallengeCase(String name, Yaml.Mapping entries) {
    public static final String KEY = "challenge";

    static final String FILE = "gossip-glomers.yaml";
    private static final String ALL = "all";
    private static final Pattern NAME = Pattern.compile("[0-9][A-Za-z-]*|" + ALL);
    private static final Map<String, List<String>> IDS_BY_WORKLOAD = Map.of(
            "echo", List.of("1"),
            "unique-ids", List.of("2"),
            "broadcast", List.of("3a", "3b", "3c", "3d", "3e", "3de"),
            "g-counter", List.of("4"),
            "kafka", List.of("5a", "5b", "5c"),
            "txn-rw-register", List.of("6a", "6b", "6c"));

    /** Whether a word has the form of a value of the key. Only {@link #read} knows whether there is such a challenge. */
    public static boolean looksLikeName(String word) {
        return NAME.matcher(word).matches();
    }

    /** Whether a test has the id and the workload of a challenge. */
    public static boolean isChallenge(Cell cell) {
        return IDS_BY_WORKLOAD.getOrDefault(cell.workload(), List.of()).contains(Cell.challengeOf(cell.name()));
    }

    /** The cases that a value of the key names. Each mistake is reported, and names none. */
    static List<ChallengeCase> read(Yaml value, ExperimentFiles files) {
        String expected = ExperimentKeys.expected(KEY);
        List<ChallengeCase> official =
                readOfficial(value.position(), files.bundled().resolve(FILE));
        Map<String, ChallengeCase> named = new LinkedHashMap<>();
        for (Yaml item : value instanceof Yaml.Sequence ? value.asList(expected) : List.of(value)) {
            item.asValue(expected)
                    .ifPresent(word -> matching(word, official).forEach(each -> named.put(each.name, each)));
        }
        return List.copyOf(named.values());
    }

    private static List<ChallengeCase> matching(Yaml.Scalar word, List<ChallengeCase> official) {
        List<ChallengeCase> found = official.stream()
                .filter(each -> word.text().equals(ALL) || Cell.isOf(each.name, word.text()))
                .toList();
        if (found.isEmpty() && !official.isEmpty()) {
            word.refuse(
                    "one of " + String.join(", ", ids(official)) + ", a number such as 3, or " + ALL,
                    fix(word, official));
        }
        return found;
    }

    private static String fix(Yaml.Scalar word, List<ChallengeCase> official) {
        if (word.text().contains(",")) {
            return Yaml.Fixes.toList(word);
        }
        List<String> meant = ids(official.stream()
                .filter(each -> each.workload().text().equals(word.text())
                        || Cell.challengeOf(each.name).equalsIgnoreCase(Cell.challengeOf(word.text())))
                .toList());
        return meant.isEmpty() ? "" : "did you mean " + String.join(" or ", meant) + "?";
    }

    private static List<ChallengeCase> readOfficial(Yaml.Position position, Path file) {
        Optional<Yaml> document;
        try {
            document = new YamlReader(position).read(Files.readString(file));
        } catch (IOException e) {
            position.refuse(
                    "that " + file + " can't be read", "the challenges that come with Glomers", "install it again");
            return List.of();
        }
        List<ChallengeCase> cases = new ArrayList<>();
        document.flatMap(yaml -> yaml.asMap("an experiment in " + file)).ifPresent(root -> {
            for (Yaml.Mapping each : CasesOfFile.withoutNodes(ExperimentKeys.items(root, "cases"))) {
                cases.add(new ChallengeCase(
                        each.text("name", "a name").orElse(""), each.over(root.only(Parameters.WORKLOAD::equals))));
            }
        });
        return cases;
    }

    private static List<String> ids(List<ChallengeCase> cases) {
        return cases.stream()
                .map(each -> Cell.challengeOf(each.name))
                .distinct()
                .toList();
    }

    /** The question of an experiment that has none of its own. */
    static String question(List<ChallengeCase> cases, boolean isChanged) {
        List<String> ids = ids(cases);
        return "Do the nodes pass " + (isChanged ? "a variation of " : "")
                + (ids.size() == 1 ? "challenge " : "the challenges ") + Enumeration.and(ids) + "?";
    }

    Yaml.Scalar workload() {
        return (Yaml.Scalar) entries.get(Parameters.WORKLOAD).orElseThrow();
    }

    /** Reports a workload beside the key {@code challenge}, unless it is the challenge's own. */
    void checkWorkload(Yaml.Mapping beside) {
        beside.get(Parameters.WORKLOAD)
                .filter(given -> !(given instanceof Yaml.Scalar scalar
                        && scalar.text().equals(workload().text())))
                .ifPresent(given ->
                        given.refuse(workload().text() + ", the workload of " + name, "remove workload, or challenge"));
    }

    /** Adds a note to each of a case's cells that is not the official test. The notes are equal, so screens show one. */
    List<Cell> withNotes(List<Cell> cells, List<ExpectationReader.Group> officialLimits) {
        List<Set<String>> changes =
                cells.stream().map(cell -> changesIn(cell, officialLimits)).toList();
        List<String> all = changes.stream().flatMap(Set::stream).distinct().toList();
        List<Cell> noted = new ArrayList<>(cells);
        for (int i = 0; i < cells.size(); i++) {
            if (!changes.get(i).isEmpty()) {
                noted.set(i, cells.get(i).withNote(note("the experiment changes " + Enumeration.and(all))));
            }
        }
        return noted;
    }

    static String note(String reason) {
        return "This is not the official challenge, because " + reason + ".";
    }

    private Set<String> changesIn(Cell cell, List<ExpectationReader.Group> officialLimits) {
        Set<String> changes = new LinkedHashSet<>();
        Yaml.Mapping options = new Yaml.Mapping(entries.position(), ExperimentKeys.entries(entries, "options"));
        for (TestOption option : TestOption.values()) {
            String official = options.text(option.label(), "a value").orElse(option.defaultValue());
            if (OptionOverrides.changesTest(cell, option, official)) {
                changes.add(option.label());
            }
        }
        if (!cell.workload().equals(workload().text()) || cell.hasScenario()) {
            changes.add("the requests");
        }
        if (!cell.expectations().contains(new Expectation.Verdict(CellStatus.VALID))) {
            changes.add("the expected verdict");
        }
        officialLimits.stream()
                .filter(limit -> limit.expectation()
                        .filter(cell.expectations()::contains)
                        .isEmpty())
                .forEach(limit -> changes.add("the limit on " + limit.metric()));
        return changes;
    }
}
