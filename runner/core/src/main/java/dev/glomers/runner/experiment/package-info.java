/**
 * Reads and validates an experiment's YAML file, and expands its cases and matrices into cells, each with a node,
 * options and expectations.
 */
@NullMarked
package dev.glomers.runner.experiment;

import org.jspecify.annotations.NullMarked;
