package dev.glomers.runner.archive;

import dev.glomers.bench.plan.TestOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the values in a stored list of arguments, for {@link RecordedTest} and {@link RunRequest}. */
record StoredFlags(List<String> argv) {
    private static final String END = "--";

    /** The words before {@code --}. */
    List<String> own() {
        return argv.contains(END) ? argv.subList(0, argv.indexOf(END)) : argv;
    }

    /** The words after {@code --}. */
    List<String> ofNode() {
        return argv.stream().skip(own().size() + 1L).toList();
    }

    boolean has(String flag) {
        return own().contains(flag);
    }

    /** The value of each use of a flag, whether it follows a space or an equals sign. */
    List<String> values(String flag) {
        List<String> words = own();
        List<String> values = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).startsWith(flag + "=")) {
                values.add(words.get(i).substring(flag.length() + 1));
            } else if (i > 0 && words.get(i - 1).equals(flag)) {
                values.add(words.get(i));
            }
        }
        return values;
    }

    /** The last value, which is the one that counts. */
    Optional<String> value(String flag) {
        return values(flag).stream().reduce((earlier, later) -> later);
    }

    /** The test options, in the order of their flags. A switch has the value {@code true} or {@code false}. */
    Map<TestOption, String> options() {
        Map<TestOption, String> options = new LinkedHashMap<>();
        for (String word : own()) {
            String flag = word.split("=", 2)[0];
            optionOf(flag).ifPresent(option -> {
                if (option.isSwitch()) {
                    boolean isOff = word.endsWith("=false") || !flag.equals(END + option.label());
                    options.put(option, Boolean.toString(!isOff));
                } else if (option.isList()) {
                    options.put(option, String.join(",", values(flag)));
                } else {
                    value(flag).ifPresent(value -> options.put(option, value));
                }
            });
        }
        return options;
    }

    static Optional<TestOption> optionOf(String flag) {
        return Stream.of(TestOption.values())
                .filter(option -> flag.equals(END + option.label())
                        || option.negatedFlag().filter(flag::equals).isPresent())
                .findFirst();
    }
}
