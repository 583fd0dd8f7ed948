package dev.glomers.runner.experiment;

import dev.glomers.bench.input.lookup.CaseWorkload;
import dev.glomers.bench.input.lookup.WrittenWorkloads;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunManifest.PublishedRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Reads the cases of one experiment. If none has a node, it is {@code nodeless} from that position: one mistake, not one
 * for each.
 */
record CaseReader(
        WorkloadFiles workloadFiles,
        SubmissionReader submissionReader,
        MatrixReader matrixReader,
        ExpectationReader expectationReader,
        Optional<SystemKeys> system,
        Optional<Yaml.Position> nodeless,
        boolean hasNodes,
        boolean needsNode) {
    private static final long MAX_RUNS = 100_000;
    private static final Pattern ADDRESS = Pattern.compile("https://[A-Za-z0-9.-]+(/[\\x21-\\x7e&&[^\"<>]]*)?");
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,15}) *\\.\\. *([0-9]{1,15})");

    private static final Map<String, String> SET_ELSEWHERE = WordTable.read(CaseReader.class, "elsewhere.txt");

    /**
     * The absolute paths of the files in which workloads can be written out. They differ from the experiment's own file
     * if it takes its cases from another experiment.
     */
    record WorkloadFiles(Path shared, Path ofCases) {}

    /** @param shared the experiment's entries for all cases */
    Case read(CaseEntry entry, Yaml.Mapping shared) {
        String name = entry.name();
        Yaml.Mapping own = entry.own().only(ExperimentKeys::isOfCases);
        Optional<ChallengeCase> challenge = entry.challenge();
        Yaml.Mapping all = own.over(shared);
        Matrix matrix = matrixReader.read(shared, own);
        SortedMap<String, Yaml.Scalar> options = options(shared);
        if (own.has(SystemKeys.FAULTS)) {
            options.remove(TestOption.NEMESIS_TARGETS.label());
        }
        options.putAll(options(own));
        challenge.ifPresent(official -> options(official.entries()).forEach(options::putIfAbsent));
        List<ExpectationReader.Group> officialLimits = challenge
                .map(official -> expectationReader.read(official.entries()))
                .orElse(List.of());
        Optional<CaseScenario> scenario =
                all.get("scenario").flatMap(value -> CaseScenario.read(submissionReader.folder(), value));
        scenario.ifPresent(played -> played.refuse(matrix));
        return new Case(
                own.position(),
                name,
                challenge
                        .map(ChallengeCase::workload)
                        .or(() -> all.get("workload").map(value -> workload(value, own.has("workload") ? name : ""))),
                node(all, name, own.has("node")),
                scenario,
                options,
                matrix,
                runs(all),
                all.has("repeats") || all.has("seeds") || scenario.isPresent(),
                all.get("timeout").flatMap(Yaml::asDuration),
                withOfficialLimits(name, expectations(shared, own), officialLimits),
                ExperimentKeys.items(all, "records").stream()
                        .flatMap(item -> item.asMap("a map of metric, value and by").stream())
                        .flatMap(entries -> record(entries).stream())
                        .toList(),
                TuneReader.read(all, matrixReader),
                ReportKey.read(shared, own),
                challenge,
                officialLimits);
    }

    private Optional<Case.Node> node(Yaml.Mapping all, String caseName, boolean isOwn) {
        Optional<Yaml> node = all.get("node");
        if (system.isPresent()) {
            node.ifPresent(
                    beside -> all.key("node").refuse("node beside services", "one of them", "make the node a service"));
            return system.map(SystemKeys::node);
        }
        if (hasNodes) {
            String expected = "one of them, since every configuration is made for each of nodes";
            String fix = "remove node, or give it a name in nodes";
            node.ifPresent(beside -> all.key("node").refuse("node beside nodes", expected, fix));
            return Optional.empty();
        }
        if (node.isEmpty() && needsNode) {
            String fix = "add node: broadcast for an example node, or node: ./your-node";
            nodeless.orElse(all.position()).refuseWhole("no node", "the key node", fix);
        }
        // With a mistake in it, which is reported, the rest of the case may still have others.
        String why = node.isEmpty() ? "The experiment has no node for it." : "Its node can't run.";
        String name = isOwn && !caseName.isEmpty() ? caseName : NodeSetup.UNNAMED;
        return node.flatMap(value -> submissionReader.readSingle(name, value, caseName))
                .or(() -> Optional.of(Case.Node.missing(all.position(), why)));
    }

    /**
     * The workload's name, or the position of its definition. The text is empty for anything else, so that the problem is
     * reported only once.
     *
     * @param caseName the case in which the value is written; empty if it is at the top of the file
     */
    private Yaml.Scalar workload(Yaml value, String caseName) {
        if (value instanceof Yaml.Mapping) {
            Path file = caseName.isEmpty() ? workloadFiles.shared() : workloadFiles.ofCases();
            if (!WrittenWorkloads.installed().isDefinition(value, file.resolveSibling(""))) {
                return new Yaml.Scalar(value.position(), "", Yaml.Kind.NULL);
            }
            String name = caseName.isEmpty() ? file.toString() : new CaseWorkload(file.toString(), caseName).flag();
            return new Yaml.Scalar(value.position(), name, Yaml.Kind.TEXT);
        }
        String fix = value instanceof Yaml.Sequence ? "several go into matrix: {workload: [echo, broadcast]}" : "";
        return value.asValue(ExperimentKeys.expected("workload"), fix)
                .orElse(new Yaml.Scalar(value.position(), "", Yaml.Kind.NULL));
    }

    private SortedMap<String, Yaml.Scalar> options(Yaml.Mapping entries) {
        SortedMap<String, Yaml.Scalar> options = new TreeMap<>();
        ExperimentKeys.entries(entries, "options").forEach((name, entry) -> {
            if (TestOption.of(name).isPresent()) {
                String fix = entry.value() instanceof Yaml.Sequence ? fixForList(name) : "";
                entry.value().asValue("a single value", fix).ifPresent(value -> options.put(name, value));
            } else if (SET_ELSEWHERE.containsKey(name)) {
                String expected = "one of " + String.join(", ", TestOption.labels());
                entry.key().refuse("a flag that is not set here", expected, String.valueOf(SET_ELSEWHERE.get(name)));
            } else if (!ExperimentKeys.isMisplaced(name, entry.key(), "options")) {
                Optional<TestOption> meant = Parameters.optionMeantBy(name);
                String hint = meant.map(option -> "did you mean " + option.label() + "?")
                        .orElse("");
                entry.key().refuseKey(TestOption.labels(), hint);
            }
        });
        entries.get(SystemKeys.FAULTS).ifPresent(faults -> {
            for (TestOption replaced : List.of(TestOption.NEMESIS, TestOption.NEMESIS_TARGETS)) {
                Optional.ofNullable(options.get(replaced.label()))
                        .ifPresent(
                                given -> given.refuse(replaced.label() + " beside faults", "one of them", "remove it"));
            }
            options.putAll(SystemKeys.faultOptions(
                    faults, system.map(SystemKeys::names).orElse(List.of())));
        });
        return options;
    }

    private static String fixForList(String option) {
        String each = "write it below matrix, to run with each of the values";
        return option.equals(TestOption.NEMESIS.label())
                ? "write \"partition, kill\" for several at once; or " + each
                : each;
    }

    private static List<Map<String, String>> runs(Yaml.Mapping all) {
        Optional<Yaml> seeds = all.get("seeds");
        Optional<Yaml> repeats = all.get("repeats");
        if (seeds.isPresent() && repeats.isPresent()) {
            String fix = "remove repeats: each seed is a run of its own already";
            all.key("seeds").refuse("seeds beside repeats", "one of them", fix);
        }
        if (seeds.isPresent()) {
            return seeds(seeds.get());
        }
        long count = repeats.flatMap(value -> value.asNumber(1, MAX_RUNS)).orElse(1L);
        // A single test needs no number.
        return count == 1 ? List.of(Map.of()) : runs("repeat", 1, count);
    }

    private static List<Map<String, String>> runs(String parameter, long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(number -> Map.of(parameter, Long.toString(number)))
                .toList();
    }

    private static List<Map<String, String>> seeds(Yaml value) {
        if (value instanceof Yaml.Scalar scalar && scalar.text().contains("..")) {
            Matcher range = RANGE.matcher(scalar.text().strip());
            long first = range.matches() ? Long.parseLong(range.group(1)) : 0;
            long last = range.matches() ? Long.parseLong(range.group(2)) : -1;
            if (last < first || last - first >= MAX_RUNS) {
                value.refuse("a range of at most " + MAX_RUNS + " seeds such as 1..100", "");
                return List.of(Map.of());
            }
            return runs("seed", first, last);
        }
        Set<Long> seeds = new LinkedHashSet<>();
        for (Yaml item : value.asList(ExperimentKeys.expected("seeds"), fixForSeeds(value))) {
            Optional<Long> seed = item.asNumber(0, Long.MAX_VALUE >> 12);
            if (seed.isPresent() && !seeds.add(seed.get())) {
                item.refuse("the seed " + seed.get() + " a second time", "each seed once", "");
            }
        }
        return seeds.stream().flatMap(seed -> runs("seed", seed, seed).stream()).toList();
    }

    private static String fixForSeeds(Yaml value) {
        String text = value instanceof Yaml.Scalar scalar ? scalar.text().strip() : "";
        if (text.matches("[0-9]+")) {
            return "write 1.." + text + " for that many seeds, or [" + text + "] for that one seed";
        }
        return text.matches("[0-9]+ *- *[0-9]+")
                ? "write " + text.replaceFirst(" *- *", "..")
                : Yaml.Fixes.toList(value);
    }

    /** The shared ones, without those of a metric that the case itself limits for all its cells; then its own. */
    private List<ExpectationReader.Group> expectations(Yaml.Mapping shared, Yaml.Mapping own) {
        List<ExpectationReader.Group> special = expectationReader.read(own);
        Set<String> limited = special.stream()
                .filter(each -> each.when().isEmpty())
                .map(ExpectationReader.Group::metric)
                .collect(Collectors.toSet());
        List<ExpectationReader.Group> all = expectationReader.read(shared);
        all.removeIf(general -> limited.contains(general.metric()));
        all.addAll(special);
        return all;
    }

    /** The user's limit on a metric replaces the challenge's even if it has a {@code when}, which can thus narrow it. */
    private static List<ExpectationReader.Group> withOfficialLimits(
            String caseName, List<ExpectationReader.Group> given, List<ExpectationReader.Group> official) {
        List<ExpectationReader.Group> all = new ArrayList<>(official);
        all.removeIf(limit -> given.stream()
                .anyMatch(each -> each.isForCase(caseName) && each.metric().equals(limit.metric())));
        all.addAll(given);
        return all;
    }

    /**
     * Reads one of {@code records}: a measurement that others have published, which the report compares with those of
     * the run.
     */
    private static Optional<PublishedRecord> record(Yaml.Mapping entries) {
        entries.allowOnly(ExperimentKeys.RECORD.names());
        Optional<Metric> metric = required(entries, "metric").flatMap(MetricNames::read);
        Optional<Yaml> value = required(entries, "value");
        Optional<Double> measurement = metric.flatMap(of -> value.flatMap(it -> it.asParsed(
                "a number " + (of.unit() == Metric.Unit.MILLIS ? "with its unit such as 764 ms" : "such as 1.92"),
                text -> Limit.figure(text, of))));
        Optional<String> by = required(entries, "by").flatMap(it -> it.asText("a string"));
        String note = entries.text("note", "a string").orElse("");
        String source = entries.get("source").flatMap(CaseReader::source).orElse("");
        return measurement.isEmpty() || by.isEmpty()
                ? Optional.empty()
                : Optional.of(new PublishedRecord(metric.get().label(), measurement.get(), by.get(), note, source));
    }

    private static Optional<String> source(Yaml value) {
        Optional<String> text = value.asText("an https address");
        return text.filter(it -> !ADDRESS.matcher(it).matches()).isEmpty()
                ? text
                : value.refuse(
                        "an address that begins with https://", "remove the key if there is none, and say so in note");
    }

    private static Optional<Yaml> required(Yaml.Mapping entries, String key) {
        return entries.required(
                key, "the key " + key, "add it, as in {metric: msgs-per-op, value: 1.92, by: teivah/gossip-glomers}");
    }
}
