package dev.glomers.bench.simulation;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.lookup.WrittenWorkloads;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.bench.workload.NamedWorkload;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * A workload that is written in the test itself, in the language of docs/workload-file.md:
 *
 * <pre>{@code
 * InlineWorkload.of("stock", """
 *         requests:
 *           add: {value: $1..5, http: POST /stock, send: {delta: $value}}
 *           read: {read-only: true, http: GET /stock, reply: int, at-end: only}
 *         check: counter
 *         """);
 * }</pre>
 */
public final class InlineWorkload {
    private final NamedWorkload workload;

    private InlineWorkload(NamedWorkload workload) {
        this.workload = workload;
    }

    /**
     * Reads a workload.
     *
     * @param name appears in the description of an outcome
     * @param yaml what a file has below its key {@code workload}
     * @throws IllegalArgumentException with all mistakes, and their lines and columns within the text
     */
    public static InlineWorkload of(String name, String yaml) {
        Path directory = Path.of("").toAbsolutePath();
        Problems problems = new Problems(name);
        new YamlReader(problems)
                .read(yaml)
                .ifPresent(root -> WrittenWorkloads.installed().isDefinition(root, directory));
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(CallSite.ofUser() + ": The workload " + name + " has mistakes:\n"
                    + problems.inOrder().stream().map(Problem::toString).collect(Collectors.joining("\n")));
        }
        String file = WorkloadLoader.WORKLOAD + ":\n" + yaml.indent(2);
        return new InlineWorkload(WrittenWorkloads.installed().ofText(name, name, file, directory));
    }

    NamedWorkload named() {
        return workload;
    }
}
