/** The entries that {@code glomers help} prints, and that the site and the tables of the manual show. */
@NullMarked
package dev.glomers.runner.cli.help;

import org.jspecify.annotations.NullMarked;
