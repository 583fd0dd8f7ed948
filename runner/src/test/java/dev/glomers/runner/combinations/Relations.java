package dev.glomers.runner.combinations;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What must hold for any combination. It collects all violations, so that one fault does not hide another. */
final class Relations {
    /** These columns depend on the wall clock, name the run, or repeat how the user has spelled the node. */
    private static final Set<String> INCIDENTAL =
            Set.of("run-id", "start", "duration-s", "cpu-per-op", "busy-elsewhere", "command", "reused-from");

    private final Combination combination;
    private final Glomers glomers;
    private final Outcome whole;
    private final List<String> violations = new ArrayList<>();

    /** @param whole a run of the sound node in one piece, which all others are held against */
    Relations(Combination combination, Glomers glomers, Outcome whole) {
        this.combination = combination;
        this.glomers = glomers;
        this.whole = whole;
    }

    List<String> violations() {
        return violations;
    }

    /** Without this, a product that fails every node would satisfy the other relations. */
    void checkWhole(Outcome run, Engine engine) throws IOException {
        String name = "the whole run on " + engine;
        require(run.exitCode() == 0, "The sound node does not pass in " + name + ".");
        checkTests(name, run, Defect.SOUND);
    }

    void checkUnfinished(Outcome outcome) throws IOException, InterruptedException {
        List<Reader> fooled = readersThatSee(true, outcome, reader -> true);
        require(fooled.isEmpty(), "An unfinished " + outcome.command() + " passes in " + fooled + ".");
    }

    /** Without this, a product that runs everything again would satisfy the other relations. */
    void checkReuse(Outcome again) throws IOException {
        long ran = again.rows().stream()
                .filter(row -> "".equals(row.get("reused-from")))
                .count();
        // A search that ends after a given time depends on the machine.
        boolean isKnown = !combination.defect().isEdit() && !combination.searchesForRaces();
        require(!again.isRefusal(), "The second run is refused.");
        // The signal may have touched a test that ended just then, so its result is not kept.
        int doubtful = combination.interruption() == Interruption.IN_TESTS ? 1 : 0;
        require(!isKnown || ran <= doubtful, ran + " tests have run again, although the node has not changed.");
    }

    void checkLast(Outcome outcome) throws IOException, InterruptedException {
        Defect defect = combination.defect();
        if (outcome.isRefusal()) {
            require(defect.isEdit(), "The last command is refused, although the node has not changed.");
            return;
        }
        if (defect == Defect.SOUND) {
            List<Reader> objecting = readersThatSee(false, outcome, reader -> true);
            require(objecting.isEmpty(), "The sound node does not pass in " + objecting + ".");
        } else {
            List<Reader> fooled = readersThatSee(true, outcome, reader -> !reader.mayAcceptFailures());
            require(fooled.isEmpty(), "The broken node passes in " + fooled + ".");
        }
        checkTests("the last " + outcome.command(), outcome, defect);
        // The other configuration may differ from the whole run's in what identifies the changed program.
        checkSameRows(
                outcome,
                defect == Defect.SOUND ? column -> !INCIDENTAL.contains(column) : Set.of("cell", "seed")::contains);
    }

    /** Each test has the grade that the node deserves, and its nodes got what the experiment asks for now. */
    private void checkTests(String name, Outcome outcome, Defect defect) throws IOException {
        for (Configuration configuration : combination.configurations()) {
            List<Map<String, String>> rows =
                    outcome.rows().stream().filter(configuration::has).toList();
            String where = "In %s, %s=%s".formatted(name, configuration.axis(), configuration.value());
            require(rows.size() == combination.way().repeats(), where + " has " + rows.size() + " tests.");
            long passed = rows.stream().filter(Reader::hasPassed).count();
            // Only the first repeat has a search for races.
            long allowed = defect == Defect.RACE ? rows.size() - 1 : 0;
            boolean isDeserved = defect.breaks(configuration, combination) ? passed <= allowed : passed == rows.size();
            require(
                    rows.isEmpty() || isDeserved,
                    where + " ends as "
                            + rows.stream().map(row -> row.get("status")).toList() + ".");
            String asked = Program.REPORT + configuration.setting() + " " + defect.marks(combination);
            for (Map<String, String> row : rows) {
                Set<String> reports = outcome.reports(row);
                require(
                        combination.form() == Form.EXAMPLE || reports.equals(Set.of(asked)),
                        "%s reports another start.\n    expected: [%s]\n    reported: %s"
                                .formatted(where, asked, reports));
            }
        }
    }

    private void checkSameRows(Outcome outcome, Predicate<String> isCompared) throws IOException {
        Set<String> expected = entries(whole, isCompared);
        Set<String> found = entries(outcome, isCompared);
        require(
                expected.equals(found),
                "The rows differ from the whole run's.\n    only there: %s\n    only here: %s"
                        .formatted(firstNotIn(found, expected), firstNotIn(expected, found)));
    }

    private static Set<String> entries(Outcome outcome, Predicate<String> isCompared) throws IOException {
        Set<String> entries = new TreeSet<>();
        for (Map<String, String> row : outcome.rows()) {
            row.keySet().stream()
                    .filter(isCompared)
                    .forEach(column -> entries.add(row.get("cell") + " " + column + ": " + row.get(column)));
        }
        return entries;
    }

    private static List<String> firstNotIn(Set<String> others, Set<String> entries) {
        return entries.stream()
                .filter(entry -> !others.contains(entry))
                .limit(4)
                .toList();
    }

    private List<Reader> readersThatSee(boolean isPass, Outcome outcome, Predicate<Reader> isAsked)
            throws IOException, InterruptedException {
        List<Reader> readers = new ArrayList<>();
        for (Reader reader : Reader.values()) {
            if (isAsked.test(reader)
                    && reader.reads(outcome)
                    && reader.seesPass(outcome, whole.run().orElseThrow(), glomers) == isPass) {
                readers.add(reader);
            }
        }
        return readers;
    }

    private void require(boolean holds, String violation) {
        if (!holds && !violations.contains(violation)) {
            violations.add(violation);
        }
    }
}
