/**
 * Checks histories from Java, like {@code bench check}. {@link dev.glomers.bench.check.Checkers} gives the checker of a
 * workload, a pure function from a history to a verdict. docs/checks.md says what the parts of the results mean.
 *
 * <pre>{@code
 * History history = HistoryFile.read(Path.of("store/latest/history.edn"));
 * Checker checker = Checkers.of("broadcast", CheckOptions.DEFAULT);
 * Verdict verdict = checker.check(history);
 * if (verdict.validity() != Validity.VALID) {
 *     System.err.println(verdict.explain());
 * }
 * }</pre>
 *
 * <p>If a checker crashes, for example because the history belongs to another workload, its part is unknown, with the
 * reason in {@code :error}. If a file is not a history, reading it throws an
 * {@link dev.glomers.checkers.edn.EdnException}, which names the position.
 *
 * <p>To read the anomalies of a stored results.edn, call {@code StoredResults.verdict(results, history)}.
 */
@NullMarked
package dev.glomers.bench.check;

import org.jspecify.annotations.NullMarked;
