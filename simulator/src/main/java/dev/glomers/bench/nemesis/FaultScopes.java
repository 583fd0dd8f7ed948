package dev.glomers.bench.nemesis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps faults to some roles, or to the links between two roles. Its text is the value of the option
 * {@code nemesis-targets}: {@code kill: app, worker; reset: app -> db}. A fault without an entry may hit every node.
 */
public record FaultScopes(Map<Fault, List<Scope>> scopes) {
    public static final FaultScopes NONE = new FaultScopes(Map.of());

    /** In a link, this stands for the clients that Glomers runs, unless a role has this name. */
    public static final String CLIENTS = "clients";

    private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.-]*?";
    private static final String SCOPE = " *(" + NAME + ")(?: *-> *(" + NAME + "))? *";
    private static final String ENTRY = " *[a-z-]+:" + SCOPE + "(?:," + SCOPE + ")*";

    /** The form of the text. {@link #parse} checks more. */
    public static final String SYNTAX = ENTRY + "(?:;" + ENTRY + ")*";

    /** The nodes of a role, or their connections with those of a peer. Which side has connected does not matter. */
    public record Scope(String role, Optional<String> peer) {
        public static Optional<Scope> parse(String text) {
            Matcher scope = Pattern.compile(SCOPE).matcher(text);
            return scope.matches()
                    ? Optional.of(new Scope(scope.group(1), Optional.ofNullable(scope.group(2))))
                    : Optional.empty();
        }

        /** The names that must be those of roles. That leaves out {@link #CLIENTS} at one end of a link. */
        public List<String> requiredRoles() {
            List<String> others =
                    roles().stream().filter(name -> !name.equals(CLIENTS)).toList();
            return others.isEmpty() ? roles() : others;
        }

        public List<String> roles() {
            return peer.isPresent() ? List.of(role, peer.get()) : List.of(role);
        }

        @Override
        public String toString() {
            return String.join(" -> ", roles());
        }
    }

    public FaultScopes {
        Map<Fault, List<Scope>> ordered = new EnumMap<>(Fault.class);
        ordered.putAll(scopes);
        scopes = Collections.unmodifiableMap(ordered);
    }

    /** Whether this fault can be kept to a link. */
    public static boolean isOfLinks(Fault fault) {
        return fault.reach() == FaultReach.LINKS;
    }

    /** Whether this fault can be kept to some roles. */
    public static boolean isOfRoles(Fault fault) {
        return fault.reach() == FaultReach.NODES || isOfLinks(fault);
    }

    /** Returns empty if the text is malformed, or gives a fault a scope that it cannot have. */
    public static Optional<FaultScopes> parse(String text) {
        if (!text.matches(SYNTAX)) {
            return text.isEmpty() ? Optional.of(NONE) : Optional.empty();
        }
        Map<Fault, List<Scope>> scopes = new EnumMap<>(Fault.class);
        for (String entry : text.split(";", -1)) {
            String[] parts = entry.split(":", 2);
            Fault fault =
                    Fault.of(parts[0].strip()).filter(FaultScopes::isOfRoles).orElse(null);
            for (String written : parts[1].split(",", -1)) {
                Scope scope = Scope.parse(written).orElseThrow();
                if (fault == null || scope.peer().isPresent() && !isOfLinks(fault)) {
                    return Optional.empty();
                }
                scopes.computeIfAbsent(fault, first -> new ArrayList<>()).add(scope);
            }
        }
        return Optional.of(new FaultScopes(scopes));
    }

    /** Keeps each fault of nodes that has no scope to these roles, if there are any. */
    public FaultScopes withDefaultRoles(List<String> roles) {
        Map<Fault, List<Scope>> all = new EnumMap<>(Fault.class);
        all.putAll(scopes);
        for (Fault fault : Fault.values()) {
            if (isOfRoles(fault) && !isOfLinks(fault) && !roles.isEmpty()) {
                all.putIfAbsent(
                        fault,
                        roles.stream()
                                .map(role -> new Scope(role, Optional.empty()))
                                .toList());
            }
        }
        return new FaultScopes(all);
    }

    /** Turns around the links that begin with {@link #CLIENTS}, because faults draw their targets among nodes. */
    public FaultScopes withClientsAsPeers() {
        Map<Fault, List<Scope>> turned = new EnumMap<>(Fault.class);
        scopes.forEach((fault, each) -> turned.put(
                fault,
                each.stream()
                        .map(scope -> scope.role().equals(CLIENTS)
                                ? new Scope(scope.peer().orElse(CLIENTS), Optional.of(CLIENTS))
                                : scope)
                        .toList()));
        return new FaultScopes(turned);
    }

    /** Whether a scope has the name {@link #CLIENTS}. */
    public boolean namesClients() {
        return scopes.values().stream()
                .flatMap(List::stream)
                .anyMatch(scope -> scope.roles().contains(CLIENTS));
    }

    /** The {@linkplain Scope#requiredRoles roles} that a test with these scopes must have. */
    public List<String> roles() {
        return scopes.values().stream()
                .flatMap(List::stream)
                .flatMap(scope -> scope.requiredRoles().stream())
                .distinct()
                .toList();
    }

    @Override
    public String toString() {
        return scopes.entrySet().stream()
                .map(entry -> entry.getKey().label() + ": "
                        + entry.getValue().stream().map(Scope::toString).collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; "));
    }
}
