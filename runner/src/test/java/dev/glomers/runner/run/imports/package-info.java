/** How stores are named and told apart. */
@NullMarked
package dev.glomers.runner.run.imports;

import org.jspecify.annotations.NullMarked;
