package dev.glomers.runner.init;

import dev.glomers.bench.input.workload.HttpProbe;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.runner.init.api.Api;
import dev.glomers.runner.init.api.Login;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Values;
import dev.glomers.runner.init.api.har.Recording;
import dev.glomers.runner.init.api.openapi.DescriptionSearch;
import dev.glomers.runner.init.api.openapi.OpenApiReader;
import dev.glomers.runner.support.WriteCoverage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds a service's operations, and writes a workload of those that work. The system starts again only after a lock-out. */
public final class WorkloadGeneration {
    private static final int MAX_STARTS = 8;
    private static final int MAX_NAMED = 5;
    private static final int MAX_ASKED_PATHS = 120;

    private final ExperimentText experiment;
    private final Path directory;
    private final SimulatedSystem system;
    private final Choices choices;
    private final Consumer<String> progress;
    /** What the service has answered in place of a description, by the path. */
    private final Map<String, Response> misses = new LinkedHashMap<>();

    private Optional<Recording> recording = Optional.empty();
    private Optional<Api> description = Optional.empty();
    /** The login of the recording, if the exploration cannot go on until the workload has it. */
    private Optional<Login> missingLogin = Optional.empty();

    private boolean hasLogin;
    private boolean hasInventedUser;
    private @Nullable Selection selection;
    private @Nullable Exploration exploration;

    /** @param resources the names of those to test; empty for all */
    public record Choices(ApiSource source, List<String> resources, boolean isVerbose) {}

    /** How the generation ended. */
    public sealed interface Result {
        /**
         * @param summary lines that say what the workload tests, and what it does not
         * @param betterLogin what would get the operations to work that the service has denied
         * @param bodies the key {@code init} with the guesses that the user could correct; may be empty
         */
        record Generated(
                String experiment,
                String summary,
                WriteCoverage coverage,
                Optional<NeedsLogin> betterLogin,
                List<String> bodies)
                implements Result {}

        /**
         * @param lines the keys that the workload lacks
         * @param registration the lines that create the user, if the API has such a request
         */
        record NeedsLogin(String refusal, List<String> lines, List<String> registration) implements Result {}

        record NothingWorks(String summary, List<String> bodies) implements Result {}

        record NoDescription(String why) implements Result {}

        /** The system could not be asked for a description, and may well have one. */
        record NotStarted(String why) implements Result {}

        record Failed(String why) implements Result {}
    }

    /** Provides a test of an experiment without its faults. This may build and pull images. */
    public interface PlanSource {
        TestPlan get() throws NotRunning;
    }

    /** @param progress gets a sentence before each step */
    public WorkloadGeneration(
            ExperimentText experiment, Path directory, PlanSource plans, Choices choices, Consumer<String> progress) {
        this.experiment = experiment;
        this.directory = directory;
        this.system = new SimulatedSystem(experiment, directory, plans, progress, choices.isVerbose);
        this.choices = choices;
        this.progress = progress;
        this.hasLogin = experiment.has("login") || experiment.has("headers");
    }

    public Result run() {
        recording = Optional.of(choices.source.recordings())
                .filter(files -> !files.isEmpty())
                .map(Recording::read);
        description = choices.source.read(directory, progress);
        try {
            system.load();
            if (recording.isEmpty()) {
                description.ifPresent(this::select);
            }
            progress.accept(
                    description.isPresent() || recording.isPresent()
                            ? "Starting the system."
                            : "Starting the system, to ask it for an OpenAPI description.");
            String path = description
                    .map(WorkloadGeneration::anyRead)
                    .orElseGet(() -> recording
                            .map(Recording::anyRead)
                            .orElseGet(() -> choices.source.paths().get(0)));
            for (int start = 1; start <= MAX_STARTS; start++) {
                Optional<String> obstacle = explore(path);
                if (missingLogin.isPresent()) {
                    Login login = missingLogin.get().withInventedUser();
                    if (!login.isComplete()
                            || experiment.has("setup") && !login.registration().isEmpty()) {
                        return needsLogin("the recording has credentials, which init does not copy.", login);
                    }
                    addLogin(login);
                    obstacle = Optional.of("its clients have to sign up and log in as in the recording.");
                }
                if (obstacle.isEmpty()) {
                    return selection == null || exploration == null
                            ? withoutDescription()
                            : result(selection.api(), exploration);
                }
                progress.accept("Starting the system again, since " + obstacle.get());
            }
            return new Result.Failed(
                    "Gave up after " + MAX_STARTS + " starts. List the operations above in skip, below the key init.");
        } catch (RateLimited e) {
            return new Result.Failed(String.valueOf(e.getMessage()));
        } catch (NotRunning e) {
            String why = String.valueOf(e.getMessage());
            if (hasInventedUser && selection != null && exploration == null) {
                return needsLogin(
                        "an invented user did not work. " + why, selection.api().login());
            }
            return description.isPresent() || isWorkloadExpected()
                    ? new Result.Failed(why)
                    : new Result.NotStarted(why);
        }
    }

    private void addLogin(Login login) {
        system.addKeys(WorkloadText.list("setup", login.registration()));
        system.addKeys(WorkloadText.of(login));
        hasLogin = true;
        hasInventedUser = !login.registration().isEmpty();
        missingLogin = Optional.empty();
    }

    private static String anyRead(Api api) {
        return new Catalog(api.operations())
                .plainReads()
                .findFirst()
                .map(each -> api.basePaths().get(0) + each.path())
                .orElse("/");
    }

    private void select(Api api) {
        api.notes().forEach(progress);
        selection = new Selection(api, experiment.hints(), choices.resources);
        selection.check();
    }

    /** Explores during one start of the system. Returns why it needs another. */
    private Optional<String> explore(String path) throws NotRunning {
        Optional<String> crash;
        try {
            crash = system.run(path, this::script);
        } catch (LockOuts.Found e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        if (crash.isEmpty()) {
            return crash;
        }
        if (exploration == null) {
            throw new NotRunning("The simulated system has crashed:\n"
                    + crash.get().indent(2).stripTrailing());
        }
        return Optional.of(exploration.blame(system.probe().lastSent().orElseThrow(), crash.get()));
    }

    private void script() {
        if (selection == null) {
            description = description.or(this::download);
            boolean isMissing =
                    description.isEmpty() && choices.source.openapi().isPresent() && !misses.isEmpty();
            if (!isMissing) {
                recording.map(this::merged).or(() -> description).ifPresent(this::select);
            }
        }
        if (selection != null
                && exploration == null
                && missingLogin.map(Login::suitsRounds).orElse(true)) {
            progress.accept("Trying its requests, one at a time.");
            Optional<Set<String>> given = experiment.loginHeaders();
            Exploration begun =
                    new Exploration(selection, system.probe(), new Users(given), !hasLogin || given.isPresent());
            // A new user for each round is better than the recording's one user.
            missingLogin = missingLogin.filter(any -> !begun.hasAccount());
            exploration = missingLogin.isEmpty() ? begun : null;
        }
        if (exploration != null) {
            exploration.run(progress);
        }
    }

    private Api merged(Recording recorded) {
        Api api = recorded.api(description, (method, path) -> {
            Response response = new Draft(system.probe(), new Users(Optional.empty()))
                    .newRound()
                    .send(new Request(Operation.of(method, path), Values.literal(path), Map.of()));
            return new Recording.Answer(response.status(), response.isPage());
        });
        Login described = description.map(Api::login).orElse(Login.NONE);
        if (api.login().requests().isEmpty() && !described.requests().isEmpty()) {
            // The tests have made their tokens themselves, or have switched off the authentication.
            return new Api(api.basePaths(), api.operations(), described, api.notes());
        }
        missingLogin = Optional.of(api.login()).filter(login -> !hasLogin && !login.equals(Login.NONE));
        return api;
    }

    private Optional<Api> download() {
        List<String> paths = new ArrayList<>(choices.source.paths());
        for (int index = 0; index < Math.min(paths.size(), MAX_ASKED_PATHS); index++) {
            String path = paths.get(index);
            Response response = system.probe().get(path);
            Optional<Api> api = response.isOk() ? OpenApiReader.parse(path, response.text()) : Optional.empty();
            if (api.isPresent()) {
                progress.accept("Found one at " + path + ".");
                return api;
            }
            misses.put(path, response);
            DescriptionSearch.leads(path, response.header("location"), response.isOk() ? response.text() : "").stream()
                    .filter(lead -> !paths.contains(lead))
                    .forEach(paths::add);
        }
        return Optional.empty();
    }

    private Result withoutDescription() {
        Map.Entry<String, Response> miss = misses.entrySet().stream()
                .min(Comparator.comparing(each -> !each.getValue().isDenied()))
                .orElseThrow();
        String answer = "GET " + miss.getKey() + " " + miss.getValue();
        boolean isDenied = miss.getValue().isDenied();
        if (choices.source.isNamed()) {
            return isDenied && !hasLogin
                    ? needsLogin(answer, Login.UNKNOWN)
                    : new Result.Failed("Found no OpenAPI description: " + answer);
        }
        String advice =
                "Found no OpenAPI description. Name one with --openapi FILE or --openapi /PATH, or a recording with --har FILE.";
        String why = isDenied
                ? advice + "\n" + answer + "\nIf the description needs a login, the workload needs a line such as "
                        + WorkloadText.of(Login.UNKNOWN).get(0)
                : advice;
        return isWorkloadExpected() ? new Result.Failed(why) : new Result.NoDescription(why);
    }

    /** A service without a description is no mistake, unless the user counts on one. */
    private boolean isWorkloadExpected() {
        return choices.source.isNamed()
                || !choices.resources.isEmpty()
                || hasLogin
                || selection != null
                || !experiment.expectsOnlyResponses();
    }

    private Result result(Api api, Exploration finished) throws NotRunning {
        Coverage coverage = finished.coverage();
        Login login = finished.provenLogin()
                .filter(any -> recording.isEmpty() || api.login().isPlain())
                .orElse(api.login().equals(Login.NONE) ? Login.UNKNOWN : api.login());
        String obstacle = finished.signUpObstacle()
                .map(why -> "\nA new user did not work: " + why)
                .orElse("");
        List<String> denied = coverage.omittedFor(Omission.Cause.DENIED);
        int tested = coverage.tested().size();
        Optional<Result.NeedsLogin> advice = denied.stream()
                .filter(any -> !hasLogin)
                .findFirst()
                .flatMap(coverage::evidenceOf)
                .map(denial -> needsLogin(denial + obstacle, login));
        // A workload of little more than the registration would hide that the application is not tested.
        if (advice.isPresent() && tested <= 1) {
            return advice.get();
        }
        String text = parsed(system.text(tested == 0 ? HttpProbe.LINES : new WorkloadText(finished.draft()).lines()))
                .with(coverage);
        WriteCoverage account = parsed(text).coverage();
        String summary = String.join(
                "\n",
                account.lines(MAX_NAMED, first -> coverage.evidenceOf(first).map("    "::concat)));
        if (advice.isPresent()) {
            summary += obstacle;
        } else if (denied.size() > tested) {
            summary +=
                    "\nThe service has denied more operations than it has accepted. Check the workload's login and headers.";
        }
        return tested == 0
                ? new Result.NothingWorks(summary, finished.refusedBodies())
                : new Result.Generated(text, summary, account, advice, finished.refusedBodies());
    }

    private static ExperimentText parsed(String text) throws NotRunning {
        return ExperimentText.of("", text)
                .orElseThrow(
                        () -> new NotRunning(
                                "The experiment cannot list all operations of this API. Give init a description of a part of it."));
    }

    private static Result.NeedsLogin needsLogin(String refusal, Login login) {
        return new Result.NeedsLogin(refusal, WorkloadText.of(login), WorkloadText.list("setup", login.registration()));
    }
}
