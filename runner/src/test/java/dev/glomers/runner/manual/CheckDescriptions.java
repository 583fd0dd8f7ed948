package dev.glomers.runner.manual;

import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.runner.cli.help.Descriptions;
import java.util.List;
import java.util.stream.Stream;

/** The descriptions in checks.yaml, for the tests that run or verify them. */
public final class CheckDescriptions {
    private static final Descriptions ALL = Descriptions.ofChecks();

    /** In the list of a check's anomalies, this word stands for every kind of dependency cycle. */
    static final String CYCLES = "cycles";

    private CheckDescriptions() {}

    /** Returns every name that a workload file accepts below {@code check}. */
    public static List<String> names() {
        return Stream.concat(LibraryChecker.labels().stream(), Workloads.names().stream())
                .toList();
    }

    static Descriptions of(String check) {
        return ALL.get("checks").get(check);
    }

    /** An experiment that passes, with the manual's example of this check. */
    public static String experiment(String check) {
        return "node: {program: %s}\nworkload:\n%s"
                .formatted(of(check).text("node"), of(check).text("example").indent(2));
    }

    /** Returns the anomalies of a check. The list is empty for a check that refers to another one. */
    static List<String> anomalies(String check) {
        return of(check).has("like") ? List.of() : of(check).list("anomalies");
    }
}
