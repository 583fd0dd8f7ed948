package dev.glomers.bench.plan;

import dev.glomers.bench.sim.NodeNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A group of equal nodes in the system under test, such as the instances of an application, or its database. Each
 * service of an experiment or a Compose file is a role.
 *
 * @param name the host name under which the nodes of other roles find this one
 * @param count the number of nodes
 * @param servesClients whether the workload's clients send their requests to these nodes, or run on them if the
 *     workload is a program
 * @param aliases further host names that resolve to all nodes of the role
 * @param after the roles that must be ready before this one starts; if it is empty, all earlier roles of the plan
 */
public record Role(
        String name,
        int count,
        Launch launch,
        Readiness readiness,
        boolean servesClients,
        List<String> aliases,
        Optional<List<String>> after) {
    /** The name of the role in a test whose nodes are all equal. */
    public static final String DEFAULT_NAME = NodeNames.DEFAULT_ROLE;

    /** The form of a name. */
    public static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.-]*";

    /** The form of an alias. */
    public static final String ALIAS = NAME;

    public Role {
        aliases = List.copyOf(aliases);
        after = after.map(List::copyOf);
        for (String alias : aliases) {
            if (!alias.matches(ALIAS)) {
                throw new IllegalArgumentException("An alias is a host name, but \"" + alias + "\" is not.");
            }
        }
        if (count < 1) {
            throw new IllegalArgumentException(
                    "The service " + name + " needs at least one node, but has " + count + ".");
        }
        if (launch instanceof Launch.Mock) {
            if (count != 1 || servesClients || !(readiness instanceof Readiness.Immediate)) {
                throw new IllegalArgumentException(
                        "The service " + name
                                + " is a mock, so it is one server that is ready at once and serves no clients. Use Role.mock.");
            }
        } else if (!name.matches(NAME)) {
            throw new IllegalArgumentException(
                    "The name of a service is a host name of letters, digits, ., - and _, but \"" + name
                            + "\" is not. Choose a name such as app or db.");
        }
    }

    /** A role that starts after all earlier ones. */
    public Role(
            String name, int count, Launch launch, Readiness readiness, boolean servesClients, List<String> aliases) {
        this(name, count, launch, readiness, servesClients, aliases, Optional.empty());
    }

    /** The same without aliases. */
    public Role(String name, int count, Launch launch, Readiness readiness, boolean servesClients) {
        this(name, count, launch, readiness, servesClients, List.of());
    }

    /** A role whose nodes get the requests of the workload's clients. */
    public static Role serving(String name, int count, Launch launch, Readiness readiness) {
        return new Role(name, count, launch, readiness, true);
    }

    /** A role that only other nodes talk to, such as a database. */
    public static Role backing(String name, int count, Launch launch, Readiness readiness) {
        return new Role(name, count, launch, readiness, false);
    }

    /** The server that the workload mocks under this host name. */
    public static Role mock(String name) {
        return backing(name, 1, new Launch.Mock(), new Readiness.Immediate());
    }

    /** The host name of one of the role's nodes: {@code app-1} for the index 0. */
    public String hostName(int index) {
        return name + "-" + (index + 1);
    }

    /** The ids of nodes that are named after this role: {@code db} if it has one node, and else their host names. */
    public List<String> namedIds() {
        return count == 1
                ? List.of(name)
                : IntStream.range(0, count).mapToObj(this::hostName).toList();
    }

    public boolean isMock() {
        return launch instanceof Launch.Mock;
    }

    /** Whether the nodes exchange Maelstrom's messages. The nodes of all other roles use only sockets. */
    public boolean speaksMaelstrom() {
        return readiness instanceof Readiness.MaelstromInit;
    }

    /** How the nodes are stopped gracefully, if they are processes. */
    public Stop stop() {
        return launch instanceof Launch.AsProcess process
                ? process.supervision().stop()
                : Stop.DEFAULT;
    }

    public Role withCount(int nodes) {
        return new Role(name, nodes, launch, readiness, servesClients, aliases, after);
    }

    public Role withLaunch(Launch other) {
        return new Role(name, count, other, readiness, servesClients, aliases, after);
    }

    public Role withReadiness(Readiness other) {
        return new Role(name, count, launch, other, servesClients, aliases, after);
    }
}
