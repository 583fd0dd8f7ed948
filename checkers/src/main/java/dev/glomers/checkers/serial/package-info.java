/**
 * The check {@code serial}, for which an application is its own model. A history consists of rounds, each with fresh
 * resources. Those that send their requests one after the other show what the others may end with.
 */
@NullMarked
package dev.glomers.checkers.serial;

import org.jspecify.annotations.NullMarked;
