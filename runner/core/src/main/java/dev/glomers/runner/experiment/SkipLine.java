package dev.glomers.runner.experiment;

import dev.glomers.runner.support.WriteCoverage.Status;
import dev.glomers.runner.support.WriteCoverage.Write;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the line with which a user accepts the operations that are not tested. */
final class SkipLine {
    /** A star would also accept the operations that an API gets later, so only a longer list has any. */
    private static final int MAX_SPELLED_OUT = 12;

    private SkipLine() {}

    /** @param earlier the patterns that the experiment already skips */
    static String of(List<String> earlier, List<Write> writes) {
        List<String> open = writes.stream()
                .filter(write -> write.status() == Status.NOT_TESTED)
                .map(Write::operation)
                .toList();
        return Stream.concat(
                        earlier.stream(),
                        open.stream().map(each -> open.size() > MAX_SPELLED_OUT ? widened(each, writes) : each))
                .distinct()
                .map(text -> text.matches("[A-Z/][\\w /.*-]*") ? text : "'" + text.replace("'", "''") + "'")
                .collect(Collectors.joining(", ", "skip: [", "]"));
    }

    /** The shortest pattern that matches several operations, and only ones that are not tested. */
    private static String widened(String operation, List<Write> writes) {
        String path = operation + "/";
        for (int end = path.indexOf('/', path.indexOf('/') + 1); end > 0; end = path.indexOf('/', end + 1)) {
            OperationPattern pattern = new OperationPattern(path.substring(0, end) + "*");
            List<Write> matched = writes.stream()
                    .filter(write -> pattern.matches(write.operation(), ""))
                    .toList();
            if (matched.size() > 1 && matched.stream().allMatch(write -> write.status() == Status.NOT_TESTED)) {
                return pattern.text();
            }
        }
        return operation;
    }
}
