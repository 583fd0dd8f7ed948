package dev.glomers.runner.init;

import dev.glomers.bench.input.workload.HttpProbe;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One set of fresh resources. As the check {@code serial} does, it sends what a request needs once, before that request. */
final class Round {
    /** Which value of a choice or a range the first request of a pair takes. */
    static final int CHOICE_OF_PAIR = 1;

    private static final int CHOICE_OF_SETUP = 0;

    private final Draft draft;
    private final Probe probe;
    private final Map<String, Response> responses = new LinkedHashMap<>();

    Round(Draft draft, Probe probe) {
        this.draft = draft;
        this.probe = probe;
    }

    /** Sends a request as one of a pair. */
    Response send(Request request) {
        return send(request, probe.nextUnique(), CHOICE_OF_PAIR);
    }

    /** Sends a read. A page may show a message about an earlier request once, which is no data, so it is fetched again. */
    Response read(Request read) {
        Response first = send(read);
        return first.isPage() ? send(read) : first;
    }

    /** Sends a request again with the very values that it had, as a double click does. */
    Response repeat(Request request, Response first) {
        return send(request, first.unique(), CHOICE_OF_PAIR);
    }

    /** Sends these guesses in turn, until the service accepts one. */
    Optional<Request> firstAccepted(List<Request> guesses) {
        for (Request guess : guesses) {
            Response response = send(guess);
            if (response.isOk()) {
                return Optional.of(guess);
            }
        }
        return Optional.empty();
    }

    /** Sends a request of the draft as a part of the set-up, unless the round has done so. */
    Response setUp(Request request) {
        Response known = responses.get(request.name());
        return known == null ? send(request, probe.nextUnique(), CHOICE_OF_SETUP) : known;
    }

    private Response send(Request request, long unique, int choice) {
        for (Request needed : draft.setUpOf(request)) {
            Response response = setUp(needed);
            if (response.status() == 429) {
                throw new RateLimited(needed.operation(), response);
            }
            if (!response.isOk()) {
                return Response.notSent("it needs " + needed.operation() + ", which " + response);
            }
        }
        try {
            Response response =
                    probe.send(draft.asSent(request), values(Templates.variables(request.keys())), unique, choice);
            boolean isRespelled = draft.recordSpelling(request, response);
            if (isRespelled) {
                return send(request, unique, choice);
            }
            responses.putIfAbsent(request.name(), response);
            if (response.isOk()) {
                draft.recordSample(request, response);
            }
            return response;
        } catch (HttpProbe.Unresolved e) {
            return Response.notSent(String.valueOf(e.getMessage()));
        }
    }

    Optional<Object> valueOf(Object template) {
        try {
            return Optional.of(Trees.of(HttpProbe.fill(
                    Trees.json(template), Trees.json(values(Templates.variables(template))), CHOICE_OF_SETUP)));
        } catch (HttpProbe.Unresolved e) {
            return Optional.empty();
        }
    }

    /** The values of those variables that are results or captures of the draft's requests. */
    private Map<String, Object> values(Set<String> variables) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (String name : variables) {
            draft.ownerOf(name).ifPresent(owner -> {
                Object part = draft.capturesOf(owner)
                        .getOrDefault(name, owner.handling().getOrDefault("result", "${reply}"));
                values.put(
                        name,
                        Trees.of(HttpProbe.capture(
                                Trees.json(part), Trees.json(setUp(owner).variables()))));
            });
        }
        return values;
    }
}
