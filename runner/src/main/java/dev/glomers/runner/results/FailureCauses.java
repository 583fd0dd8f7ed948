package dev.glomers.runner.results;

import dev.glomers.bench.explain.LoggedErrors;
import dev.glomers.bench.explain.SilentNodes;
import dev.glomers.bench.nodelog.Panic;
import dev.glomers.bench.session.TestEvidence;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.checkers.advice.Warning.Kind;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the causes of a failure: nodes that were muted, crashed, logged an error, did not start or did not answer.
 */
public final class FailureCauses {
    public static final String MUTING_CONSEQUENCE = "All later output was ignored.";

    private final TestObservations observed;
    private final LoggedCauses logged;
    private final NodeLogs nodeLogs;
    private final SortedMap<String, Panic> panics;
    private final List<Warning> warnings;
    private final TestEvidence evidence;
    private @Nullable List<String> sentences;

    FailureCauses(TestObservations observed, TestEvidence evidence) {
        this.observed = observed;
        this.logged = observed.logged();
        this.nodeLogs = observed.nodeLogs();
        this.panics = nodeLogs.panics();
        this.warnings = observed.events();
        this.evidence = evidence;
    }

    /** All causes, the most important first: why the test ended early, then the muted nodes. */
    List<String> sentences() {
        if (sentences == null) {
            sentences = List.copyOf(gathered());
        }
        return sentences;
    }

    /** What our bench told the user, of a kind that is not among the sentences. */
    List<String> ofKind(Kind kind) {
        return warnings.stream()
                .filter(warning -> warning.kind() == kind)
                .map(Warning::text)
                .toList();
    }

    /** Whether this is one of the bench's warnings about nodes, which are among the sentences. */
    boolean isTold(String warning) {
        return warnings.stream().anyMatch(told -> Advice.sentence(told.text()).equals(Advice.sentence(warning)));
    }

    private Set<String> gathered() {
        Set<String> all = new LinkedHashSet<>(logged.earlyEnds());
        mainWarnings()
                .sorted(Comparator.comparing(Warning::kind))
                .map(this::told)
                .forEach(all::add);
        all.addAll(logged.mutings().texts());
        all.addAll(logged.unmatchedReplies());
        all.addAll(errors());
        if (logged.unmatchedReplies().isEmpty() && observed.scene().isPresent()) {
            SilentNodes.of(observed.scene().get(), nodes(), logged.isOfBench(), evidence.areServers())
                    .forEach(warning -> all.add(warning.text()));
        }
        all.remove("");
        return all;
    }

    private Stream<Warning> mainWarnings() {
        return warnings.stream().filter(warning -> warning.kind().compareTo(Kind.OTHER) < 0);
    }

    private String told(Warning warning) {
        return Advice.more(
                warning.text(),
                switch (warning.kind()) {
                    case CRASH -> nodeLogs.place(warning.node());
                    case LATE_START -> observed.context().meanwhile();
                    case MUTED -> MUTING_CONSEQUENCE;
                    default -> "";
                });
    }

    /** The first warning about muted nodes. */
    Optional<String> firstMuting() {
        Stream<String> ofBench = warnings.stream()
                .filter(warning -> warning.kind() == Kind.MUTED)
                .map(this::told);
        return Stream.concat(ofBench, logged.mutings().texts().stream()).findFirst();
    }

    /** All nodes that were muted. */
    public List<String> mutedNodes() {
        return Stream.of(evidence.muted().stream(), mutedByBench(), logged.mutings().nodes().stream())
                .flatMap(nodes -> nodes)
                .distinct()
                .toList();
    }

    /** The nodes that were muted for a bad line, according to the logs. */
    public List<String> nodesWithBadLines() {
        return Stream.concat(mutedByBench(), logged.mutings().withBadLines().stream())
                .distinct()
                .toList();
    }

    private Stream<String> mutedByBench() {
        return warnings.stream().filter(warning -> warning.kind() == Kind.MUTED).map(Warning::node);
    }

    /** A sentence for each error in the nodes' logs that belongs to no crash. Nodes with the same error share it. */
    private List<String> errors() {
        Set<String> crashed = panics.keySet().stream().filter(this::isToldOf).collect(Collectors.toSet());
        return LoggedErrors.of(panics, crashed, evidence.areServers()).stream()
                .map(warning -> Advice.more(warning.text(), nodeLogs.place(warning.node())))
                .toList();
    }

    /** Whether the sentence about a crash already mentions the node's panic. */
    private boolean isToldOf(String node) {
        return warnings.stream()
                        .anyMatch(warning -> warning.node().equals(node)
                                && (warning.kind() == Kind.CRASH || warning.kind() == Kind.LATE_START))
                || logged.explainedPanics().contains(node);
    }

    /** Whether the test ended early because a node was late. A busy machine can cause this. */
    boolean isLateStart() {
        return warnings.stream().anyMatch(warning -> warning.kind() == Kind.LATE_START) || logged.isLateStart();
    }

    /** The first cause, and the number of the others. */
    public Optional<String> first() {
        int more = sentences().size() - 1;
        String others = more < 1 ? "" : more + (more == 1 ? " more warning is" : " more warnings are") + " below.";
        return sentences().stream().findFirst().map(first -> Advice.more(first, others));
    }

    /** The nodes whose logs are worth reading: those that crashed, were muted, or did not answer. */
    Set<String> nodes() {
        Set<String> nodes = new LinkedHashSet<>(logged.crashedNodes());
        mainWarnings().forEach(warning -> nodes.add(warning.node()));
        nodes.addAll(mutedNodes());
        nodes.addAll(panics.keySet());
        nodes.remove("");
        return nodes;
    }
}
