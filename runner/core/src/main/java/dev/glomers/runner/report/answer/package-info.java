/**
 * The findings that answer a run's question. Pages, Markdown and the terminal show them.
 */
@NullMarked
package dev.glomers.runner.report.answer;

import org.jspecify.annotations.NullMarked;
