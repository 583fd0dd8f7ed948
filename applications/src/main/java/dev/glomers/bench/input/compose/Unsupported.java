package dev.glomers.bench.input.compose;

import java.util.Optional;

/**
 * Something in a service of a Compose file that a test cannot follow.
 *
 * @param found a phrase such as "the key privileged"
 * @param dispensableKey the key that a first experiment can ignore; empty if the service is useless without it
 */
public record Unsupported(String service, String found, Optional<String> dispensableKey) {}
