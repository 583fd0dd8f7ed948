package dev.glomers.runner.init;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.lookup.WrittenWorkloads;
import dev.glomers.bench.input.workload.HttpProbe;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.RunningSimulation;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.bench.workload.NamedWorkload;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Starts the system of an experiment in the simulator, so that no request of the probe leaves it. */
final class SimulatedSystem {
    /** How long a proxy may answer in place of a service that is still starting. */
    private static final int MAX_WAIT_SECONDS = 120;

    /** How long a service may fail while it creates its tables. A read that is simply broken costs this time. */
    private static final int MAX_MIGRATION_SECONDS = 15;

    private final ExperimentText experiment;
    private final Path directory;
    private final WorkloadGeneration.PlanSource plans;
    private final HttpProbe http = new HttpProbe();
    private final Probe probe;
    /** The keys that the workload has turned out to need. */
    private final List<String> added = new ArrayList<>();

    private boolean hasReadiness;
    private @Nullable TestPlan plan;

    SimulatedSystem(
            ExperimentText experiment,
            Path directory,
            WorkloadGeneration.PlanSource plans,
            Consumer<String> progress,
            boolean isVerbose) {
        this.experiment = experiment;
        this.directory = directory;
        this.plans = plans;
        this.probe = new Probe(experiment.headers(), progress, isVerbose);
        this.hasReadiness = experiment.has("ready");
    }

    Probe probe() {
        return probe;
    }

    void addKeys(List<String> lines) {
        added.addAll(lines);
    }

    /** Builds the images, and reports the mistakes in the experiment. */
    TestPlan load() throws NotRunning {
        if (plan == null) {
            plan = plans.get();
        }
        return plan;
    }

    /** The experiment with these requests and checks. */
    String text(List<String> keys) throws NotRunning {
        String text =
                experiment.with(Stream.concat(added.stream(), keys.stream()).toList());
        NamedWorkload workload = load().workload();
        try {

            WrittenWorkloads.installed().ofText(workload.name(), workload.flag(), text, directory);
        } catch (WorkloadLoader.UnusableWorkloadException e) {
            throw new NotRunning("The experiment cannot have the requests of init:\n" + e.getMessage());
        }
        return text;
    }

    /**
     * Starts the system, and runs a script that uses the probe.
     *
     * @param path one at which the service responds as soon as it is ready
     * @return why the system has crashed, if it has during the script
     */
    Optional<String> run(String path, Runnable script) throws NotRunning {
        NamedWorkload written = load().workload();
        TestPlan test = load().toBuilder()
                .workload(http.workload(written.name(), written.flag(), text(HttpProbe.LINES), directory))
                .build();
        AtomicReference<Response> first = new AtomicReference<>();
        AtomicBoolean hasEnded = new AtomicBoolean();
        Outcome outcome = Simulation.of(test).clients(1).drive(simulation -> {
            probe.connect(new Started(http, simulation, test.date()));
            Response response = awaitService(path);
            first.set(response);
            if (response.status() != Response.NONE) {
                script.run();
                hasEnded.set(true);
            }
        });
        // The text of any other outcome would run the whole session again.
        String why = outcome instanceof Outcome.Crashed crashed ? crashed.why() : "the simulation has ended early";
        Response response = first.get();
        if (response == null || response.status() == Response.NONE) {
            String cause =
                    response == null || outcome instanceof Outcome.Crashed ? why : "GET " + path + " " + response;
            String remarks = outcome instanceof Outcome.Crashed ? String.join("\n", outcome.warnings()) : "";
            throw new NotRunning("No request to the simulated system succeeded:\n"
                    + (cause + "\n\n" + remarks).indent(2).stripTrailing());
        }
        return hasEnded.get() ? Optional.empty() : Optional.of(why);
    }

    private Response awaitService(String path) {
        Response response = probe.get(path);
        for (int second = 0; second < patienceSeconds(response); second++) {
            probe.connection().sleep(Duration.ofSeconds(1));
            response = probe.get(path);
            if (response.isOk() && !hasReadiness) {
                hasReadiness = true;
                added.add("ready: {http: " + YamlText.scalar("GET " + path) + ", within: " + MAX_WAIT_SECONDS + " s}");
            }
        }
        return response;
    }

    private static int patienceSeconds(Response response) {
        return switch (response.status()) {
            case 500 -> MAX_MIGRATION_SECONDS;
            case 502, 503, 504 -> MAX_WAIT_SECONDS;
            default -> 0;
        };
    }

    private record Started(HttpProbe http, RunningSimulation simulation, Instant date) implements Connection {
        @Override
        public HttpProbe.Answer send(JsonNode keys, JsonNode known, long unique, int choice) {
            return http.send(keys, known, unique, choice, () -> runOp(unique));
        }

        @Override
        public Optional<String> logIn() {
            return http.logIn(() -> runOp(0));
        }

        private void runOp(long value) {
            simulation.clients().get(0).call(HttpProbe.OP, value);
        }

        @Override
        public Map<String, Object> captured() {
            return http.captured();
        }

        @Override
        public void sleep(Duration time) {
            simulation.runFor(time);
        }

        @Override
        public Instant now() {
            return date.plus(simulation.elapsed());
        }

        @Override
        public int nodeCount() {
            return simulation.nodes().size();
        }
    }
}
