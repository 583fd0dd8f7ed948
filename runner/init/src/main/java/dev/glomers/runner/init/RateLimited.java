package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Operation;

/** The service's rate limit lasts longer than a client waits, so neither an exploration nor a hunt can go on. */
final class RateLimited extends RuntimeException {
    private static final long serialVersionUID = 1;

    RateLimited(Operation operation, Response response) {
        super(
                "The service limits its rate for longer than a client waits: " + operation + " " + response
                        + "\nA hunt sends thousands of requests from one address. Raise that limit or switch it off in the service's settings.");
    }
}
