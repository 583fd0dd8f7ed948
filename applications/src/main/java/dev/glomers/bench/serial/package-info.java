/**
 * Runs the tests of the check {@code serial}. {@code Pairs} says which requests meet, and a {@code Survey} finds out what
 * one of them does. {@code Trials} then runs a {@code PairTrial} for races, a {@code RestartTrial} for lost data, and a
 * {@code KillTrial} for incomplete writes. They decide the rounds, and a {@code RoundRun} sends each one.
 *
 * <p>Each write runs alone, and is paired with itself, with each write that shares its path or a request of its set-up, and with
 * a read of each resource that it uses. Against itself, it gets different values, equal values, and a second resource with the
 * same parent. The two requests go to two nodes if the service has several. {@code tried-pairs} in {@code results.edn} lists the
 * pairs of a test.
 *
 * <p>In a hunt's first pass, a test takes about 24 pairs, or one for each 2.5 s of its time limit, and sends few reads. It holds
 * them at up to three commits, or at the last messages that cannot be read. In later passes, a test takes 8 pairs, or one for
 * each 7 s, with all reads and some 14 injection points.
 *
 * <p>The writes of a test share one restart. A write that no read shows has survived if an equal request is still refused, or
 * if a database that keeps running has committed it.
 *
 * <p>To aim a kill, the test reads while a single write is held, and kills where the write looks half done. Later passes also
 * kill at the other statements, and with SQLite between changes of files. After a hold or a kill, the same resource must take a
 * further write, if it does so after a serial order.
 *
 * <p>After the holds, {@code LateEffects} finds the pairs whose effects a cache has hidden. At the end, an {@code OldDataTrial}
 * reads the resources of early rounds again.
 *
 * <p>Before a test reports lasting damage, an {@code UndisturbedRun} repeats its rounds on a fresh system.
 *
 * <p>A read with a fixed URL also shows the data of earlier rounds, so only its new items and the growth of its numbers count. Two
 * successes where each serial order has one are a race only if the winner shows in the data, the responses have two new ids, or
 * the database commits two insertions or two updates that each lower a number.
 *
 * <p>These outcomes could be bugs or intended behaviour, so a hunt reports them as not tested:
 *
 * <ul>
 *   <li>A broken request also breaks on a fresh system without delays and crashes, as with a quota.
 *   <li>After a wrong outcome, the system refuses the reads, even with a new login.
 *   <li>Old data disappears only with crashes, which a cleanup at each start could explain.
 *   <li>A restart gives a third value to a field that the write changed but did not send.
 *   <li>Concurrent requests leave varying values in a field that no write sets.
 * </ul>
 */
@NullMarked
package dev.glomers.bench.serial;

import org.jspecify.annotations.NullMarked;
