/**
 * Writes the workload of {@code glomers init}. It has a disposable copy of the system, so it tries things and looks. As in
 * RESTler and Schemathesis, names and error messages suggest what to try first. Only the responses decide what is kept.
 *
 * <p>{@code WorkloadGeneration} starts the system, and an {@code Exploration} fills a {@code Draft} with requests. A {@code
 * Round} sends a request after all that it needs, on fresh resources, through the client of a hunt ({@code Probe}).
 *
 * <ol>
 *   <li><b>A user.</b> {@code SignUp} and {@code SessionSearch} look for a registration, a login and a header with which a
 *       denied request works. {@code Users} keeps several users apart, also from that of the workload's own login.
 *   <li><b>One working request for each write</b> ({@code Writes}). {@code Paths} and {@code References} take ids from the
 *       writes that the names suggest, and get those to work first. {@code Inputs} and {@code FirstGuesses} guess the rest,
 *       and {@code InputSearch} changes what a {@code Refusal} mentions. {@code IdProducers} finds the ids that no name
 *       gives away, and {@code Prerequisites} the state that a write needs. A {@code Trial} judges each guess.
 *   <li><b>The reads.</b> {@code Queries} finds the POSTs that change nothing. {@code Reads} keeps the reads that differ after
 *       a write, apart from values that follow the clock ({@code Differences}).
 *   <li><b>The forms that can race</b> ({@code Variants}). {@code Limits} and {@code Quantities} find those of which one
 *       fits and two do not.
 * </ol>
 *
 * <p>The candidates for an id are each new value in the response or the {@code Location} of a creation, the name that it sent,
 * and then an existing item of a list. Those for a header are {@code If-Match} with the item's {@code ETag}, and a new
 * idempotency key. Those for a state are other writes, and then resources with larger numbers or other flags. A response
 * without an effect counts as a refusal, whatever its status. Of several media types, JSON comes first, and then forms. A
 * write that the service refuses to repeat gets {@code weight: 2}, so that a hunt begins with it.
 *
 * <p>Recorded calls are matched with described operations by their paths, and get the prefix, such as {@code /api}, at which
 * the service answers. A recorded id becomes a variable from the body, header or link that explains the most calls, and the id of
 * a fixture becomes that of an item that a request creates or lists. A link about an item that redirects or answers with JSON
 * is a write if it has an effect.
 *
 * <p>All along, {@code LockOuts} removes the requests after which the session or the system stops working. At the end, {@code
 * WorkloadText} writes the draft, and {@code Coverage} lists each write of the API, with its {@code Omission} if it has one.
 *
 * <p>No predicate sends a request. A new rule needs a row in one of the tables named {@code *RulesTest}.
 */
@NullMarked
package dev.glomers.runner.init;

import org.jspecify.annotations.NullMarked;
