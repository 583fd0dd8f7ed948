package dev.glomers.bench.session.recording;

import dev.glomers.bench.explain.stacks.PreemptionText;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.races.HeldThread;
import dev.glomers.bench.process.races.Preemptions;
import dev.glomers.bench.process.tracer.TracerFailure;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.Status;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Finding;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out whether the preemptions of threads caused a failure, and which of them did. It names a cause only if the
 * test passes when it runs again without that cause.
 *
 * @param session the failed run, which has ended
 */
public record RaceExplanation(TestPlan plan, Optional<Scenario> scenario, Session session) {
    private static final String RACE = "This may be a race between threads: the same test passes without preemptions.";

    private static final String SHRINK = "Shrink the test to see which of its preemptions matter.";

    /** Each suspect costs a run of the test. */
    private static final int MAX_SUSPECTS = 3;

    /** Runs a test, and explains its failure. Empty, without a run, if the test cannot preempt threads. */
    public static List<String> of(TestPlan plan, Optional<Scenario> scenario) {
        if (!plan.settings().environment().preempts()
                && scenario.filter(Scenario::hasPreemptions).isEmpty()) {
            return List.of();
        }
        Recording recording = new Recording();
        TestResult result = Session.run(plan, scenario, recording);
        return new RaceExplanation(plan, scenario, recording.session()).sentences(result);
    }

    /**
     * Says that the failure may be a race, and names the preemptions that it needs. Empty unless the test passes without
     * preemptions.
     */
    public List<String> sentences(TestResult result) {
        List<HeldThread> held = session.preemptions().held();
        if (held.isEmpty() || result.hasFoundNothing() || !result.isReplayable() || !passesWithoutPreemptions()) {
            return List.of();
        }
        History history = result.historyOrEmpty();
        boolean isSmall =
                scenario.filter(Scenario::hasPreemptions).isPresent() && held.size() <= Preemptions.MAX_EXPLAINED;
        List<String> causes = isSmall ? necessary(held) : sufficient(suspects(held, history, result.blamed()), history);
        List<String> sentences = new ArrayList<>(List.of(RACE));
        sentences.addAll(causes);
        if (causes.isEmpty()) {
            sentences.add(SHRINK);
        }
        return sentences;
    }

    /** The same for a test that is known to pass without preemptions, but without the runs that would name one. */
    public List<String> withoutRuns(TestResult result) {
        return session.preemptions().held().isEmpty() || result.hasFoundNothing() ? List.of() : List.of(RACE, SHRINK);
    }

    /** Runs such a test, and names a preemption that is enough for its failure. Empty if none of the likeliest is. */
    public static List<String> causeOf(TestPlan plan) {
        Recording recording = new Recording();
        TestResult result = Session.run(plan, Optional.empty(), recording);
        History history = result.historyOrEmpty();
        return new RaceExplanation(plan, Optional.empty(), recording.session())
                .sufficient(suspects(recording.session().preemptions().held(), history, result.blamed()), history);
    }

    private boolean passesWithoutPreemptions() {
        Optional<Scenario> rest = scenario.map(Scenario::withoutPreemptions);
        // Only a test without scripted events draws preemptions. The option also gives some runtimes more threads.
        boolean isScripted = rest.filter(script -> !script.events().isEmpty()).isPresent();
        return passes(isScripted ? plan : plan.with(TestOption.PREEMPT, false), rest);
    }

    /** Describes each preemption of a small scenario without which the test passes. */
    private List<String> necessary(List<HeldThread> held) {
        Scenario rest = scenario.orElseThrow().withoutPreemptions();
        List<HeldThread> needed = held.stream()
                .filter(thread -> held.size() == 1 || passes(withoutOne(rest, held, thread)))
                .toList();
        return new PreemptionText(needed).sentences();
    }

    private static Scenario withoutOne(Scenario rest, List<HeldThread> held, HeldThread left) {
        return rest.withPreemptions(
                held.stream().filter(thread -> !thread.equals(left)).toList());
    }

    /**
     * Describes the first suspect that makes the test fail as its only preemption. A large test often has many races,
     * so it would still fail without any single one.
     */
    private List<String> sufficient(List<HeldThread> suspects, History history) {
        if (suspects.isEmpty()) {
            return List.of();
        }
        Scenario rest = session.script(history);
        if (rest.events().stream().allMatch(Event::isFault) || !passes(rest)) {
            return List.of();
        }
        for (HeldThread suspect : suspects) {
            // This run also finds the callers of the paused function, which is too slow with many preemptions.
            Recording alone = new Recording();
            Status status = Session.run(plan, Optional.of(rest.withPreemptions(List.of(suspect))), alone)
                    .status();
            List<HeldThread> held = alone.session().preemptions().held();
            if (status != Status.VALID && status != Status.UNKNOWN && !held.isEmpty()) {
                return List.of("One preemption is enough for a failure. "
                        + String.join(" ", new PreemptionText(held).sentences()));
            }
        }
        return List.of();
    }

    private boolean passes(Scenario changed) {
        return passes(plan, Optional.of(changed));
    }

    private static boolean passes(TestPlan plan, Optional<Scenario> scenario) {
        try {
            return Session.run(plan, scenario).hasFoundNothing();
        } catch (ScenarioException | TracerFailure | UncheckedIOException e) {
            // The failure that is being explained matters more than this one.
            return false;
        }
    }

    /**
     * The preemptions within the ops of the findings, one for each location. Those during which another thread ran the same
     * code come first.
     */
    private static List<HeldThread> suspects(List<HeldThread> held, History history, List<Finding> findings) {
        Set<String> locations = new LinkedHashSet<>();
        return findings.stream()
                .flatMap(finding -> finding.ops().stream())
                .flatMap(op -> held.stream()
                        .filter(thread -> liesWithin(thread, op, history))
                        .map(thread -> thread.armedBy(sentNanos(op, history))))
                .sorted(Comparator.comparing(thread -> thread.overtaker() == 0))
                .filter(thread -> locations.add(thread.preemption().location()))
                .limit(MAX_SUSPECTS)
                .toList();
    }

    private static long sentNanos(Op completion, History history) {
        return history.invocation(completion).orElse(completion).timeNanos();
    }

    private static boolean liesWithin(HeldThread held, Op completion, History history) {
        // A node's clock runs slightly ahead of the history's, so a pause may seem to end after the op that it delayed.
        long middleNanos = held.heldNanos() + held.preemption().nanos() / 2;
        return sentNanos(completion, history) <= held.heldNanos() && middleNanos <= completion.timeNanos();
    }
}
