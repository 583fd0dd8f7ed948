/** Claims about figures that were taken several times. */
@NullMarked
package dev.glomers.runner.support.statistics;

import org.jspecify.annotations.NullMarked;
