package dev.glomers.runner.report.hunt;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.runner.archive.CellObservations;
import dev.glomers.runner.archive.ControlRecord;
import dev.glomers.runner.archive.Gist;
import dev.glomers.runner.archive.HuntItem;
import dev.glomers.runner.archive.HuntItem.Status;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.HuntScope;
import dev.glomers.runner.archive.HuntVerdict;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.report.format.SafeText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words in which the terminal and all reports show the checklist of a hunt. */
public record ChecklistText(HuntRecord hunt, HuntVerdict verdict) {
    public static final int MAX_NAMED = 5;

    public ChecklistText(HuntRecord hunt) {
        this(hunt, hunt.verdict());
    }

    /** Such as {@code Checklist: 9 of 12 items passed, 3 not tested. Tried 4 of 30 other pairs.} */
    public String counts() {
        List<HuntItem> owed = verdict.items().stream().filter(HuntItem::isOwed).toList();
        List<HuntItem> pairs = ofKind(Obligation.Kind.PAIR);
        String others = Stream.of(Status.values())
                .filter(status -> status != Status.PASSED && count(owed, status) > 0)
                .map(status -> ", " + count(owed, status) + " " + status.words())
                .collect(Collectors.joining());
        String ofPairs = pairs.isEmpty()
                ? ""
                : " Tried %s of %s."
                        .formatted(
                                pairs.size() - count(pairs, Status.NOT_TESTED), Plural.of(pairs.size(), "other pair"));
        return "Coverage: %s of %s passed%s.%s"
                .formatted(count(owed, Status.PASSED), Plural.of(owed.size(), "item"), others, ofPairs);
    }

    /** Names up to so many of the fields that the check {@code serial} has not compared. Empty if there is none. */
    public Optional<String> ignoredFields(int limit) {
        List<String> names = ofKind(Obligation.Kind.FIELD).stream()
                .map(HuntItem::subject)
                .distinct()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        SafeText.visible("Fields ignored for some pairs: " + Enumeration.some(names, limit) + "."));
    }

    private List<HuntItem> ofKind(Obligation.Kind kind) {
        return verdict.items().stream()
                .filter(item -> item.obligation().kind() == kind)
                .toList();
    }

    private static long count(List<HuntItem> items, Status status) {
        return items.stream().filter(item -> item.status() == status).count();
    }

    /** Only a pass raises the question whether the workload would have noticed a loss. */
    public Optional<ControlRecord> control() {
        return verdict.outcome() == Outcome.PASSED ? ControlRecord.of(hunt) : Optional.empty();
    }

    /** How many of the API's writing operations are tested, and up to so many of the others for each cause. */
    public List<String> writes(int limit) {
        return hunt.manifest().scope().coverage().lines(limit).stream()
                .map(SafeText::visible)
                .toList();
    }

    /** A line for the experiment, and the sentence that introduces it. */
    public record Edit(String why, String line) {}

    /** What lets a hunt with untested writes pass, or what a pass with kills alone lacks. */
    public Optional<Edit> edit() {
        HuntScope scope = hunt.manifest().scope();
        Edit edit = switch (verdict.outcome()) {
            case FAILED -> new Edit("", "");
            case UNDECIDED, UNFINISHED ->
                new Edit(scope.coverage().howToAccept(), scope.coverage().acceptance());
            case PASSED ->
                new Edit(
                        "Kills keep unsynced data, so this pass proves nothing about power failures. These faults add them:",
                        scope.powerFailures());
        };
        return edit.line.isEmpty()
                ? Optional.empty()
                : Optional.of(new Edit(SafeText.visible(edit.why), SafeText.visible(edit.line)));
    }

    /** The items for a table, with those that need attention first. Other pairs appear only if something is wrong with them. */
    public List<HuntItem> rows() {
        return verdict.items().stream()
                .filter(item -> item.isOwed() || item.status() == Status.KNOWN)
                .sorted(Comparator.comparing(HuntItem::status))
                .toList();
    }

    /** A sentence for each reason why items are not tested, apart from the {@link #writes}. */
    public List<String> gaps() {
        Map<String, List<HuntItem>> byReason = shownGaps().stream()
                .filter(item -> item.obligation().kind() != Obligation.Kind.OPERATION)
                .collect(Collectors.groupingBy(HuntItem::reason, LinkedHashMap::new, Collectors.toList()));
        List<String> sentences = new ArrayList<>();
        byReason.forEach((reason, items) -> sentences.add(SafeText.visible(Sentences.sentence("Not decided for "
                + Enumeration.some(items.stream().map(this::name).toList(), MAX_NAMED) + ": " + reason))));
        return sentences;
    }

    /** What to do about the first gap, as a sentence that begins in lower case. */
    public Optional<String> advice() {
        return shownGaps().stream().findFirst().map(item -> SafeText.visible(Sentences.sentence(item.advice())));
    }

    /** The gap of a cell without any verdict stands for the cell's other gaps. Those for which more tests are no remedy come first. */
    private List<HuntItem> shownGaps() {
        Set<String> tested = verdict.items().stream()
                .filter(item -> item.status() != Status.NOT_TESTED)
                .map(HuntItem::cell)
                .collect(Collectors.toSet());
        return verdict.gaps().stream()
                .filter(item -> item.standsForCell() || tested.contains(item.cell()))
                .sorted(Comparator.comparing(verdict::awaitsTests))
                .toList();
    }

    public String name(HuntItem item) {
        return SafeText.visible(
                item.standsForCell()
                        ? "the configuration " + item.cell()
                        : item.obligation() + (hunt.cells().size() == 1 ? "" : " in " + item.cell()));
    }

    public String reason(HuntItem item) {
        return SafeText.visible(item.reason() + (item.advice().isEmpty() ? "" : "; " + item.advice()));
    }

    /** The tests that had no evidence for one reason. */
    private record Cause(String cell, Observation example, CellObservations.Count count) {
        Cause plus(Cause other) {
            Cause first = count.firstSeed() <= other.count.firstSeed() ? this : other;
            return new Cause(first.cell, first.example, count.plus(other.count));
        }
    }

    /** Says why tests had no evidence, unless a gap says it already. The most frequent cause comes first. */
    public List<String> withoutEvidence() {
        List<Observation> said = shownGaps().stream()
                .flatMap(gap -> verdict.sourceOf(gap).stream())
                .toList();
        Map<Gist, Cause> causes = new LinkedHashMap<>();
        for (HuntRecord.Tally cell : hunt.cells()) {
            cell.observations().counts().forEach((seen, count) -> {
                if (seen.obligation().equals(Obligation.VERDICT)
                        && seen.outcome() == Observation.Outcome.NOT_TESTED
                        && said.stream().noneMatch(cell.observations().explaining(seen)::contains)) {
                    causes.merge(Gist.of(seen.reason()), new Cause(cell.cell().id(), seen, count), Cause::plus);
                }
            });
        }
        List<String> lines = causes.values().stream()
                .sorted(Comparator.comparing(cause -> -cause.count.tests()))
                .limit(MAX_NAMED)
                .map(this::describe)
                .collect(Collectors.toCollection(ArrayList::new));
        if (causes.size() > MAX_NAMED) {
            lines.add("plays.csv says why the other tests were inconclusive.");
        }
        return lines;
    }

    private String describe(Cause cause) {
        String first = "seed " + cause.count.firstSeed() + (hunt.cells().size() == 1 ? "" : " of " + cause.cell);
        String tests = cause.count.tests() == 1 ? first : cause.count.tests() + " tests, such as " + first;
        return SafeText.visible(
                Sentences.withHint("Inconclusive with " + tests + ": " + cause.example.reason(), cause.example.advice())
                        .text()
                        .replace('\n', ' '));
    }
}
