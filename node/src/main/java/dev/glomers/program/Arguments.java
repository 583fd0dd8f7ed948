package dev.glomers.program;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The values of a program's parameters. */
public final class Arguments {
    private final Map<String, Object> values = new LinkedHashMap<>();
    private final List<String> given;
    private final Consumer<String> onRead;

    /**
     * Reads {@code --name value} and {@code --name=value}. Refuses unknown, repeated, incomplete and wrong arguments.
     *
     * @param onRead is told the name of each parameter that the program asks for
     */
    Arguments(Program program, List<String> arguments, Consumer<String> onRead) throws ProgramArgumentException {
        this.onRead = onRead;
        int next = 0;
        while (next < arguments.size()) {
            String argument = arguments.get(next++);
            int equals = argument.indexOf('=');
            String flag = equals < 0 ? argument : argument.substring(0, equals);
            Parameter<?> parameter = find(program, flag);
            if (equals < 0 && next == arguments.size()) {
                throw new ProgramArgumentException(
                        program.name() + ": expected a value after " + flag + " (" + parameter.form() + ")");
            }
            String text = equals < 0 ? arguments.get(next++) : argument.substring(equals + 1);
            Object value = parameter.parse().apply(text).orElse(null);
            if (value == null) {
                throw new ProgramArgumentException(program.name() + ": expected " + flag + " to be " + parameter.form()
                        + ", found \"" + text + "\"");
            }
            if (values.put(parameter.name(), value) != null) {
                throw new ProgramArgumentException(program.name() + ": found " + flag + " twice, expected it once");
            }
        }
        given = List.copyOf(values.keySet());
        program.parameters().forEach(each -> values.putIfAbsent(each.name(), each.defaultValue()));
    }

    /** The names of the parameters that the arguments set. */
    List<String> given() {
        return given;
    }

    /** The value of a parameter, or its default. */
    @SuppressWarnings("unchecked") // The constructor put it there, for the parameter of this name.
    public <T> T get(Parameter<T> parameter) {
        Object value = values.get(parameter.name());
        if (value == null) {
            throw new IllegalArgumentException("the program does not declare --" + parameter.name());
        }
        onRead.accept(parameter.name());
        return (T) value;
    }

    private static Parameter<?> find(Program program, String flag) throws ProgramArgumentException {
        List<String> known = new ArrayList<>();
        for (Parameter<?> each : program.parameters()) {
            if (flag.equals("--" + each.name())) {
                return each;
            }
            known.add("--" + each.name() + " (" + each.form() + "; default " + each.shownDefault() + ")");
        }
        throw new ProgramArgumentException(program.name() + ": unknown argument \"" + flag + "\"; " + program.name()
                + " takes " + (known.isEmpty() ? "none" : String.join(", ", known)));
    }
}
