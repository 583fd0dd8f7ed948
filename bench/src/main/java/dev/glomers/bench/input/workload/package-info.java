/** Workloads that users define in YAML or Java. docs/reference/workload.md describes them. */
@NullMarked
package dev.glomers.bench.input.workload;

import org.jspecify.annotations.NullMarked;
