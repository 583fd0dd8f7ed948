package dev.glomers.runner.init;

import dev.glomers.runner.support.WriteCoverage.Status;

/**
 * Why the workload lacks an operation.
 *
 * @param evidence follows the name of the operation, and may quote a response; empty if the cause says it all
 */
record Omission(Cause cause, String evidence) {
    /** Those that often only follow from others come last. */
    enum Cause {
        LOGIN(Status.EXEMPT, "it is the login"),
        QUERY(Status.EXEMPT, "it only reads"),
        UNWANTED(Status.SKIPPED, ""),
        DENIED(Status.NOT_TESTED, "the service denied access"),
        SERVER_ERROR(Status.NOT_TESTED, "the service failed, which may be a bug"),
        REFUSED(Status.NOT_TESTED, "the service refused each guess"),
        NO_EFFECT(Status.NOT_TESTED, "no read shows an effect"),
        LOCK_OUT(Status.NOT_TESTED, "the clients could lose their access"),
        NO_SET_UP(Status.NOT_TESTED, "no working request provides the set-up"),
        NOT_TRIED(Status.NOT_TESTED, "init was told to skip it"),
        TOO_MANY(Status.NOT_TESTED, "the API is too large for one workload (choose with --resource)");

        final Status status;
        final String clause;

        Cause(Status status, String clause) {
            this.status = status;
            this.clause = clause;
        }
    }

    Omission(Cause cause) {
        this(cause, "");
    }

    /** For an operation whose best request has ended like this. */
    static Omission after(Response response) {
        String text = response.toString();
        // The evidence goes into the experiment, and a success may have a token.
        return new Omission(causeOf(response), response.isOk() ? text.replaceAll("[\\w.+/=-]{32,}", "...") : text);
    }

    private static Cause causeOf(Response response) {
        if (response.isOk()) {
            return Cause.NO_EFFECT;
        }
        if (response.status() == Response.NOT_SENT) {
            return Cause.NO_SET_UP;
        }
        if (response.hasFailed()) {
            return Cause.SERVER_ERROR;
        }
        return response.isDenied() ? Cause.DENIED : Cause.REFUSED;
    }
}
