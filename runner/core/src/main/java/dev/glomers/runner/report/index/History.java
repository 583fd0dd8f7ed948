package dev.glomers.runner.report.index;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Ancestry;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Reuse;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.TestedCommits;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.Alternative;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.ProvenanceLines;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All runs of an experiment with one node whose metrics can be compared, because they had the same engine and clock.
 *
 * @param runs oldest first, but each commit before its known descendants
 */
public record History(List<Entry> runs) {
    private static final int MAX_SUBJECT_LENGTH = 72;

    /** One run, with the repeats of each configuration by its id, which stays the same when a fixed option changes. */
    public record Entry(ListedRun listed, Run run, Map<String, List<CellRecord>> configurations) {
        private static Entry of(ListedRun listed, Run run) {
            return new Entry(
                    listed,
                    run,
                    CellGroup.by(run.cells(), cell -> CellGroup.idWithoutRepetition(cell.id(), cell.parameters())));
        }

        /** What the runs of a history share: {@code on Maelstrom (in Docker) in virtual time}. */
        String setting() {
            String stored = listed.summary().engine();
            String engine =
                    listed.isOnMaelstrom() ? " (" + EngineNames.place(stored).orElse(stored) + ") " : " ";
            return SafeText.visible(("on " + listed.harness() + engine
                                    + RunClock.of(run.manifest()).phrase())
                            .strip()
                    + (listed.summary().isQuick() ? ", with --quick" : ""));
        }

        public List<CellRecord> repeats(String configuration) {
            return configurations.getOrDefault(configuration, List.of());
        }

        public boolean hasFailed(String configuration) {
            return repeats(configuration).stream().anyMatch(CellRecord::showsBrokenNodes);
        }

        /** The values that are judged, or else what the failed tests have measured. */
        public Sample shown(String configuration, Metric metric) {
            Sample judged = Alternative.sample(repeats(configuration), metric);
            return judged.size() > 0 ? judged : Sample.of(repeats(configuration), metric);
        }

        /** The commit and the user's label, or else the run's id. */
        public String version() {
            String version = ProvenanceLines.inWords(listed.summary().provenance());
            return SafeText.visible(version.isEmpty() ? run.manifest().runId() : version);
        }

        public String versionWithSubject() {
            return version() + subject();
        }

        /** A space and the subject of the commit in brackets; empty if it is not known. */
        private String subject() {
            return ProvenanceLines.ofCommit(listed.summary().provenance(), RunManifest.SUBJECT)
                    .map(subject -> " (" + SafeText.at(subject, MAX_SUBJECT_LENGTH) + ")")
                    .orElse("");
        }

        /** Empty unless all nodes of the run have the same commit. */
        private Optional<Ancestry> ancestry() {
            SortedMap<String, String> provenance = listed.summary().provenance();
            return new TestedCommits(provenance).ofAllNodes().map(commit -> Ancestry.in(provenance, commit.hash()));
        }

        /** {@code 20270103T132422Z, my-node 3f2a91c, "before" (Send batches)}. */
        public String label() {
            String version = ProvenanceLines.inWords(listed.summary().provenance());
            return SafeText.visible(run.manifest().runId() + (version.isEmpty() ? "" : ", " + version)) + subject();
        }
    }

    /**
     * The histories with at least two runs. That with the newest run comes first.
     *
     * @param newestFirst the runs of one node, as {@link TestedNodes#divide} finds them
     */
    public static List<History> of(List<ListedRun> newestFirst) {
        List<Entry> all = newestFirst.parallelStream()
                .filter(any -> newestFirst.size() > 1)
                .flatMap(listed -> listed.measurements().map(run -> Entry.of(listed, run)).stream())
                .toList();
        Collection<List<Entry>> alike = CellGroup.by(all, Entry::setting).values();
        alike.forEach(Collections::reverse);
        return alike.stream()
                .filter(runs -> runs.size() > 1)
                .map(History::byAncestry)
                .toList();
    }

    /** Moves a run only if an earlier run has tested a known descendant of its commit. It then stands before the first of these. */
    private static History byAncestry(List<Entry> oldestFirst) {
        List<Entry> runs = new ArrayList<>();
        List<Optional<Ancestry>> commits = new ArrayList<>();
        for (Entry run : oldestFirst) {
            Optional<Ancestry> commit = run.ancestry();
            int place = 0;
            while (place < runs.size() && !isAncestor(commit, commits.get(place))) {
                place++;
            }
            runs.add(place, run);
            commits.add(place, commit);
        }
        return new History(runs);
    }

    private static boolean isAncestor(Optional<Ancestry> first, Optional<Ancestry> second) {
        return first.isPresent() && second.isPresent() && first.get().isAncestorOf(second.get());
    }

    /** The indexes of the runs, without those that only reuse the tests which the run before them has for this configuration. */
    IntStream observing(String configuration) {
        IntFunction<List<String>> origins = index -> runs.get(index).repeats(configuration).stream()
                .map(test -> Reuse.originOf(runs.get(index).run(), test) + " " + test.seed() + " " + test.grade())
                .toList();
        return IntStream.range(0, runs.size())
                .filter(index -> index == 0 || !origins.apply(index).equals(origins.apply(index - 1)));
    }

    /** The steps of the verdicts, and those of these metrics. */
    public List<RunStep> steps(List<Metric> metrics) {
        Stream<RunStep> ofVerdicts =
                configurations().stream().flatMap(id -> new VerdictSteps(this, id).find().stream());
        return Stream.concat(ofVerdicts, new StepSearch(this).find(metrics).stream())
                .toList();
    }

    /** The parameters of a configuration that differ between two runs, as in {@code latency 100 ms → 150 ms}. */
    List<String> changedOptions(String configuration, int previous, int run) {
        CellRecord before = runs.get(previous).repeats(configuration).get(0);
        CellRecord after = runs.get(run).repeats(configuration).get(0);
        return Stream.of(before, after)
                .flatMap(cell -> cell.parameters().keySet().stream())
                .distinct()
                .filter(name -> !CellGroup.REPETITION.contains(name) && Axes.varies(List.of(before, after), name))
                .map(name -> SettingWords.change(name, Axes.value(before, name), Axes.value(after, name)))
                .toList();
    }

    /** {@code 30 runs on the simulator}. */
    public String heading() {
        return Plural.of(runs.size(), "run") + " " + runs.get(0).setting();
    }

    /** The cases of the newest run, or of an earlier one if the newest ran only some of its configurations. */
    public List<CaseSummary> cases() {
        Entry widest = runs.get(runs.size() - 1);
        for (int index = runs.size() - 2; index >= 0; index--) {
            Set<String> earlier = runs.get(index).configurations().keySet();
            if (earlier.size() > widest.configurations().size()
                    && earlier.containsAll(widest.configurations().keySet())) {
                widest = runs.get(index);
            }
        }
        return CaseSummary.of(Variation.of(widest.run()));
    }

    /** The metrics of the experiment's report. */
    public List<Metric> reportedMetrics() {
        return cases().stream()
                .flatMap(summary -> summary.metrics().stream())
                .distinct()
                .toList();
    }

    /** Those of the report, and then those that {@code compare} judges. */
    public List<Metric> metrics() {
        return Stream.concat(reportedMetrics().stream(), Metric.key().stream())
                .distinct()
                .toList();
    }

    public List<String> configurations() {
        return runs.stream()
                .flatMap(run -> run.configurations().keySet().stream())
                .distinct()
                .toList();
    }

    /** The indexes of at most so many runs: the first and the last, both sides of the newest steps, and others at even distances. */
    public List<Integer> thinned(int count, List<RunStep> steps) {
        Stream<Integer> atSteps = steps.stream()
                .map(RunStep::run)
                .sorted(Comparator.reverseOrder())
                .flatMap(run -> Stream.of(run, run - 1));
        Stream<Integer> even =
                IntStream.range(0, count).mapToObj(index -> (int) ((count - 1L - index) * runs.size() / count));
        return Stream.of(Stream.of(0, runs.size() - 1), atSteps, even)
                .flatMap(Function.identity())
                .distinct()
                .limit(count)
                .sorted()
                .toList();
    }
}
