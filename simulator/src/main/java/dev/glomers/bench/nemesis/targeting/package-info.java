/** The nodes and links that a fault affects, how they are drawn, and which node seems to lead. */
@NullMarked
package dev.glomers.bench.nemesis.targeting;

import org.jspecify.annotations.NullMarked;
