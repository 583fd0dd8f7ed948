package dev.glomers.runner.experiment;

import dev.glomers.bench.input.secret.FileSecrets;
import dev.glomers.bench.input.secret.HiddenValues;
import dev.glomers.bench.input.system.SystemDescription;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.text.Plural;
import dev.glomers.protocol.Programs;
import dev.glomers.runner.support.WriteCoverage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the parsed YAML of one experiment file into an {@link Experiment}, and reports its mistakes. */
final class ExperimentDocument {
    static final String RACE_TESTS = "race-tests";
    private static final String BUILD_TIMEOUT = "build-timeout";

    /** Keys that begin with this are only for anchors. */
    private static final String FOR_ANCHORS = "x-";

    /** Lists of the experiment that are read again for each case. */
    private static final List<String> REPEATED = List.of("exclude", "include", "expectations");

    private static final long MAX_REPEATED = 1_000_000;

    private final ExperimentFiles files;
    private final boolean needsNodes;
    private final SubmissionReader submissionReader;
    private final CaseReader.WorkloadFiles workloadFiles;
    private final Path file;
    private final Path directory;
    private final CasesOfFile others;
    private final Yaml.Mapping root;
    private final Yaml.Mapping entries;
    private final Optional<Map<String, NodesReader.Submission>> nodes;
    private final Parameters parameters;
    private final Optional<SystemKeys> system;
    private final MatrixReader matrixReader;

    ExperimentDocument(ExperimentReader reader, Path file, Yaml.Mapping root) {
        this.root = root;
        FileSecrets.note(root, Optional.of(file));
        files = reader.files();
        needsNodes = reader.needsNodes();
        this.file = file;
        directory = Objects.requireNonNull(file.toAbsolutePath().getParent(), "a file is in a directory");
        others = reader.followsCases()
                ? CasesOfFile.in(root, new ExperimentReader(reader.files(), false, needsNodes), directory)
                : new CasesOfFile(root, "", Optional.empty());
        Path own = file.toAbsolutePath().normalize();
        Path ofCases = others.file().orElse(own);
        workloadFiles = new CaseReader.WorkloadFiles(root.has("workload") ? own : ofCases, ofCases);
        entries = others.entries().only(key -> !key.startsWith(FOR_ANCHORS));
        Yaml limit = ExperimentKeys.EXPERIMENT.valueIn(entries, BUILD_TIMEOUT);
        submissionReader = new SubmissionReader(
                new NodeReader(directory.normalize()), limit.asDuration().orElse(Duration.ZERO));
        nodes = entries.get("nodes").map(new NodesReader(submissionReader)::read);
        system = SystemKeys.of(SystemDescription.isIn(root) ? own : ofCases, entries);
        if (system.isPresent() && nodes.isPresent()) {
            entries.key("nodes").refuse("nodes beside services", "one of them", "vary the services in the matrix");
        }
        parameters = parameters();
        Stream<NodesReader.Submission> submissions = nodes.stream().flatMap(all -> all.values().stream());
        matrixReader = new MatrixReader(
                parameters, submissions.map(NodesReader.Submission::name).toList());
    }

    Experiment read(String name, String source, Problems problems) {
        entries.allowOnly(ExperimentKeys.EXPERIMENT.names(), parameters::location);
        Optional<String> question = question();
        Optional<Yaml.Mapping> amounts =
                entries.get("memory").flatMap(value -> value.asMap(ExperimentKeys.expected("memory")));
        amounts.ifPresent(map -> map.allowOnly(ExperimentKeys.MEMORY.names()));
        Experiment.MemoryRequest request =
                new Experiment.MemoryRequest(amount(amounts, "harness"), amount(amounts, "nodes"));
        WriteCoverage coverage = CoverageKey.read(entries);
        if (!coverage.allowsPass()) {
            int count = coverage.with(WriteCoverage.Status.NOT_TESTED).size();
            entries.key(CoverageKey.KEY)
                    .warn(
                            Plural.of(count, "writing operation") + " that the workload does not test",
                            "no hunt passes until you test them, or list them in skip below the key init");
        }
        List<Case> cases = cases(entries.only(ExperimentKeys::isOfCases));
        matrixReader.reportUnknownNames();
        List<Cell> cells = new CellMaker(
                        file.toAbsolutePath(), entries.position(), nodes, system, matrixReader.unknown())
                .cells(cases);
        if (entries.has(BUILD_TIMEOUT) && NodeSetup.toBuild(cells).isEmpty()) {
            entries.key(BUILD_TIMEOUT).warn("a key without effect", "it needs a node that is built");
        }
        String scenarios = cases.stream()
                .flatMap(each -> each.scenario().stream())
                .map(CaseScenario::comment)
                .distinct()
                .collect(Collectors.joining());
        List<ChallengeCase> challenges =
                cases.stream().flatMap(each -> each.challenge().stream()).toList();
        boolean isChanged = cells.stream().anyMatch(cell -> !cell.notes().isEmpty());
        Optional<Boolean> defaultRaceTests = challenges.isEmpty() ? Optional.empty() : Optional.of(system.isEmpty());
        boolean isCopy =
                challenges.isEmpty() && cases.size() > 1 && cells.stream().allMatch(ChallengeCase::isChallenge);
        boolean hasPrograms = cells.stream().anyMatch(cell -> cell.resolvedNode() instanceof NodeSpec.Command);
        if (isCopy && hasPrograms && !entries.has(RACE_TESTS)) {
            entries.position()
                    .warn("the challenges without a search for races", "add race-tests: true, or race-tests: false");
        }
        String shown = HiddenValues.hide(source, List.of(root));
        return new Experiment(
                name,
                file,
                shown
                        + HiddenValues.checksumLine(shown, List.of(root))
                        + others.comment()
                        + scenarios
                        + system.map(SystemKeys::comment).orElse(""),
                question.orElseGet(() -> challenges.isEmpty() ? "" : ChallengeCase.question(challenges, isChanged)),
                request,
                entries.get(RACE_TESTS).flatMap(this::raceTests).or(() -> defaultRaceTests),
                entries.get("nodes").filter(NodesReader::findsDirectories).isPresent(),
                coverage,
                cases.stream()
                        .filter(each -> !each.fixesSeeds())
                        .map(Case::name)
                        .toList(),
                SharedSeed.amongTwins(
                        cells, cell -> Optional.of(cell.resolvedNode()).filter(NodeSpec.Command.class::isInstance)),
                problems.warnings());
    }

    /** An experiment that names a challenge needs no question. */
    private Optional<String> question() {
        String sentence = "a sentence that says what the experiment asks";
        boolean namesChallenge = entries.has(ChallengeCase.KEY)
                || entries.get("cases").orElse(null) instanceof Yaml.Sequence cases
                        && cases.items().stream()
                                .anyMatch(item -> item instanceof Yaml.Mapping map && map.has(ChallengeCase.KEY));
        Optional<Yaml> value = namesChallenge
                ? entries.get("question")
                : entries.required("question", sentence, "begin the file with question: What do you want to know?");
        return value.flatMap(text -> text.asText(sentence));
    }

    private Optional<Boolean> raceTests(Yaml value) {
        Optional<Boolean> isWanted = value.asBoolean();
        return isWanted.orElse(false) && system.isPresent()
                ? value.refuse("true beside services", "a node", "to find races in services, set the option preempt")
                : isWanted;
    }

    private static Optional<Long> amount(Optional<Yaml.Mapping> amounts, String key) {
        return amounts.flatMap(map -> map.get(key))
                .flatMap(value -> value.asParsed(Mebibytes.EXPECTED, Mebibytes::parse));
    }

    private List<Case> cases(Yaml.Mapping shared) {
        Yaml.Mapping empty = new Yaml.Mapping(entries.position(), Map.of());
        if (!entries.has("cases") && !entries.has(ChallengeCase.KEY)) {
            return List.of(caseReader(List.of(), true).read(new CaseEntry("", shared, Optional.empty()), empty));
        }
        List<CaseEntry> cases = CaseEntry.of(entries.has("cases") ? caseItems() : List.of(empty), shared, files);
        List<String> names = cases.stream().map(CaseEntry::name).toList();
        long repeated = REPEATED.stream()
                .flatMap(key -> shared.get(key).stream())
                .mapToLong(value ->
                        value instanceof Yaml.Sequence all ? all.items().size() : 1)
                .sum();
        if (cases.size() * repeated > MAX_REPEATED) {
            entries.get("cases")
                    .orElse(entries)
                    .refuse(
                            cases.size() + " cases, each with all of " + String.join(", ", REPEATED),
                            "at most " + MAX_REPEATED + " of these in all cases together",
                            "split the experiment into several files");
            return List.of();
        }
        CaseReader reader = caseReader(
                names,
                shared.has("node") || cases.stream().anyMatch(each -> each.own().has("node")));
        List<Case> all = new ArrayList<>();
        long runs = 0;
        // With more, the maker of the cells refuses them all.
        for (int i = 0; i < cases.size() && runs <= Matrix.MAX_COMBINATIONS; i++) {
            Case next = reader.read(cases.get(i), shared);
            all.add(next);
            runs += next.runs().size();
        }
        return all;
    }

    private List<Yaml.Mapping> caseItems() {
        List<Yaml.Mapping> items = ExperimentKeys.items(entries, "cases").stream()
                .flatMap(item -> item.asMap("a map with a name").stream())
                .toList();
        items.forEach(item -> item.allowOnly(ExperimentKeys.CASE.names(), parameters::location));
        return items;
    }

    private CaseReader caseReader(List<String> names, boolean hasNode) {
        return new CaseReader(
                workloadFiles,
                submissionReader,
                matrixReader,
                new ExpectationReader(matrixReader, names),
                system,
                hasNode ? Optional.empty() : Optional.of(entries.position()),
                nodes.isPresent(),
                needsNodes);
    }

    /** Finds the programs and executables of all cases: their arguments are parameters, too. */
    private Parameters parameters() {
        Set<String> named = new LinkedHashSet<>();
        collectNodes("", entries, named);
        nodes.ifPresent(all -> all.values().forEach(node -> node.named().forEach(named::add)));
        List<String> programs =
                named.stream().filter(Programs.names()::contains).toList();
        return new Parameters(programs, programs.size() < named.size() || system.isPresent(), nodes.isPresent());
    }

    private void collectNodes(String key, Yaml value, Set<String> found) {
        if (value instanceof Yaml.Scalar scalar) {
            boolean isName = key.equals("node") || key.equals(Parameters.PROGRAM);
            boolean isPath =
                    key.equals("command") || key.equals("node") && scalar.text().contains("/");
            if (isPath || isName && Programs.names().contains(scalar.text())) {
                found.add(scalar.text());
            }
        } else if (value instanceof Yaml.Sequence sequence) {
            sequence.items().forEach(item -> collectNodes(key, item, found));
        } else if (value instanceof Yaml.Mapping mapping) {
            mapping.entries().forEach((inner, entry) -> collectNodes(inner, entry.value(), found));
        }
    }
}
