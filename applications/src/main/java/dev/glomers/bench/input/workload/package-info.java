/** Workloads that users define in YAML or Java. docs/workload-file.md describes them. */
@NullMarked
package dev.glomers.bench.input.workload;

import org.jspecify.annotations.NullMarked;
