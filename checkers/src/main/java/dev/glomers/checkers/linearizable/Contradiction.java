package dev.glomers.checkers.linearizable;

import java.util.List;

/**
 * Why the result of a call is impossible.
 *
 * @param clause the reason, to be read after "though"
 * @param witnesses the positions of the calls that prove it. The last one is the call that the clause is about
 */
record Contradiction(String clause, List<Integer> witnesses) {}
