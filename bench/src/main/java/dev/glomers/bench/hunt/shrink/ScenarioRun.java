package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.input.ScenarioFile;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.picture.PictureFile;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Workload;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.text.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A test with the scenario that it replays. */
public record ScenarioRun(TestPlan plan, Scenario scenario) {
    /** A person can follow a run of this size. */
    static final int READABLE_OPS = 10;

    static final int READABLE_FAULTS = 5;

    public long ops() {
        return scenario.events().stream().filter(event -> !event.isFault()).count();
    }

    /** The number of events that begin or end a fault. */
    public long faults() {
        return scenario.events().size() - ops();
    }

    /** The number of faults and preemptions, without their ends. */
    long begunFaults() {
        return scenario.events().stream()
                .filter(event -> event.isPreemption()
                        || event.isFault() && Fault.begunBy(event.f()).isPresent())
                .count();
    }

    boolean isReadable() {
        return ops() <= READABLE_OPS && begunFaults() <= READABLE_FAULTS;
    }

    ScenarioRun with(List<Event> events) {
        return new ScenarioRun(plan, scenario.withEvents(events));
    }

    ScenarioRun withMessages(List<MessageRule> rules) {
        return new ScenarioRun(plan, scenario.withMessages(rules));
    }

    ScenarioRun withSeed(long seed) {
        return new ScenarioRun(plan.withSeed(seed), scenario.withSeed(seed));
    }

    /** Runs the test and checks its history. */
    public TestResult play(SessionObserver... observers) {
        return Session.run(plan, Optional.of(scenario), observers);
    }

    /** Whether this failure only says that values were still on their way, since the last ops came too early. */
    public boolean endsTooEarly(FailureKind failure) {
        QuietEnding ending = QuietEnding.of(failure, scenario.events(), plan.clock());
        Workload workload = plan.workload().create(plan.forWorkload(new Seed(plan.seed())));
        return failure.isDisagreement()
                && ending.equals(QuietEnding.ANY)
                && workload.finalGenerator().isPresent();
    }

    /**
     * Draws a page beside the scenario's file, and a picture if one can show the failure. Returns the picture's path, or else
     * the page's.
     */
    public Path draw(Path file) throws IOException {
        return write(Recording.draw(plan, Optional.of(scenario)), file);
    }

    static Path write(Spacetime picture, Path file) throws IOException {
        Path page = picture.write(pictureOf(file, PictureFile.PAGE.ending()));
        Optional<String> sheet = picture.svg();
        return sheet.isEmpty() ? page : StoreFile.write(pictureOf(file, PictureFile.SHEET.ending()), sheet.get());
    }

    /** The picture with this ending that belongs to the file of a scenario. */
    public static Path pictureOf(Path file, String ending) {
        return file.resolveSibling(String.valueOf(file.getFileName()).replaceFirst("[.]txt$", "") + ending);
    }

    /** Describes the size of the run: {@code 5 ops, 2 fault events, 3 nodes, 2 clients}. */
    public String size() {
        String ops = plan.workload().clientProgram().isPresent()
                ? "all ops that the client's program chooses"
                : Plural.of(ops(), "op");
        return ops + ", " + Plural.of(faults(), "fault event") + ", "
                + Plural.of(plan.nodes().size(), "node") + ", " + Plural.of(plan.concurrency(), "client");
    }

    /** The text of a scenario file that reproduces this run. Its paths are relative to that file. */
    public String text(Path file) {
        return ScenarioFile.text(file, plan, scenario);
    }

    /** Java code of a unit test that replays the scenario in this file. Empty for processes, and for several roles. */
    public String unitTest(Path file) {
        return plan.hasProcesses() || plan.nodeRoles().size() > 1 ? "" : UnitTestSource.of(plan, file);
    }
}
