/** Claims about the effects of conditions. */
@NullMarked
package dev.glomers.runner.report.effects;

import org.jspecify.annotations.NullMarked;
