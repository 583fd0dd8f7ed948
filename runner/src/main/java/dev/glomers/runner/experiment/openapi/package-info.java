/**
 * Writes a workload from an OpenAPI description. The description says which requests might work, and the running service
 * shows which of them do. {@link dev.glomers.runner.experiment.openapi.WorkloadGeneration} has the steps.
 */
@NullMarked
package dev.glomers.runner.experiment.openapi;

import org.jspecify.annotations.NullMarked;
