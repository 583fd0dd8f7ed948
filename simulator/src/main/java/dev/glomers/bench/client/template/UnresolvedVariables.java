package dev.glomers.bench.client.template;

import dev.glomers.bench.client.template.Template.Reference;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fills in templates during one test, and records the variables that did not resolve. A variable that never resolves is
 * a mistake in the workload, so the test ends with an error in place of a verdict. One that resolves only sometimes
 * causes a warning.
 */
public final class UnresolvedVariables {
    /** In the order of the first use. */
    private final Map<Variable, Tally> tallies = new LinkedHashMap<>();
    /** The keys for which a write has succeeded. Null stands for a workload without keys. */
    private final Set<@Nullable Object> writtenKeys = new LinkedHashSet<>();

    /** What it means if a variable of a template does not resolve. */
    public enum Need {
        /** The value is unusable. */
        REQUIRED,
        /** The same, but a list that is left out counts as empty. */
        REQUIRED_BUT_LISTS,
        /**
         * The same as {@link #REQUIRED_BUT_LISTS}, where a write has succeeded, so that a list that never appears is a
         * mistake.
         */
        REQUIRED_AFTER_WRITE,
        /** The variable is null. It causes a warning if it never resolves. */
        OPTIONAL
    }

    /**
     * Where a template is used.
     *
     * @param location such as {@code the result of read}
     * @param consequence a clause that says what happens if a variable does not resolve
     * @param fix what the user can do about it
     */
    public record Use(String location, String consequence, String fix) {}

    /** @param problem names the first variable that makes the value unusable */
    public record Filled(@Nullable Object value, Optional<String> problem) {}

    private record Variable(Use use, String written) {}

    private static final class Tally {
        private boolean hasResolved;
        /** Whether it is an error if the variable never resolves. */
        private boolean isRequired;
        /** How often the variable made a value unusable. */
        private int failures;
        /** Why it did not resolve the first time that this mattered. */
        private String why = "";
    }

    public void sawWrite(@Nullable Object key) {
        writtenKeys.add(key);
    }

    public boolean isWritten(@Nullable Object key) {
        return writtenKeys.contains(key);
    }

    public Filled fill(Template template, Map<String, ? extends @Nullable Object> names, Use use, Need need) {
        List<String> problems = new ArrayList<>();
        Object value = template.fill(reference -> {
            Reference.Named named = (Reference.Named) reference;
            ValuePath.Lookup lookup = ValuePath.find(names.get(named.name()), named.path());
            if (named.path().isEmpty()) {
                return ((ValuePath.Found) lookup).value();
            }
            Tally tally = tallies.computeIfAbsent(new Variable(use, named.written()), variable -> new Tally());
            if (lookup instanceof ValuePath.Found found) {
                // Any path leads to null or to an empty list, so these do not show that the path is right.
                tally.hasResolved |= found.value() != null && !found.value().equals(List.of());
                return found.value();
            }
            ValuePath.Missing missing = (ValuePath.Missing) lookup;
            boolean countsAsEmpty = missing.isOmittedList() && need != Need.REQUIRED;
            if (countsAsEmpty && need == Need.REQUIRED_BUT_LISTS) {
                return missing.valueForEmptyList();
            }
            tally.why = tally.why.isEmpty() ? missing.why() : tally.why;
            tally.isRequired |= need != Need.OPTIONAL;
            if (!countsAsEmpty && need != Need.OPTIONAL) {
                tally.failures++;
                problems.add(named.written() + " did not resolve: " + missing.why());
            }
            return countsAsEmpty ? missing.valueForEmptyList() : null;
        });
        return new Filled(value, problems.stream().findFirst());
    }

    /** The first required variable that never resolved. */
    public Optional<Sentences> error() {
        for (Map.Entry<Variable, Tally> entry : tallies.entrySet()) {
            Variable variable = entry.getKey();
            Tally tally = entry.getValue();
            if (tally.isRequired && !tally.hasResolved) {
                String cause = "The test has no verdict, because " + variable.written + " in " + variable.use.location
                        + " never resolved";
                return Optional.of(advice(cause, variable, tally));
            }
        }
        return Optional.empty();
    }

    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        tallies.forEach((variable, tally) -> {
            String subject = variable.written + " in " + variable.use.location;
            String consequence = ", so " + variable.use.consequence;
            if (tally.failures > 0) {
                String times = tally.failures == 1 ? "once" : tally.failures + " times";
                warnings.add(advice(subject + " did not resolve " + times + consequence, variable, tally)
                        .text());
            } else if (!tally.hasResolved && !tally.why.isEmpty()) {
                warnings.add(advice(subject + " never resolved" + consequence, variable, tally)
                        .text());
            }
        });
        return warnings;
    }

    private static Sentences advice(String cause, Variable variable, Tally tally) {
        return Sentences.withHint(cause, variable.use.fix, "First occurrence: " + tally.why);
    }
}
