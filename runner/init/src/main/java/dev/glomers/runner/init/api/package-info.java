/**
 * The operations of a web application, as {@code glomers init} needs them to write a workload. The subpackages read them
 * from an OpenAPI description or from a browser's recording.
 */
@NullMarked
package dev.glomers.runner.init.api;

import org.jspecify.annotations.NullMarked;
