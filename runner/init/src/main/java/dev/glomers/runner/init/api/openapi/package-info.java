/**
 * Reads descriptions in Swagger 2 and OpenAPI 3.0 to 3.2. Many real descriptions are invalid in some place, so the reader
 * takes what it understands, and validates nothing.
 */
@NullMarked
package dev.glomers.runner.init.api.openapi;

import org.jspecify.annotations.NullMarked;
