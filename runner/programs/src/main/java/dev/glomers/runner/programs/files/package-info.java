/** Says which files a command needs, writes the files of a node, and reports a path that gives no node. */
@NullMarked
package dev.glomers.runner.programs.files;

import org.jspecify.annotations.NullMarked;
