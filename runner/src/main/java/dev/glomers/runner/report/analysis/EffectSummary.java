package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparingInt;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.report.analysis.EffectStatement.Weight;
import dev.glomers.runner.report.effects.Effect;
import dev.glomers.runner.report.effects.VariantEffects;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Says what each condition does to each metric, with a list of sentences for each variant.
 *
 * @param notes how far the sentences can be trusted, and what they leave out
 */
public record EffectSummary(List<VariantEffects> variants, List<Paragraph> paragraphs, List<String> notes) {
    public static final String HEADING = "What the conditions change";

    private static final int MIN_LEAD = 2;
    private static final int MAX_LEAD = 3;

    /** Beyond this many statements, a variant only gets those that name a new condition or qualify the others. */
    private static final int MAX_FINDINGS = 8;

    private static final int MAX_VARIANTS_ON_TERMINAL = 5;

    /**
     * @param label the variant; empty if the run has only one
     * @param lead the two or three statements that matter most
     */
    public record Paragraph(String label, List<String> lead, List<String> further) {
        public List<String> sentences() {
            return Stream.concat(lead.stream(), further.stream()).toList();
        }
    }

    public static EffectSummary of(Run run) {
        return of(Variation.of(run));
    }

    public static EffectSummary of(Variation variation) {
        Run run = variation.run();
        // Imported tests are no experiment: the program may have changed from each test to the next.
        boolean isMatrix = variation.suitsCharts()
                && !run.manifest().engine().equals(RunManifest.IMPORTED)
                && TunedRun.of(run).isEmpty();
        List<VariantEffects> variants = isMatrix ? VariantEffects.of(run.cells()) : List.of();
        List<Paragraph> paragraphs = variants.stream()
                .map(EffectSummary::paragraph)
                .filter(it -> !it.lead().isEmpty())
                .toList();
        return new EffectSummary(variants, paragraphs, notes(variants));
    }

    public boolean isEmpty() {
        return variants.isEmpty();
    }

    /** Whether the run has {@code effects.csv}. */
    public boolean hasTable() {
        return variants.stream().anyMatch(it -> !it.effects().isEmpty());
    }

    /** The summary for a terminal, in lines that are not yet wrapped. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Paragraph paragraph : paragraphs.subList(0, Math.min(MAX_VARIANTS_ON_TERMINAL, paragraphs.size()))) {
            lines.add(HEADING + (paragraph.label().isEmpty() ? "" : " for " + paragraph.label()) + ":");
            paragraph.sentences().forEach(sentence -> lines.add("- " + sentence));
            lines.add("");
        }
        if (paragraphs.size() > MAX_VARIANTS_ON_TERMINAL) {
            int more = paragraphs.size() - MAX_VARIANTS_ON_TERMINAL;
            lines.add("The report has the effects of %s.".formatted(Plural.of(more, "more variant")));
        }
        if (!notes.isEmpty()) {
            lines.addAll(List.of(String.join(" ", notes), ""));
        }
        return lines;
    }

    /** The effects that were found, largest first. A number with several values has at most one for each metric. */
    public static List<Effect> foremost(VariantEffects ofVariant) {
        List<Effect> chosen = new ArrayList<>();
        CellGroup.by(ofVariant.effects(), effect -> List.of(effect.metric(), effect.condition()))
                .values()
                .forEach(same -> chosen.addAll(same.get(0).condition().isNumeric() ? representative(same) : same));
        return ofVariant.found().stream().filter(chosen::contains).toList();
    }

    /**
     * The effect over the whole range of a number. If that was not found, the largest effect over a part of the range,
     * provided that the noise is known: the largest of several single measurements is too often chance.
     */
    private static List<Effect> representative(List<Effect> largestFirst) {
        Effect whole = Collections.max(
                largestFirst, comparingInt(it -> it.condition().values().indexOf(it.to())));
        return whole.isFound()
                ? List.of(whole)
                : largestFirst.stream()
                        .filter(it -> it.isFound() && it.hasKnownNoise())
                        .limit(1)
                        .toList();
    }

    private static Paragraph paragraph(VariantEffects ofVariant) {
        List<EffectStatement> statements = VariantStatements.of(ofVariant);
        List<EffectStatement> lead = lead(statements);
        Set<TestOption> named = EnumSet.noneOf(TestOption.class);
        lead.forEach(statement -> named.add(statement.condition()));
        List<String> further = new ArrayList<>();
        int leftOut = 0;
        for (EffectStatement statement :
                statements.stream().filter(it -> !lead.contains(it)).toList()) {
            boolean isEffect = statement.weight() == Weight.MAJOR || statement.weight() == Weight.MINOR;
            boolean isNeeded = named.add(statement.condition()) || !isEffect || statement.aspect() == Aspect.OUTAGES;
            if (isNeeded || lead.size() + further.size() < MAX_FINDINGS) {
                further.add(statement.text());
            } else {
                leftOut++;
            }
        }
        if (leftOut > 0) {
            further.add("effects.csv has %s.".formatted(Plural.of(leftOut, "more effect")));
        }
        return new Paragraph(
                ofVariant.variant().label(),
                lead.stream().map(EffectStatement::text).toList(),
                further);
    }

    /** The most important statements, about different aspects and more than one condition if there are such. */
    private static List<EffectStatement> lead(List<EffectStatement> statements) {
        List<EffectStatement> lead = new ArrayList<>();
        Predicate<EffectStatement> isMajor = statement -> statement.weight().compareTo(Weight.MAJOR) <= 0;
        Predicate<EffectStatement> hasNewAspect = statement -> statement.weight() == Weight.FAILURE
                || lead.stream().noneMatch(it -> it.aspect() == statement.aspect());
        Predicate<EffectStatement> leavesRoom = statement -> lead.stream()
                        .filter(it -> it.condition() == statement.condition())
                        .count()
                < MAX_LEAD - 1;
        fill(lead, MAX_LEAD, statements, isMajor.and(hasNewAspect).and(leavesRoom));
        fill(lead, MAX_LEAD, statements, isMajor);
        fill(lead, MIN_LEAD, statements, any -> true);
        lead.sort(comparingInt(statements::indexOf));
        return lead;
    }

    private static void fill(
            List<EffectStatement> lead,
            int size,
            List<EffectStatement> statements,
            Predicate<EffectStatement> isWanted) {
        for (EffectStatement statement : statements) {
            if (lead.size() < size && !lead.contains(statement) && isWanted.test(statement)) {
                lead.add(statement);
            }
        }
    }

    private static List<String> notesOnService(List<Effect> effects) {
        List<Effect> ofThroughput =
                effects.stream().filter(it -> it.metric() == Metric.THROUGHPUT).toList();
        if (ofThroughput.isEmpty()) {
            return effects.isEmpty() ? List.of() : List.of("Throughput and outages were not measured in this run.");
        }
        List<String> notes = new ArrayList<>();
        if (ofThroughput.stream().anyMatch(Effect::isOfFault)) {
            notes.add("An outage is a second or more in which no request was served.");
        }
        if (ofThroughput.stream().anyMatch(Effect::isFound)) {
            notes.add("Each client waits for its response, so slow responses also lower throughput.");
        }
        return notes;
    }

    private static List<String> notes(List<VariantEffects> variants) {
        List<Effect> effects =
                variants.stream().flatMap(it -> it.effects().stream()).toList();
        List<String> notes = new ArrayList<>();
        if (effects.stream().anyMatch(it -> it.isFound() && it.change().settings() > 1)) {
            notes.add("Values are means over the other conditions: arithmetic for curves, outages and indeterminate"
                    + " operations, and otherwise geometric.");
        }
        notes.addAll(notesOnService(effects));
        boolean isAnyKnown = effects.stream().anyMatch(Effect::hasKnownNoise);
        if (isAnyKnown) {
            notes.add("Differences that are small or within the noise of the seeds are left out.");
        }
        boolean isAnyUnknown = !effects.stream().allMatch(Effect::hasKnownNoise);
        boolean hasRepeats = variants.stream()
                .anyMatch(it -> CellGroup.areRepeated(CellGroup.of(it.variant().cells())));
        if (isAnyUnknown && hasRepeats) {
            notes.add(
                    "Some settings have only one usable result, so their noise is unknown, and a change may be chance.");
            notes.add("There, only large, consistent changes are named.");
        } else if (isAnyUnknown) {
            notes.add(
                    "Each setting has results from only one seed, so the noise is unknown, and a change may be chance.");
            notes.add("Only large, consistent changes are named. To measure the noise, use repeats: 3.");
        }
        long leftOut = variants.stream()
                .map(VariantEffects::variant)
                .mapToLong(it -> it.cells().size() - it.measured().size())
                .sum();
        if (leftOut > 0 && !effects.isEmpty()) {
            notes.add(
                    "Only valid, undisturbed cells count, which leaves out %s.".formatted(Plural.of(leftOut, "cell")));
        }
        return notes;
    }
}
