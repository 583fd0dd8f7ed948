package dev.glomers.bench.process.races;

import dev.glomers.bench.process.races.agent.JavaAgent;
import dev.glomers.bench.sim.EventLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Preempts the threads of one node in all of its lives, and keeps what has come of it. */
public final class NodeThreads {
    private final String id;
    private final Path program;
    private final EventLoop loop;
    private final Consumer<Site> onSite;
    private final Consumer<Preemption> onSpin;

    /** The index is the id by which the tracer refers to a preemption. */
    private final List<Attempt> attempts = new ArrayList<>();

    private final JavaSites javaSites = new JavaSites();

    private @Nullable Tracer tracer;
    private @Nullable AgentLink agent;

    /** Whether the node's first step is unread. It runs in parallel with the event loop, so its agent is out of reach. */
    private boolean isStarting;

    private int attemptsBeforeLife;
    private int surveys;
    private boolean hasThreads;
    private boolean isLifeSurveyed;

    /** The tracer of a life of the node. Calls have no effect once that life has ended. */
    public interface Tracer {
        void survey(int steps);

        void preempt(int id, Preemption preemption, boolean findsCallers);
    }

    /** A preemption that the tracer was asked for. Its thread is 0 until it has happened. */
    private static final class Attempt {
        final Preemption preemption;
        final long armedNanos;
        final List<CodeAddress> frames = new ArrayList<>();
        final List<StackTraceElement> javaFrames = new ArrayList<>();
        long heldNanos;
        int thread;
        int overtaker;

        Attempt(Preemption preemption, long armedNanos) {
            this.preemption = preemption;
            this.armedNanos = armedNanos;
        }
    }

    NodeThreads(String id, Path program, EventLoop loop, Consumer<Site> onSite, Consumer<Preemption> onSpin) {
        this.loop = loop;
        this.id = id;
        this.program = program;
        this.onSite = onSite;
        this.onSpin = onSpin;
    }

    /**
     * Prepares the files of the Java agent before a life starts, and returns the option that adds it to a JVM.
     *
     * @param directory has the files of all nodes of the test
     * @param inNode the node's path of that directory
     */
    public String prepareJavaAgent(Path directory, Path inNode) throws IOException {
        if (agent == null) {
            AgentJar.writeTo(directory);
            agent = new AgentLink(directory.resolve(id + ".memory"), javaSites, this::accept);
        }
        agent.disarm();
        isStarting = true;
        attemptsBeforeLife = attempts.size();
        return "-javaagent:" + inNode.resolve(JavaAgent.JAR) + "=" + inNode.resolve(id + ".memory");
    }

    /** Call this whenever the node has become idle. */
    public void afterStep() {
        if (agent != null) {
            agent.readLog(loop.nowNanos());
            boolean isArmingDue = isStarting && attempts.size() > attemptsBeforeLife;
            isStarting = false;
            if (isArmingDue) {
                tellAgent();
            }
        }
    }

    /** Lets the agent wait for the latest attempt, if that is in Java. */
    private void tellAgent() {
        if (agent != null && !isStarting) {
            Preemption latest = attempts.get(attempts.size() - 1).preemption;
            if (Preemption.isJavaLine(latest.location())) {
                agent.arm(attempts.size() - 1, latest);
            } else {
                agent.disarm();
            }
        }
    }

    JavaSites javaSites() {
        return javaSites;
    }

    /** Call this at the start of each life. */
    public void attach(Tracer ofLife) {
        tracer = ofLife;
        isLifeSurveyed = false;
    }

    boolean hasThreads() {
        return hasThreads;
    }

    /** Whether the node has been asked for a survey since it last started. */
    boolean isLifeSurveyed() {
        return isLifeSurveyed;
    }

    /** The surveys of this node, and one more if it is a JVM, whose agent has prepared its classes. */
    int preparations() {
        return surveys + (javaSites.hasPassAfter(-1) ? 1 : 0);
    }

    void survey(int steps) {
        if (tracer != null) {
            tracer.survey(steps);
            surveys++;
            isLifeSurveyed = true;
        }
    }

    /** Replaces the preemption that has not happened yet. */
    void arm(Preemption preemption, boolean findsCallers) {
        if (tracer != null) {
            attempts.add(new Attempt(preemption, loop.nowNanos()));
            tellAgent();
            if (!Preemption.isJavaLine(preemption.location())) {
                tracer.preempt(attempts.size() - 1, preemption, findsCallers);
            }
        }
    }

    public void accept(ThreadReport report) {
        if (report instanceof ThreadReport.HasThreads) {
            hasThreads = true;
        } else if (report instanceof ThreadReport.Found found) {
            onSite.accept(found.site());
        } else if (report instanceof ThreadReport.Preempted preempted) {
            attempts.get(preempted.id()).thread = preempted.thread();
            attempts.get(preempted.id()).heldNanos = loop.nowNanos();
        } else if (report instanceof ThreadReport.Frame frame) {
            attempts.get(frame.id()).frames.add(frame.code());
        } else if (report instanceof ThreadReport.JavaFrame frame) {
            attempts.get(frame.id()).javaFrames.add(frame.frame());
        } else if (report instanceof ThreadReport.Overtaken overtaken) {
            attempts.get(overtaken.id()).overtaker = overtaken.thread();
        }
    }

    /**
     * Call this when a thread has spun beside the one that was held last.
     *
     * @throws SpinningThread if the test can start again without that preemption
     */
    public void noteSpin() {
        attempts.stream()
                .filter(attempt -> attempt.thread > 0)
                .reduce((earlier, later) -> later)
                .ifPresent(latest -> onSpin.accept(latest.preemption));
    }

    /** The preemptions that have happened, with times since {@code originNanos}. */
    List<HeldThread> held(long originNanos) {
        return attempts.stream()
                .filter(attempt -> attempt.thread > 0)
                .map(attempt -> new HeldThread(
                        id,
                        attempt.preemption,
                        attempt.armedNanos - originNanos,
                        attempt.heldNanos - originNanos,
                        attempt.thread,
                        attempt.overtaker,
                        List.copyOf(attempt.frames),
                        List.copyOf(attempt.javaFrames),
                        program))
                .toList();
    }
}
