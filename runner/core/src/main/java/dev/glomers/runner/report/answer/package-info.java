/**
 * The table that answers a run's question, and the few sentences about it. Pages, Markdown and the terminal show them.
 */
@NullMarked
package dev.glomers.runner.report.answer;

import org.jspecify.annotations.NullMarked;
