package dev.glomers.bench.input.system;

import java.util.Optional;

/**
 * A TCP port that a service publishes.
 *
 * @param target the port at which the service listens
 * @param published the port of the host; empty if Docker would choose one
 */
public record PublishedPort(String service, int target, Optional<Integer> published) {}
