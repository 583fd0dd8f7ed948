package dev.glomers.runner.experiment;

import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.RunManifest.PublishedRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A case, from which {@link CellMaker} makes cells, unless the matrix has its workload or node. A run has a seed, a
 * repeat or neither.
 *
 * @param fixesSeeds whether the experiment says how many seeds the case has, or plays a scenario
 * @param officialLimits those of the challenge, including any that the experiment has replaced
 */
record Case(
        Yaml.Position position,
        String name,
        Optional<Yaml.Scalar> workload,
        Optional<Node> node,
        Optional<CaseScenario> scenario,
        SortedMap<String, Yaml.Scalar> options,
        Matrix matrix,
        List<Map<String, String>> runs,
        boolean fixesSeeds,
        Optional<Duration> timeout,
        List<ExpectationReader.Group> expectations,
        List<PublishedRecord> records,
        TuneReader tune,
        ReportKey report,
        Optional<ChallengeCase> challenge,
        List<ExpectationReader.Group> officialLimits) {
    /**
     * The node of a case, before the matrix sets further arguments. The {@code spec} has none of the arguments by name.
     */
    record Node(Yaml.Scalar written, NodeSpec spec, SortedMap<String, Yaml.Scalar> arguments) {
        static Node missing(Yaml.Position position, String why) {
            NodeSpec none = new NodeSpec.Missing(CellStatus.NOT_HANDED_IN, why);
            return new Node(new Yaml.Scalar(position, "", Yaml.Kind.NULL), none, new TreeMap<>());
        }
    }
}
