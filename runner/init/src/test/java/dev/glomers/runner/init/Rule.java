package dev.glomers.runner.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.runner.experiment.InitHints;
import dev.glomers.runner.init.FakeService.Call;
import dev.glomers.runner.init.FakeService.Reply;
import dev.glomers.runner.init.api.Api;
import dev.glomers.runner.init.api.har.Recording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A row of a table: a {@link FakeService} that needs one rule of init, and what an exploration must make of it. */
final class Rule {
    static final String NOTES = "POST /notes {title: string}; GET /notes; GET /notes/{id}";

    private static final int MAX_STARTS = 3;

    private final String claim;
    private final String operations;
    private final List<FakeService.Handler> handlers = new ArrayList<>();
    private final Map<String, Boolean> inExperiment = new LinkedHashMap<>();
    private final List<String> unsent = new ArrayList<>();
    private String hints = "{}";
    private UnaryOperator<Api> amendment = UnaryOperator.identity();
    private Optional<Set<String>> loginHeaders = Optional.empty();

    /** @param operations as a {@link Sketch} */
    Rule(String claim, String... operations) {
        this.claim = claim;
        this.operations = String.join("; ", operations);
    }

    Rule on(String line, Function<Call, Reply> answer) {
        handlers.add(new FakeService.Handler(line, answer));
        return this;
    }

    Rule refuses(String line, int status, String message, Predicate<Call> condition) {
        return on(line, call -> condition.test(call) ? Reply.of(status, message) : call.proceed());
    }

    /** Lets the service do something before it handles these requests as usual. */
    Rule before(String line, Consumer<Call> action) {
        return on(line, call -> {
            action.accept(call);
            return call.proceed();
        });
    }

    Rule hints(String yaml) {
        hints = yaml;
        return this;
    }

    Rule withBasePaths(String... paths) {
        amendment = api -> new Api(List.of(paths), api.operations(), api.login(), api.notes());
        return this;
    }

    Rule withRecording(Recording recording) {
        amendment = api -> recording.api(Optional.of(api), (method, path) -> new Recording.Answer(404, false));
        return this;
    }

    /** The experiment has a login, whose token is {@code admin}. */
    Rule withLogin() {
        loginHeaders = Optional.of(Set.of("Authorization"));
        return before(".*", call -> call.addHeader("Authorization", "Bearer admin"));
    }

    Rule writes(String... parts) {
        Stream.of(parts).forEach(part -> inExperiment.put(part, true));
        return this;
    }

    Rule omits(String... parts) {
        Stream.of(parts).forEach(part -> inExperiment.put(part, false));
        return this;
    }

    Rule neverSends(String... parts) {
        unsent.addAll(List.of(parts));
        return this;
    }

    void check() {
        FakeService service = new FakeService(handlers);
        Probe probe = new Probe(Set.of(), line -> {}, false);
        probe.connect(service);
        InitHints read = InitHints.read((Yaml.Mapping) Sketch.yaml("init: " + hints));
        Exploration exploration = new Exploration(
                new Selection(amendment.apply(Sketch.api(operations)), read, List.of()),
                probe,
                new Users(loginHeaders),
                true);
        run(exploration, service);
        List<String> lines = new ArrayList<>(new WorkloadText(exploration.draft()).lines());
        lines.addAll(exploration.coverage().lines());
        lines.addAll(exploration.refusedBodies());
        exploration.provenLogin().map(WorkloadText::of).ifPresent(lines::addAll);
        exploration.signUpObstacle().ifPresent(lines::add);
        String text = String.join(" ", lines).replaceAll(" +", " ");
        inExperiment.forEach(
                (part, isExpected) -> assertEquals(isExpected, text.contains(part), part + " in:\n" + text));
        unsent.forEach(part -> assertFalse(service.log().contains(part), "It has sent " + part));
    }

    private static void run(Exploration exploration, FakeService service) {
        for (int start = 0; start < MAX_STARTS; start++) {
            try {
                exploration.run(line -> {});
                return;
            } catch (LockOuts.Found e) {
                service.restart();
            }
        }
        throw new AssertionError("The exploration keeps locking itself out.");
    }

    @Override
    public String toString() {
        return claim;
    }
}
