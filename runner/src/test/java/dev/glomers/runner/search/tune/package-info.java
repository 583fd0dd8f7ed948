@NullMarked
package dev.glomers.runner.search.tune;

import org.jspecify.annotations.NullMarked;
