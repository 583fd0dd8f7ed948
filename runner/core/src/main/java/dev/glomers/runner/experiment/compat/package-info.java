/** Supplies what the files of earlier releases did not record. */
package dev.glomers.runner.experiment.compat;
