package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.http.mock.Mock;
import dev.glomers.bench.client.template.Template;
import java.util.List;
import java.util.Optional;

/**
 * A kind of request that clients send.
 *
 * @param name the function of its ops
 * @param value draws the value of an op
 * @param result the value of an op that succeeded; if it is empty, the value follows from the form of the response
 * @param captures only requests of the login and the setup have any
 */
record Request(
        String name, Template value, RequestForm form, Optional<Template> result, Usage usage, List<Capture> captures) {

    Request(String name, Template value, RequestForm form, Optional<Template> result, Usage usage) {
        this(name, value, form, result, usage, List.of());
    }

    /** Whether each client sends the request after the last fault. */
    enum AtEnd {
        NO,
        ALSO,
        ONLY
    }

    /**
     * When and how clients send a request.
     *
     * @param weight how often it is sent, compared with the others
     * @param isTwice whether the client repeats it at another node
     * @param after the request after whose success a client sends this one next
     * @param with the request that another client starts right after each start of this one
     */
    record Usage(
            int weight,
            boolean isTwice,
            Optional<String> after,
            Optional<String> with,
            AtEnd atEnd,
            boolean isReadOnly) {
        static final Usage FINAL_READ = new Usage(1, false, Optional.empty(), Optional.empty(), AtEnd.ONLY, true);
    }

    /** The request that reads the effects of a mock at the end of a test. */
    static Request ofMockEffects(Mock mock) {
        Template none = values -> null;
        return new Request(
                mock.name(),
                none,
                new RequestForm.MockEffects(mock.undoes().map(Mock.Undo::route)),
                Optional.empty(),
                Usage.FINAL_READ);
    }

    int weight() {
        return usage.weight;
    }

    boolean isTwice() {
        return usage.isTwice;
    }

    Optional<String> after() {
        return usage.after;
    }

    Optional<String> with() {
        return usage.with;
    }

    AtEnd atEnd() {
        return usage.atEnd;
    }

    boolean isReadOnly() {
        return usage.isReadOnly;
    }

    /**
     * Whether the value of a successful op comes from the response. Otherwise it only repeats what the client knew
     * before.
     */
    boolean resultDependsOnResponse() {
        if (!(form instanceof RequestForm.Sent sent)) {
            return true;
        }
        if (result.isPresent()) {
            return sent.spec().responseVariables().keySet().stream().anyMatch(result.get()::refersTo);
        }
        return sent.spec().hasResult();
    }

    /** This request, which each client also sends at the end. */
    Request alsoAtEnd() {
        return new Request(
                name, value, form, result, new Usage(weight(), isTwice(), after(), with(), AtEnd.ALSO, isReadOnly()));
    }

    /** Whether it is sent at any time during the test. */
    boolean isUsual() {
        return after().isEmpty() && atEnd() != AtEnd.ONLY;
    }
}
