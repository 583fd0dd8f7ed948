package dev.glomers.bench.sim;

/** The parts of a {@link TestNode} that all of its lives share. */
record NodeContext(
        String id,
        EventLoop loop,
        Network network,
        NodeTime time,
        MachineState machine,
        TestNode.NodeLog log,
        NodeProblem.Listener problems,
        TestNode.Program program) {}
