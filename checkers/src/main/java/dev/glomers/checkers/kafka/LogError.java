package dev.glomers.checkers.kafka;

import static dev.glomers.checkers.ResultMap.get;

import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Tagged;
import dev.glomers.checkers.text.WordTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An error in one log, with the name of its type, the affected messages, and its entry in the results. */
public record LogError(
        String type,
        List<@Nullable Object> messages,
        @Nullable Object entry) {
    private static final Map<String, String> TYPES = WordTable.read(LogError.class, "log-errors.txt");

    /** The errors of each log, by its key, in the results of the workload. */
    static Map<Object, List<LogError>> byKey(Map<?, ?> workload) {
        Map<Object, List<LogError>> errors = new LinkedHashMap<>();
        for (String type : TYPES.keySet()) {
            Map<?, ?> summary = ResultMap.map(workload, type);
            ResultMap.map(summary, "messages").forEach((key, unseen) -> {
                List<@Nullable Object> others = new ArrayList<>(ResultMap.items(unseen));
                // A lost message also counts as unseen. The sentence should be about another one, if there is one.
                errors.getOrDefault(key, List.of()).forEach(error -> others.removeAll(error.messages));
                add(
                        errors,
                        key,
                        new LogError(
                                type, others.isEmpty() ? new ArrayList<>(ResultMap.items(unseen)) : others, unseen));
            });
            for (Object found : ResultMap.items(get(summary, "errs"))) {
                Map<?, ?> entry = ResultMap.fields(found);
                add(errors, get(entry, "key"), new LogError(type, messages(entry), entry));
            }
        }
        return errors;
    }

    private static void add(Map<Object, List<LogError>> errors, @Nullable Object key, LogError error) {
        if (key != null && !error.messages.isEmpty()) {
            errors.computeIfAbsent(key, each -> new ArrayList<>()).add(error);
        }
    }

    private static List<@Nullable Object> messages(Map<?, ?> entry) {
        Object found = Stream.of("skipped", "value", "values")
                .flatMap(name -> Stream.ofNullable(get(entry, name)))
                .findFirst()
                .orElse(List.of());
        return found instanceof Collection<?> several ? new ArrayList<>(several) : List.of(found);
    }

    /** Removes errors if all of their messages already have an earlier error. */
    public static List<LogError> distinct(List<LogError> all) {
        Set<@Nullable Object> known = new LinkedHashSet<>();
        return all.stream().filter(error -> known.addAll(error.messages)).toList();
    }

    public String mark() {
        return TYPES.getOrDefault(type, "").split(": ", 2)[0];
    }

    public String words(LogView log) {
        List<Long> offsets = log.offsets(messages.get(0));
        return TYPES.getOrDefault(type, "")
                .split(": ", 2)[1]
                .formatted(
                        ResultMap.text(messages.get(0)),
                        offsets.isEmpty() ? "" : " (offset " + offsets.get(0) + ")",
                        ResultMap.text(messages.get(messages.size() - 1)),
                        client(),
                        log.shared(messages).map(String::valueOf).orElse("?"),
                        offsets.stream().map(String::valueOf).collect(Collectors.joining(", ")));
    }

    /** The process that saw the error, if the results name one. */
    private String client() {
        Object first = Edn.at(entry, "ops", 0);
        Object op = first == null ? Edn.at(entry, "op") : first;
        return op instanceof Tagged ? "Process " + Edn.at(op, "process") : "A client";
    }
}
