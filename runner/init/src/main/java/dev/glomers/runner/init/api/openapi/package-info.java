/**
 * Reads descriptions in Swagger 2 and OpenAPI 3.0 to 3.2. Many real descriptions are invalid in some place, so the reader
 * takes what it understands, and validates nothing.
 *
 * <p>Glomers has its own reader because it needs limits on the size, line numbers in errors, and references to local
 * files without any fetching.
 */
@NullMarked
package dev.glomers.runner.init.api.openapi;

import org.jspecify.annotations.NullMarked;
