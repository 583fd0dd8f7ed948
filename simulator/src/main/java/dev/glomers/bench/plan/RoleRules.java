package dev.glomers.bench.plan;

import dev.glomers.bench.process.program.NodeVariables;
import dev.glomers.bench.workload.Functions;
import dev.glomers.bench.workload.NamedWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Checks that the roles of a plan fit each other and the workload. */
final class RoleRules {
    private RoleRules() {}

    /** Throws an IllegalArgumentException whose message names the first mistake and its fix. */
    static void check(List<Role> roles, List<String> nodes, NamedWorkload workload) {
        if (roles.stream().noneMatch(Role::servesClients)) {
            throw new IllegalArgumentException("No service serves clients. Create at least one with Role.serving.");
        }
        List<String> mocks = workload.mocks();
        Set<String> names = new TreeSet<>();
        int nodeCount = 0;
        for (Role role : roles) {
            for (String other : role.after().orElse(List.of())) {
                if (!names.contains(other)) {
                    throw new IllegalArgumentException("The service " + role.name() + " starts after " + other
                            + ", but no earlier service has this name. List " + other + " first.");
                }
            }
            if (!names.add(role.name())) {
                throw new IllegalArgumentException("Two services are called " + role.name() + ". Rename one of them.");
            }
            if (role.isMock() && !mocks.contains(role.name())) {
                throw new IllegalArgumentException("The service " + role.name()
                        + " is a mock, but the workload does not define it. Add it below mocks in the workload.");
            }
            if (role.servesClients()
                    && workload.servers().isEmpty()
                    && !role.speaksMaelstrom()
                    && workload.clientProgram().isEmpty()) {
                throw new IllegalArgumentException("The service " + role.name() + " gets Maelstrom's messages from the"
                        + " clients, so its readiness must be MaelstromInit. For a server, use an HTTP workload.");
            }
            Optional<String> client = workload.functions().flatMap(Functions::client);
            if (role.servesClients() && client.isPresent() && !client.get().equals(role.name())) {
                throw new IllegalArgumentException(
                        "The workload names the service " + client.get() + " as its client, but its calls would go to "
                                + role.name()
                                + ". Define that service, or remove the key client if the functions run on the nodes under test.");
            }
            nodeCount += role.isMock() ? 0 : role.count();
        }
        if (nodeCount != nodes.size()) {
            throw new IllegalArgumentException("The services have " + nodeCount + " nodes, but their ids are " + nodes
                    + ". Give one id to each node that is not a mock.");
        }
        List<Role> named = named(roles.stream().filter(role -> !role.isMock()).toList());
        checkHostNames(named, mocks);
        checkOwnIds(named, nodes);
        roles.forEach(role -> checkVariables(role, named));
    }

    static List<Role> named(List<Role> nodeRoles) {
        boolean isAnonymous = nodeRoles.size() == 1 && nodeRoles.get(0).name().equals(Role.DEFAULT_NAME);
        return isAnonymous ? List.of() : nodeRoles;
    }

    private static void checkHostNames(List<Role> roles, List<String> mocks) {
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        taken.addAll(mocks);
        taken.add("localhost");
        for (Role role : roles) {
            List<String> hostNames = new ArrayList<>(List.of(role.name()));
            IntStream.range(0, role.count()).mapToObj(role::hostName).forEach(hostNames::add);
            for (String name : hostNames) {
                if (!taken.add(name)) {
                    throw nameIsTaken(role, name);
                }
            }
        }
    }

    /** The roles are in the order of the nodes. */
    private static void checkOwnIds(List<Role> roles, List<String> nodes) {
        int first = 0;
        for (Role role : roles) {
            for (int i = 0; i < role.count(); i++) {
                checkOwnId(role, role.hostName(i), nodes, first + i);
            }
            checkOwnId(role, role.name(), nodes, role.count() == 1 ? first : -1);
            first += role.count();
        }
    }

    private static void checkOwnId(Role role, String hostName, List<String> nodes, int owner) {
        for (int i = 0; i < nodes.size(); i++) {
            if (i != owner && nodes.get(i).equalsIgnoreCase(hostName)) {
                throw nameIsTaken(role, hostName);
            }
        }
    }

    private static IllegalArgumentException nameIsTaken(Role role, String hostName) {
        return new IllegalArgumentException("The service " + role.name() + " needs the host name " + hostName
                + ", which already has another meaning. Rename the service.");
    }

    private static void checkVariables(Role role, List<Role> named) {
        if (!(role.launch() instanceof Launch.AsProcess process)) {
            return;
        }
        List<String> known = named.stream().map(Role::name).toList();
        List<String> texts = new ArrayList<>(process.arguments());
        texts.addAll(process.environment().values());
        texts.addAll(process.supervision().files().values());
        process.supervision().init().ifPresent(texts::add);
        if (role.readiness() instanceof Readiness.Command check) {
            texts.addAll(check.command());
        }
        for (String text : texts) {
            for (String name : NodeVariables.rolesNamedIn(text)) {
                if (!known.contains(name)) {
                    throw new IllegalArgumentException("The service " + role.name() + " uses $NODES(" + name
                            + "), but no service with nodes has this name. "
                            + (known.isEmpty() ? "Use $PEERS." : "Use one of " + String.join(", ", known) + "."));
                }
            }
        }
    }
}
