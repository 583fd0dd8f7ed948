package dev.glomers.program;

import dev.glomers.node.NodeLoop;
import dev.glomers.node.Protocol;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node program, with its name on the command line, a sentence for the help, and a factory for the protocol of one
 * node.
 */
public record Program(
        String name, String summary, List<Parameter<?>> parameters, Function<Arguments, Protocol> factory) {
    public Program {
        parameters = List.copyOf(parameters);
    }

    /** Returns a factory of protocols with these arguments. */
    public Supplier<Protocol> with(List<String> arguments) throws ProgramArgumentException {
        Arguments values = new Arguments(this, arguments, name -> {});
        return () -> factory.apply(values);
    }

    /**
     * The names of the arguments that have no effect, such as those of another strategy. A node is started to find out, so a
     * program must read its parameters when it starts.
     */
    public List<String> unread(List<String> arguments) throws ProgramArgumentException {
        List<String> read = new ArrayList<>();
        Arguments values = new Arguments(this, arguments, read::add);
        ObjectNode init = Json.body("init").put("node_id", "n0");
        init.putArray("node_ids").add("n0").add("n1").add("n2");
        new NodeLoop(new IsolatedHost(), () -> factory.apply(values)).receive(new Message("c0", "n0", init));
        // A choice of one says what the program does anyway.
        parameters.stream().filter(each -> each.choices().size() == 1).forEach(each -> read.add(each.name()));
        return values.given().stream().filter(name -> !read.contains(name)).toList();
    }
}
