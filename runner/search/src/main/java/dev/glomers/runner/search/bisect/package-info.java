/**
 * Finds the commit that broke a node by testing its revisions, even if the failure occurs only with some seeds.
 */
@NullMarked
package dev.glomers.runner.search.bisect;

import org.jspecify.annotations.NullMarked;
