/**
 * Schedules faults that follow the state of a test. An <em>episode</em> is a fault, what happens while it lasts, and what
 * follows its end. This is one episode in a cluster of three, with the faults {@code partition} and {@code kill}:
 *
 * <ol>
 *   <li>{@code EpisodeScheduler} waits until ops succeed, and draws {@code partition}.
 *   <li>{@code PointSelector} waits until a node is at an injection point that has had few partitions, say "n1 sends
 *       append_ok". {@code FaultInjector} isolates n1 at that instant, and notes the fault as active.
 *   <li>{@code Episode} draws {@code DuringFault.TAKEOVER} and {@code AfterFault.CRASH_IN_RECOVERY}. The weights are rows of
 *       {@code Tuning}, and a {@code ShuffleBag} keeps a short test from repeating its choices.
 *   <li>The takeover is one of the {@code Waits}. {@code Triggers} ends it when the other nodes have acknowledged writes.
 *   <li>The partition ends, and n1 is killed at a point of its catching up. The kill continues as an episode of its own,
 *       which draws {@code AfterFault.ONLY_READS}: n1 starts again, and the {@code ClientLoad} has no writes for a while.
 *   <li>No fault is active now. The scheduler lets the clients work, and draws no further kill until {@code Pacing} can
 *       afford another restart.
 * </ol>
 *
 * <p>A {@code CrashStorm} can take the place of the scheduler. It uses the same parts for one crash after another, as a
 * {@code PartitionSweep} does for partitions.
 *
 * <p>Nothing here blocks. Each step is a {@code Script}, and {@code Episodes} hands its ops to the test's interpreter. Keep to
 * three rules when you change a script:
 *
 * <ul>
 *   <li>The argument of {@code then} is built at once. Use {@code thenChoose} for a step that depends on the state of the test
 *       at its own time, such as which node leads.
 *   <li>Begin the op for an injection point without any wait, because its node stays there only for that instant.
 *   <li>All draws share one random generator, so a new or moved draw gives each seed another history.
 * </ul>
 */
@NullMarked
package dev.glomers.bench.nemesis.episode;

import org.jspecify.annotations.NullMarked;
