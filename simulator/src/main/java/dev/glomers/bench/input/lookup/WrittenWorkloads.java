package dev.glomers.bench.input.lookup;

import dev.glomers.bench.support.Applications;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.workload.NamedWorkload;
import java.nio.file.Path;

/**
 * Reads the workloads that are written in YAML. The module {@code applications} implements it. Each directory is the base of
 * relative paths, and a mistake in a workload is a {@link WorkloadLoader.UnusableWorkloadException}.
 */
public interface WrittenWorkloads {
    static WrittenWorkloads installed() {
        return Applications.implementationOf(WrittenWorkloads.class);
    }

    /** One of {@link dev.glomers.bench.workload.Workloads#OURS}. */
    NamedWorkload ofOurs(String name, Path directory);

    /** @param flag the path as the user has written it */
    NamedWorkload ofFile(String flag, Path directory);

    NamedWorkload ofCase(CaseWorkload wanted, Path directory);

    /** @param flag names the text of a file in errors */
    NamedWorkload ofText(String name, String flag, String text, Path directory);

    /** Reads the value of the key {@link WorkloadLoader#WORKLOAD}, and reports its mistakes. Returns whether it has none. */
    boolean isDefinition(Yaml workload, Path directory);
}
