package dev.glomers.runner.report;

import static java.util.stream.Collectors.toSet;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Says in one line what was tested: the programs, the options that stay the same, and the axes of the matrix. */
final class Setup {
    private static final String SEPARATOR = " · ";
    private static final int MAX_LISTED = 8;
    private static final int MAX_VALUE_LENGTH = 60;
    private static final List<String> FIRST_OPTIONS = List.of("node-count", "rate", "time-limit", "latency", "nemesis");

    private final Variation variation;
    /** What all cases have in common. */
    private final List<String> common = new ArrayList<>();

    private final List<String> programs;

    Setup(Variation variation) {
        this.variation = variation;
        List<List<CellRecord>> cases =
                List.copyOf(CellGroup.by(variation.cells(), CellRecord::name).values());
        cases.stream().limit(1).forEach(first -> common.addAll(facts(first)));
        cases.stream().skip(1).forEach(other -> common.retainAll(facts(other)));
        programs = cases.stream()
                .map(Setup::program)
                .filter(it -> !it.isEmpty())
                .distinct()
                .toList();
    }

    /** The line of the whole run, which ends with the harness and the clock. */
    String ofRun() {
        List<String> parts = new ArrayList<>(common);
        if (programs.size() > 1) {
            parts.add(0, listed(programs, " and "));
        }
        RunManifest manifest = variation.run().manifest();
        parts.add((HarnessKind.shown(manifest.harness()) + " "
                        + RunClock.of(manifest).phrase())
                .strip());
        List<String> added = addedFaults();
        if (!added.isEmpty()) {
            parts.add("the patch of Glomers adds " + Enumeration.and(added));
        }
        return SafeText.visible(String.join(SEPARATOR, parts));
    }

    /** The faults of this run that its Maelstrom has only through our patch. */
    private List<String> addedFaults() {
        List<String> ofPatch =
                TestOption.names(variation.run().manifest().provenance().getOrDefault(RunManifest.ADDED_FAULTS, ""));
        return variation.cells().stream()
                .flatMap(cell ->
                        TestOption.names(cell.parameters().getOrDefault(TestOption.NEMESIS.label(), "")).stream())
                .filter(ofPatch::contains)
                .distinct()
                .toList();
    }

    /** What a case adds to the line of the run. */
    String ofCase(List<CellRecord> cells) {
        List<String> own = facts(cells);
        own.removeAll(common);
        // The case's name stands beside this line.
        if (fixed(cells, "program").orElse("").equals(cells.get(0).name()) && own.remove(program(cells))) {
            fixed(cells, "strategy").ifPresent(strategy -> own.add(0, "strategy " + strategy));
        }
        return SafeText.visible(String.join(SEPARATOR, own));
    }

    private static List<String> facts(List<CellRecord> cells) {
        CellRecord first = cells.get(0);
        List<String> facts = new ArrayList<>(List.of(program(cells)));
        Set<String> names = new LinkedHashSet<>(FIRST_OPTIONS);
        names.addAll(first.parameters().keySet());
        names.removeIf(
                name -> Axes.PROGRAM.contains(name) || name.equals("strategy") || CellGroup.REPETITION.contains(name));
        if (fixed(cells, "workload").equals(fixed(cells, "program"))) {
            names.remove("workload");
        }
        // A case without faults may have inherited their schedule from its experiment.
        if (fixed(cells, TestOption.NEMESIS.label()).equals(Optional.of(Axes.NONE))) {
            names.remove(TestOption.NEMESIS_INTERVAL.label());
            names.remove(TestOption.NEMESIS_TIMING.label());
        }
        names.forEach(name -> fixed(cells, name).ifPresent(value -> facts.add(SettingWords.label(name, value))));
        Axes.of(cells).forEach(axis -> facts.add(SettingWords.label(axis, listed(Axes.values(cells, axis), " or "))));
        facts.add(repeats(CellGroup.of(cells)));
        facts.removeIf(String::isEmpty);
        return facts;
    }

    /** {@code lin-kv (raft)}; empty if the program is an axis. */
    private static String program(List<CellRecord> cells) {
        String program = Axes.PROGRAM.stream()
                .flatMap(name -> fixed(cells, name).stream())
                .findFirst()
                .orElse("");
        return (program
                        + fixed(cells, "strategy")
                                .map(strategy -> program.isEmpty() ? "strategy " + strategy : " (" + strategy + ")")
                                .orElse(""))
                .strip();
    }

    private static Optional<String> fixed(List<CellRecord> cells, String name) {
        return cells.get(0).parameters().containsKey(name) && !Axes.varies(cells, name)
                ? Optional.of(Cut.at(Axes.value(cells.get(0), name), MAX_VALUE_LENGTH))
                : Optional.empty();
    }

    private static String repeats(List<CellGroup> settings) {
        int count = settings.get(0).cells().size();
        if (settings.stream().anyMatch(setting -> setting.cells().size() != count)) {
            return "";
        }
        Set<List<Long>> seeds = settings.stream()
                .map(setting -> setting.cells().stream()
                        .map(CellRecord::seed)
                        .filter(Objects::nonNull)
                        .toList())
                .collect(toSet());
        if (count > 1 && settings.size() > 1 && seeds.size() == 1 && !seeds.contains(List.of())) {
            return "the same " + Plural.of(count, "seed") + " in each configuration";
        }
        return count == 1 ? "no repeats" : Plural.of(count, "repeat");
    }

    /** A value can itself be a list, such as {@code kill,pause}, whose parts are then joined by a plus. */
    private static String listed(List<String> values, String conjunction) {
        List<String> items = new ArrayList<>();
        values.stream()
                .limit(MAX_LISTED)
                .forEach(value -> items.add(Cut.at(value.replace(',', '+'), MAX_VALUE_LENGTH)));
        if (values.size() > MAX_LISTED) {
            items.add(Plural.of(values.size() - MAX_LISTED, "other"));
        }
        if (values.size() > MAX_LISTED && Axes.areNumbers(values)) {
            return values.get(0) + " to " + values.get(values.size() - 1);
        }
        int last = items.size() - 1;
        return String.join(", ", items.subList(0, last)) + conjunction + items.get(last);
    }
}
