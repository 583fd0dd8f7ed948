package dev.glomers.bench.client.http.mock;

import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.MockService;
import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.bench.client.http.HttpServer;
import dev.glomers.bench.client.template.UnresolvedVariables;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.OpText;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state of a workload's mocks during one test. Nodes cause effects through the servers, and clients read them. */
public final class Mocks {
    /** By the names of the mocked requests, in the order of the workload's file. */
    private final Map<String, MockEffects> effects = new LinkedHashMap<>();

    private final List<Mock> mocks;
    private final UnresolvedVariables variables = new UnresolvedVariables();
    private final SentValues sentValues = new SentValues();

    public Mocks(List<Mock> mocks, Seed seed) {
        this.mocks = List.copyOf(mocks);
        mocks.forEach(mock ->
                effects.put(mock.name(), new MockEffects(mock, seed, variables, value -> undoFor(mock, value))));
    }

    private void undoFor(Mock mock, @Nullable Object value) {
        mock.undoes().ifPresent(undo -> effectsOf(undo.route()).undo(undo, value));
    }

    /** The mocked servers, by their host names. */
    public Map<String, MockService> servers(Mistakes mistakes) {
        Map<String, MockService> servers = new LinkedHashMap<>();
        for (Mock mock : mocks) {
            servers.put(
                    mock.server(),
                    new MockServer(
                            mock.server(), mock.keepsAlive(), request -> answerAs(mock.server(), request), mistakes));
        }
        return servers;
    }

    /** Answers a request of a node. Returns empty if the server has no route for it. */
    public Optional<HttpServer.Answer> answerAs(String server, HttpMessage request) {
        for (Mock mock : mocks) {
            if (mock.server().equals(server)) {
                Optional<HttpServer.Answer> answer = effectsOf(mock.name()).answer(request);
                if (answer.isPresent()) {
                    return answer;
                }
            }
        }
        return Optional.empty();
    }

    private MockEffects effectsOf(String name) {
        return Objects.requireNonNull(effects.get(name), name);
    }

    /** Records the value of an op, which may come back as the effect of a mock. */
    public void recordSentValue(@Nullable Object value) {
        if (!mocks.isEmpty()) {
            sentValues.add(value);
        }
    }

    /** The effects that the mocked request of this name has had so far, without those that were undone. */
    public List<@Nullable Object> effects(String name) {
        List<@Nullable Object> all = effectsOf(name).standing();
        all.replaceAll(sentValues::match);
        return all;
    }

    /** The variables in the mocks' templates that did not resolve. */
    public UnresolvedVariables variables() {
        return variables;
    }

    public List<@Nullable Object> undoneEffects(String name) {
        List<@Nullable Object> all = effectsOf(name).undone();
        all.replaceAll(sentValues::match);
        return all;
    }

    /** Warnings about variables, and about routes whose calls never named an effect to undo. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(variables.warnings());
        for (Mock mock : mocks) {
            List<@Nullable Object> calls = effectsOf(mock.name()).standing();
            String other = mock.undoes().map(Mock.Undo::route).orElse(null);
            if (other != null && !calls.isEmpty() && effectsOf(other).undone().isEmpty()) {
                String cause = "No call of " + mock.name() + " undid an effect of " + other
                        + ". The first call had the value " + OpText.value(calls.get(0));
                String fix = "if it should have, give both routes the same value, or name a field of the reply, as in"
                        + " undoes: " + other + ".id";
                warnings.add(Sentences.withHint(cause, fix).text());
            }
        }
        return warnings;
    }
}
