/** Claims about text in columns. */
@NullMarked
package dev.glomers.runner.support;

import org.jspecify.annotations.NullMarked;
