package dev.glomers.runner.experiment.openapi;

import dev.glomers.bench.input.workload.WorkloadLoader;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.RunningSimulation;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds a service's description, tries its requests, and confirms the checks in a {@link SequentialRun}. Each step starts
 * the system anew in the simulator, so no request leaves it.
 */
public final class WorkloadGeneration {
    private static final int MAX_BYTES = 32 << 20;
    private static final int MAX_SEQUENTIAL_RUNS = 3;
    private static final int MAX_NAMES_SHOWN = 10;
    /** How long a proxy may answer in place of a service that is still starting. */
    private static final int MAX_WAIT_SECONDS = 120;

    private final ExperimentText experiment;
    private final Path directory;
    private final PlanSource plans;
    private final Consumer<String> progress;
    /** Keys that all of the workloads need. */
    private final List<String> common = new ArrayList<>();

    private @Nullable TestPlan plan;

    /** How the generation ended. */
    public sealed interface Result {
        /** @param summary lines that say what the workload tests, and what it does not */
        record Generated(String experiment, String summary) implements Result {}

        /**
         * @param lines the keys that the workload lacks
         * @param registration a key that creates the user, if the description has such a request
         */
        record NeedsLogin(String refusal, List<String> lines, Optional<String> registration) implements Result {}

        record NoDescription(String why) implements Result {}

        record Failed(String why) implements Result {}
    }

    /** The system could not be started, did not respond, or crashed. */
    public static final class NotRunning extends Exception {
        private static final long serialVersionUID = 1;

        public NotRunning(String why) {
            super(why);
        }
    }

    /** Provides a test of the experiment without faults. This may build and pull images. */
    public interface PlanSource {
        TestPlan get() throws NotRunning;
    }

    /** @param progress gets a sentence before each step */
    public WorkloadGeneration(ExperimentText experiment, Path directory, PlanSource plans, Consumer<String> progress) {
        this.experiment = experiment;
        this.directory = directory;
        this.plans = plans;
        this.progress = progress;
    }

    /**
     * @param source a file, or a path of the service; empty to search the usual places
     * @param names the resources to test; empty to choose some
     */
    public Result run(Optional<String> source, List<String> names) {
        boolean isExpected =
                source.isPresent() || !names.isEmpty() || experiment.has("login") || experiment.has("headers");
        try {
            Optional<Description> description = source.isPresent() ? Optional.of(named(source.get())) : search();
            if (description.isEmpty()) {
                String why =
                        "Found no OpenAPI description. If the service has one, name it with --openapi FILE or --openapi /PATH.";
                return isExpected ? new Result.Failed(why) : new Result.NoDescription(why);
            }
            isExpected = true;
            return generate(description.get(), names);
        } catch (NotRunning e) {
            String why = String.valueOf(e.getMessage());
            return isExpected ? new Result.Failed(why) : new Result.NoDescription(why);
        }
    }

    private Description named(String source) throws NotRunning {
        Optional<Description> description;
        if (Files.isRegularFile(Path.of(source))) {
            description = read(Path.of(source));
        } else {
            UserError.require(
                    source.matches("/[\\w./?=&~-]*"),
                    "--openapi",
                    source,
                    "a file, or a path of the service such as /openapi.json");
            description = download(List.of(source));
        }
        return description.orElseThrow(() -> UserError.badValue(
                "--openapi", "no description at " + source, "Swagger 2 or OpenAPI 3, in JSON or YAML"));
    }

    private Optional<Description> search() throws NotRunning {
        for (Path file : DescriptionSearch.files(directory)) {
            Optional<Description> description = read(file);
            if (description.isPresent()) {
                progress.accept("Found an OpenAPI description in " + directory.relativize(file) + ".");
                return description;
            }
        }
        return download(DescriptionSearch.USUAL_PATHS);
    }

    private static Optional<Description> read(Path file) {
        try {
            return Description.parse(TextFile.read(file, MAX_BYTES));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Optional<Description> download(List<String> paths) throws NotRunning {
        loadPlan();
        progress.accept("Starting the system, to ask it for an OpenAPI description.");
        List<Endpoint> endpoints =
                paths.stream().map(DescriptionSearch::endpoint).toList();
        return probe(endpoints, probe -> {
            for (Endpoint endpoint : endpoints) {
                Probe.Response response = probe.send(endpoint, List.of());
                Optional<Description> description =
                        response.isOk() ? Description.parse(response.text()) : Optional.empty();
                if (description.isPresent()) {
                    progress.accept("Found one at " + endpoint.path() + ".");
                    return description;
                }
            }
            return Optional.<Description>empty();
        });
    }

    private Result generate(Description description, List<String> names) throws NotRunning {
        Resources resources = Resources.of(description, names);
        if (resources.all().isEmpty()) {
            return new Result.Failed(
                    "The description has no collection in which a POST creates items, apart from administration.");
        }
        List<List<Resource>> named =
                names.stream().map(name -> meanings(name, resources)).toList();
        if (resources.testable().isEmpty()) {
            return new Result.Failed(
                    "A collection that may hold accounts is tested only if you name it, as in --resource "
                            + resources.names().get(0) + ". The description has no other.");
        }
        loadPlan();
        progress.accept("Trying its requests, one at a time.");
        List<Endpoint> endpoints = resources.all().stream()
                .flatMap(ResourceTrial::endpoints)
                .distinct()
                .toList();
        Draft draft = probe(endpoints, probe -> Draft.explore(resources, named, probe));
        if (draft.sections().isEmpty()) {
            return refusal(draft, description);
        }
        for (int run = 0; run < MAX_SEQUENTIAL_RUNS && !draft.requests().isEmpty(); run++) {
            progress.accept("Confirming that the checks hold without concurrency and faults.");
            SequentialRun sequence = new SequentialRun(draft.requests());
            Map<String, String> culprits = sequence.culprits(drive(text(draft), sequence::drive));
            culprits.forEach((name, why) -> progress.accept("Left out: " + name + ", since " + why));
            boolean isConfirmed = draft.onlyRead(culprits.keySet());
            draft = draft.without(culprits);
            if (isConfirmed) {
                return new Result.Generated(
                        text(draft), summary(draft, names.isEmpty() ? resources.names() : List.of()));
            }
        }
        return new Result.Failed("The requests fail even one at a time.");
    }

    private String text(Draft draft) {
        List<String> keys = new ArrayList<>(common);
        if (!experiment.has("server-errors")) {
            keys.add("server-errors: fail");
        }
        keys.addAll(draft.lines());
        return experiment.with(draft.setupLines(), keys);
    }

    private static List<Resource> meanings(String name, Resources resources) {
        List<Resource> meanings = resources.named(name);
        if (meanings.isEmpty()) {
            throw UserError.badValue("--resource", name, "one of " + String.join(", ", resources.names()));
        }
        return meanings;
    }

    private Result refusal(Draft draft, Description description) {
        // An application with sessions redirects to its login page.
        Optional<Setup.Unusable> denied = draft.failures().stream()
                .filter(failure -> List.of(302, 401, 403).contains(failure.status))
                .findFirst();
        if (denied.isPresent() && !experiment.has("login") && !experiment.has("headers")) {
            return new Result.NeedsLogin(
                    String.valueOf(denied.get().getMessage()),
                    LoginLines.of(description),
                    LoginLines.registration(description));
        }
        String reasons = draft.failures().stream().map(Exception::getMessage).collect(Collectors.joining("\n"));
        return new Result.Failed(
                "No request could create an item:\n" + reasons.indent(2).stripTrailing()
                        + (denied.isPresent() ? "\nCheck the workload's login and headers." : ""));
    }

    /** @param candidates the names of the collections among which the draft has chosen */
    private static String summary(Draft draft, List<String> candidates) {
        List<String> tested = draft.sections().stream()
                .filter(section -> !section.requests().isEmpty())
                .map(section -> section.resource().name())
                .toList();
        List<String> lines = new ArrayList<>();
        draft.failures().forEach(failure -> lines.add("Left out: " + failure.getMessage()));
        lines.add("The workload has " + draft.requests().size() + " requests about " + String.join(", ", tested) + ".");
        List<String> untested =
                candidates.stream().filter(name -> !tested.contains(name)).toList();
        if (!untested.isEmpty()) {
            int more = untested.size() - MAX_NAMES_SHOWN;
            lines.add("It does not test "
                    + untested.stream().limit(MAX_NAMES_SHOWN).collect(Collectors.joining(", "))
                    + (more > 0 ? " and " + more + " more" : "")
                    + ". To choose a collection, run init with another file name and --resource NAME.");
        }
        return String.join("\n", lines);
    }

    private <T> T probe(List<Endpoint> endpoints, Function<Probe, T> trial) throws NotRunning {
        List<Endpoint> all = new ArrayList<>(endpoints);
        Endpoint anyRead = endpoints.stream()
                .filter(each -> each.method().equals("GET") && each.parameters().isEmpty())
                .findFirst()
                .orElse(DescriptionSearch.endpoint("/"));
        if (!all.contains(anyRead)) {
            all.add(anyRead);
        }
        AtomicReference<T> result = new AtomicReference<>();
        AtomicReference<Probe.Response> first = new AtomicReference<>();
        drive(experiment.with(List.of(), Probe.workload(all)), simulation -> {
            Probe probe = new Probe(all, simulation.clients().get(0));
            Probe.Response response = probe.send(anyRead, List.of());
            while (List.of(502, 503, 504).contains(response.status())
                    && simulation.elapsed().toSeconds() < MAX_WAIT_SECONDS) {
                simulation.runFor(Duration.ofSeconds(1));
                response = probe.send(anyRead, List.of());
                if (response.isOk() && !experiment.has("ready") && common.isEmpty()) {
                    common.add("ready: {http: " + YamlText.flow(anyRead.toString()) + ", within: " + MAX_WAIT_SECONDS
                            + " s}");
                }
            }
            first.set(response);
            result.set(response.status() == 0 ? null : trial.apply(probe));
        });
        T value = result.get();
        if (value == null) {
            throw unresponsive(anyRead + " " + first.get());
        }
        return value;
    }

    /** A step calls this before it announces itself, so that builds and mistakes in the experiment come first. */
    private TestPlan loadPlan() throws NotRunning {
        if (plan == null) {
            plan = plans.get();
        }
        return plan;
    }

    private Outcome drive(String text, Consumer<RunningSimulation> script) throws NotRunning {
        TestPlan base = loadPlan();
        TestPlan test = base.toBuilder()
                .workload(WorkloadLoader.ofText(
                        base.workload().name(), base.workload().flag(), text, directory))
                .build();
        Outcome outcome = Simulation.of(test).clients(SequentialRun.CLIENTS).drive(script);
        if (outcome instanceof Outcome.Crashed crashed) {
            throw unresponsive(crashed.why());
        }
        return outcome;
    }

    private static NotRunning unresponsive(String why) {
        return new NotRunning("No request to the simulated system succeeded:\n"
                + why.indent(2).stripTrailing());
    }
}
