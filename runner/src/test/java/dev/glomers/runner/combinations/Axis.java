package dev.glomers.runner.combinations;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The ways in which an experiment gets two configurations. */
enum Axis {
    OPTION {
        @Override
        List<Configuration> configurations(Program program) {
            return each("node-count", List.of("1", "2"), count -> setting(count, "", "", ""));
        }
    },
    ARGUMENT {
        @Override
        List<Configuration> configurations(Program program) {
            return each("args." + program.argument(), program.argumentValues(), value -> setting("1", value, "", ""));
        }
    },
    /** A variable that the node reads. */
    VARIABLE {
        @Override
        List<Configuration> configurations(Program program) {
            return each("env.SETTING", List.of("one", "two words"), value -> setting("1", "", value, ""));
        }
    },
    /** A variable that the node's build reads. */
    BUILD_VARIABLE {
        @Override
        List<Configuration> configurations(Program program) {
            return Stream.of("one", "two")
                    .map(text -> new Configuration(
                            "env." + program.buildVariable(), program.toCompileIn(text), setting("1", "", "", text)))
                    .toList();
        }
    },
    CASES {
        @Override
        List<Configuration> configurations(Program program) {
            return OPTION.configurations(program);
        }

        @Override
        void vary(ExperimentFile file, Program program) {
            file.put(
                    "cases",
                    configurations(program).stream()
                            .map(each -> new TreeMap<>(Map.of(
                                    "name", "with-" + each.value(), "options", Map.of(each.axis(), each.value()))))
                            .toList());
        }
    },
    /** Two entries of {@code nodes}, which are the same program with different arguments. */
    NODES {
        private static final List<String> NAMES = List.of("alice", "bob");

        @Override
        List<Configuration> configurations(Program program) {
            return each("node", NAMES, name -> setting("1", argumentOf(name, program), "", ""));
        }

        @Override
        void vary(ExperimentFile file, Program program) {
            NAMES.forEach(name -> file.addNode(name, program.argument(), argumentOf(name, program)));
        }

        private String argumentOf(String name, Program program) {
            return program.argumentValues().get(NAMES.indexOf(name));
        }
    };

    /** In the order in which they run. */
    abstract List<Configuration> configurations(Program program);

    void vary(ExperimentFile file, Program program) {
        List<Configuration> both = configurations(program);
        file.addAxis(both.get(0).axis(), both.stream().map(Configuration::value).toList());
    }

    private static List<Configuration> each(String axis, List<String> values, Function<String, String> setting) {
        return values.stream()
                .map(value -> new Configuration(axis, value, setting.apply(value)))
                .toList();
    }

    private static String setting(String nodes, String argument, String variable, String compiled) {
        return "nodes=%s argument=%s variable=%s compiled=%s".formatted(nodes, argument, variable, compiled);
    }
}
