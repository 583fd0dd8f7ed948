package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.bench.client.http.HttpProtocol;
import dev.glomers.bench.client.http.RoundTrip;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.TemplateReader;
import dev.glomers.bench.client.template.ValuePath;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.wire.Json;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A workload for a script that makes up its HTTP requests while the simulation runs. They are read, sent and judged
 * like those of the check {@code serial}, with the setup, the login and the headers of an experiment.
 */
public final class HttpProbe {
    /** The op in which the probe does its work. The script invokes it when the probe calls its {@code runOp}. */
    public static final String OP = "probe";

    /** The lines that the experiment's workload must have in place of its requests and its check. */
    public static final List<String> LINES =
            List.of("check: idempotent", "requests:", "  " + OP + ": {value: $unique, http: GET /, result: $status}");

    public static final String COOKIE_JAR = HttpProtocol.COOKIE_JAR;

    /** The status of a request that got no response. */
    public static final int NONE = 0;

    /** The status of a request that has a mistake, or lacks a value. */
    public static final int NOT_SENT = -1;

    private @Nullable Browser browser;
    private Consumer<Exchange> task = exchange -> exchange.ok(null);

    /**
     * How a request has ended.
     *
     * @param request its method, its path and its body
     * @param text the body of the response, or why there is none
     * @param variables what a capture can use, such as {@code reply}, {@code headers} and {@code unique}
     * @param hasLoggedInAgain whether the request was denied, and no longer after a new login
     */
    public record Answer(
            int status, boolean isOk, String request, String text, JsonNode variables, boolean hasLoggedInAgain) {
        private static Answer without(int status, String request, String why) {
            return new Answer(status, false, request, why, Json.object(), false);
        }
    }

    /** A template has a mistake, or one of its variables has no value. The message says which. */
    public static final class Unresolved extends RuntimeException {
        private static final long serialVersionUID = 1;

        public Unresolved(String why) {
            super(why);
        }
    }

    /** @param text an experiment with {@link #LINES}, whose workload has no mistakes */
    public NamedWorkload workload(String name, String flag, String text, Path directory) {
        Yaml.Mapping keys = new YamlReader(new Problems(flag))
                .read(text)
                .flatMap(root -> root.asMap("an experiment"))
                .flatMap(root -> root.get(WorkloadLoader.WORKLOAD))
                .flatMap(workload -> workload.asMap("a workload"))
                .map(EnvironmentValues.of(directory)::fillIn)
                .orElseThrow();
        Definition written =
                (Definition) new DefinitionReader(directory).read(keys).orElseThrow();
        RequestReader reader = new RequestReader(keys, new HttpProtocol());
        reader.protocols().putAll(written.protocols());
        Function<WorkloadOptions, Workload> source = options -> {
            DefinedClient.Shared shared = written.sharedByClients(options);
            return written.workload(options, shared, () -> new Browser(written, reader, shared));
        };
        return new NamedWorkload(
                name,
                flag,
                Optional.of(text),
                source,
                options -> List.of(),
                written.servers(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Sends a request, after the login if that is the first.
     *
     * @param keys the request as a workload has it
     * @param known the results and the captures of earlier requests
     * @param choice the index of the value to take from each range or choice
     */
    public Answer send(JsonNode keys, JsonNode known, long unique, int choice, Runnable runOp) {
        List<Answer> answers = new ArrayList<>();
        Optional<String> error = perform(
                exchange -> browser().loggedIn(exchange, () -> {
                    try {
                        browser().send(keys, known, new RoundClient.Values(unique, choice), exchange, answers::add);
                    } catch (Unresolved e) {
                        answers.add(Answer.without(NOT_SENT, lineOf(keys), String.valueOf(e.getMessage())));
                        exchange.ok(null);
                    }
                }),
                runOp);
        return answers.isEmpty() ? Answer.without(NONE, lineOf(keys), error.orElse("")) : answers.get(0);
    }

    /** Sends the workload's login now. Returns its error. */
    public Optional<String> logIn(Runnable runOp) {
        return perform(exchange -> browser().logIn(exchange), runOp);
    }

    /** Returns the error with which the exchange has ended. */
    private Optional<String> perform(Consumer<Exchange> work, Runnable runOp) {
        List<Completion> ends = new ArrayList<>();
        // The op itself always succeeds, so that its client, with the cookies, is never replaced.
        task = exchange -> work.accept(exchange.part(end -> {
            ends.add(end);
            exchange.ok(null);
        }));
        runOp.run();
        return ends.isEmpty() ? Optional.of("the simulation has ended") : errorOf(ends.get(0));
    }

    private static Optional<String> errorOf(Completion end) {
        return Optional.ofNullable(Edn.at(end.extra(), "error"))
                .map(error -> Edn.display(error instanceof List ? Edn.at(error, 1) : error));
    }

    private static String lineOf(JsonNode keys) {
        return keys.path(HttpProtocol.KEY).asString("");
    }

    private Browser browser() {
        return Objects.requireNonNull(browser);
    }

    /** What the setup and the login have captured. */
    public Map<String, Object> captured() {
        Map<String, Object> captured = new TreeMap<>();
        if (browser != null) {
            Stream.of(browser.shared.captured(), browser.session.captured())
                    .forEach(values -> values.forEach((name, value) -> captured.compute(name, (same, old) -> value)));
        }
        return captured;
    }

    /**
     * The value of a template.
     *
     * @throws Unresolved also if the value is null
     */
    public static JsonNode fill(JsonNode template, JsonNode variables, int choice) {
        Template read = JsonTemplates.read(template, JsonTemplates.readerFor(variables, true)::read);
        return JsonTemplates.valueOf(new Capture("", read.choosing(choice), Optional.empty()), variables);
    }

    /**
     * The value of a {@code capture} or a {@code result}, given the variables of an {@link Answer}.
     *
     * @throws Unresolved if it finds nothing
     */
    public static JsonNode capture(JsonNode capture, JsonNode variables) {
        if (!capture.has("regex")) {
            return fill(capture, variables, 0);
        }
        TemplateReader reader = JsonTemplates.readerFor(variables, false);
        return JsonTemplates.valueOf(JsonTemplates.read(capture, yaml -> Capture.read("", yaml, reader)), variables);
    }

    /** The client of one simulation. */
    private final class Browser implements WorkloadClient {
        private final Definition definition;
        private final RequestReader reader;
        private final DefinedClient.Shared shared;
        private final RequestSender sender;
        private final UserSession session;

        Browser(Definition definition, RequestReader reader, DefinedClient.Shared shared) {
            this.definition = definition;
            this.reader = reader;
            this.shared = shared;
            this.sender = new RequestSender(shared);
            this.session = shared.sessionOfRounds();
        }

        @Override
        public void setUp(Exchange exchange) {
            new DefinedClient(definition, shared).setUp(Occasion.ROUND, exchange);
        }

        @Override
        public void invoke(Op op, Exchange exchange) {
            browser = this;
            sender.begin(Occasion.ROUND);
            task.accept(exchange);
        }

        void loggedIn(Exchange exchange, Runnable next) {
            if (session.needsFirstLogin()) {
                session.logIn(sender, shared.variablesOfRounds(0), exchange, next);
            } else {
                next.run();
            }
        }

        void logIn(Exchange exchange) {
            if (session.needsFirstLogin()) {
                loggedIn(exchange, () -> exchange.ok(null));
            } else {
                session.logInAgain(sender, exchange);
            }
        }

        void send(JsonNode keys, JsonNode known, RoundClient.Values values, Exchange exchange, Consumer<Answer> done) {
            Map<String, @Nullable Object> ofRound = JsonTemplates.variables(known);
            Set<String> names = new TreeSet<>(shared.variablesOfRounds(0).keySet());
            names.addAll(ofRound.keySet());
            names.add(Template.VALUE);
            // The script takes results and captures from the answer.
            JsonNode whole =
                    keys.asObject().deepCopy().put("result", "$reply").remove(List.of(Capture.KEY, "after", "weight"));
            Request request = JsonTemplates.read(
                            whole,
                            yaml -> reader.read(
                                    lineOf(keys), RequestSource.Purpose.ROUND, (Yaml.Mapping) yaml, names, Map.of()))
                    .orElseThrow();
            // A new login right after a logout would hide it from the script.
            shared.loginSigns().believe(request);
            int logins = session.logins();
            Deque<Answer> answers = new ArrayDeque<>();
            Exchange op = exchange.part(end -> {
                done.accept(answers.element());
                exchange.end(end);
            });
            session.run(request, sender, op, attempt -> {
                FilledRequest filled = FilledRequest.of(request, values, ofRound, sender);
                Exchange part = attempt.part(end -> {
                    answers.push(answer(filled, end, session.logins() > logins));
                    attempt.end(end);
                });
                filled.send(sender, part, response -> part.ok(null));
            });
        }

        private Answer answer(FilledRequest filled, Completion end, boolean followsLogin) {
            RoundTrip trip = sender.lastRoundTrip().orElse(null);
            if (filled.problem().isPresent() || trip == null) {
                return Answer.without(
                        filled.problem().isPresent() ? NOT_SENT : NONE,
                        filled.summary(),
                        errorOf(end).orElse(""));
            }
            Map<String, @Nullable Object> variables = new LinkedHashMap<>();
            trip.content().get().addVariables(variables);
            variables.replace(Template.REPLY, ValuePath.Placeholder.NOTHING, "");
            variables.put(Template.UNIQUE, filled.variables().get(Template.UNIQUE));
            return new Answer(
                    trip.status(),
                    end.type() == OpType.OK,
                    filled.summary(),
                    trip.response().body(),
                    EdnJson.of(variables),
                    followsLogin && sender.sign() == LoginSigns.Sign.NONE);
        }
    }
}
