/**
 * Derives the operations and the login of an application from recordings of browsers and tests, and merges them with its
 * description. The result has none of the recorded hosts and credentials. {@link
 * dev.glomers.runner.init.api.har.Recording} has the steps:
 *
 * <ol>
 *   <li>{@code HarLog} and {@code HarFile} read the requests, and {@code Traffic} picks those of the application.
 *   <li>{@code Prefixes} asks the simulated service where it has the recorded paths.
 *   <li>{@code Sessions} and {@code Account} find the users, and {@code RecordedLogin} writes the login of one.
 *   <li>{@code Routes} groups the requests into operations, by the paths of the {@code Description} where it has them.
 *   <li>{@code IdFlow} finds the response from which each id came, with the {@code Evidence} of all calls.
 *       {@code PageSources} searches HTML for it, and {@code CallGraph} keeps the dependencies.
 *   <li>{@code RecordedOperation} puts the values and their sources into the schemas from which init builds its requests.
 * </ol>
 */
@NullMarked
package dev.glomers.runner.init.api.har;

import org.jspecify.annotations.NullMarked;
