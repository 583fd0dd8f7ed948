package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Procedure;
import dev.glomers.runner.init.api.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the reads that show a write, by sending them before and after it. Only those enter the workload. */
final class Reads {
    private static final int MAX_READS_OF_WRITE = 10;
    /** In a larger API, the lists that any write changes are mostly logs and statistics. */
    private static final int MAX_UNRELATED_LISTS = 15;

    /** For background jobs. Virtual time is not free, since the timers of an idle service cost CPU time. */
    private static final List<Duration> WAITS = List.of(Duration.ofMillis(100), Duration.ofSeconds(1));

    /** The reads before a write may have filled a cache. The check serial waits as long for one to expire. */
    private static final Duration CACHE_TIME = Duration.ofSeconds(70);

    private final Target target;
    private final Draft draft;
    private final List<Request> all = new ArrayList<>();
    /** The reads that fail, return no data, or change by themselves. */
    private final Set<Operation> useless = new LinkedHashSet<>();

    private final Set<Operation> observed = new LinkedHashSet<>();

    /** The pointers at which each read has changed within a second without a write. The lines of a page have no fixed positions. */
    private final Map<Operation, Set<List<String>>> drifting = new LinkedHashMap<>();

    private final boolean isSmall;

    /**
     * What a write has done in a round of its own.
     *
     * @param readings those of the reads that show it, and that could be sent before it
     */
    record Effect(Response response, boolean isSeen, List<Reading> readings) {}

    /** The responses to one read around a write. */
    record Reading(Response before, Response after) {}

    Reads(Target target, Writes writes, LockOuts lockOuts) {
        this.target = target;
        this.draft = target.draft();
        for (Operation operation : target.catalog().reads()) {
            writes.read(operation).ifPresent(read -> {
                if (!target.isConsumer(read)) {
                    all.addAll(filtered(read, writes.inputsOf(read)));
                }
                all.add(read);
            });
        }
        List<Request> shared =
                all.stream().filter(read -> !target.isConsumer(read)).toList();
        isSmall = shared.size() <= MAX_UNRELATED_LISTS;
        if (isSmall) {
            for (Request read : shared) {
                Response response = lockOuts.tryRead(read);
                if (response.status() == Response.NONE || lockOuts.excludes(read.operation())) {
                    all.remove(read);
                }
            }
        }
    }

    /** Adds a request that has turned out to be a read. */
    void add(Request query) {
        all.add(draft.add(query.asRead()));
    }

    /** A list of only the items that belong to a fresh resource, for each parameter that can name one. */
    private List<Request> filtered(Request list, Inputs inputs) {
        List<Field> unused = Field.of(list.operation()).stream()
                .filter(field -> field.isIn(Request.QUERY) && !field.isSentIn(list))
                .toList();
        return inputs.findReferring(unused).stream()
                .filter(field -> !Ids.stem(field.name()).equals(list.operation().noun()))
                .map(field -> inputs.withGuess(list, field))
                .filter(target::isConsumer)
                .map(draft::add)
                .toList();
    }

    /** Sends a write of the draft in this round. If any read shows it, the draft tests both. */
    Effect observe(Request write, Round round) {
        List<Request> reads = candidates(write);
        draft.setUpOf(write).forEach(round::setUp);
        Map<Request, Response> before = new LinkedHashMap<>();
        reads.stream()
                .filter(read -> !draft.setUpOf(read).contains(write))
                .forEach(read -> before.put(read, round.read(read)));
        Response response = round.send(write);
        List<Request> showing = List.of();
        List<Reading> readings = new ArrayList<>();
        for (Iterator<Duration> waits = WAITS.iterator(); response.isOk() && showing.isEmpty() && waits.hasNext(); ) {
            target.connection().sleep(waits.next());
            showing = showing(write, reads, before, round, readings);
        }
        // Such a wait costs CPU time, so an operation gets only one.
        if (response.isOk() && observed.add(write.operation()) && showing.isEmpty()) {
            // In that time, the data of other resources may change by itself.
            before.keySet().removeIf(read -> !isRelated(read, write) && !target.isConsumer(read));
            if (!before.isEmpty()) {
                target.connection().sleep(CACHE_TIME);
                showing = showing(write, List.copyOf(before.keySet()), before, round, readings);
            }
        }
        if (!showing.isEmpty()) {
            draft.test(write);
            showing.forEach(draft::test);
        }
        return new Effect(response, !showing.isEmpty(), readings);
    }

    /** @param readings gets the responses that differ */
    private List<Request> showing(
            Request write, List<Request> reads, Map<Request, Response> before, Round round, List<Reading> readings) {

        List<Request> showing = new ArrayList<>();
        Set<List<Object>> answers = new LinkedHashSet<>();
        before.forEach((read, old) -> {
            if (!isRedundant(read, write, showing)) {
                Response now = round.read(read);
                // Two users may see the same.
                if (answers.add(List.of(read.target(), now.text()))) {
                    confirmChange(read, old, now, write, round).ifPresent(reading -> {
                        showing.add(read);
                        readings.add(reading);
                    });
                }
            }
        });
        // The remaining reads are about the item that the write has created. For a variant, a list is enough.
        if (draft.originalOf(write).isEmpty() || showing.stream().noneMatch(read -> isRelated(read, write))) {
            List<Request> remaining =
                    reads.stream().filter(read -> !before.containsKey(read)).toList();
            round.firstAccepted(remaining).ifPresent(showing::add);
        }
        return showing;
    }

    /** A list that all rounds share grows, and so makes each round slower. */
    private boolean isRedundant(Request read, Request write, List<Request> showing) {
        if (target.isConsumer(read)) {
            return false;
        }
        if (isSmall) {
            return showing.stream()
                    .anyMatch(other -> other.operation().equals(read.operation()) && target.isConsumer(other));
        }
        // A creation that a kill cuts off has no id, and so needs a list of its kind.
        return showing.stream().anyMatch(other -> !target.isCreation(write) || isRelated(other, write));
    }

    /** A large API has too many reads to send them all, and its logs record the order of any two writes. */
    private boolean isWorthSending(Request read, Request write) {
        if (isRelated(read, write)) {
            return true;
        }
        if (isSmall) {
            // The list of another resource rarely shows an edit, or the creation of an independent item.
            boolean isOtherList = read.is("GET")
                    && !target.isConsumer(read)
                    && target.catalog().find("POST", read.operation().pattern()).isPresent()
                    && !isOfResource(read, write);
            boolean createsIndependentItem =
                    !target.isConsumer(write) && target.isCreation(write) && Templates.isUnique(write.input());
            return !isOtherList || write.is("POST") && !createsIndependentItem;
        }
        boolean isOfParent = isItem(read) && isOfResource(read, read);
        return target.isConsumer(read) && (isOfParent || draft.isTested(read) || isBesideAction(read, write));
    }

    /** Paying an order may show only in that order's invoice. */
    private boolean isBesideAction(Request read, Request write) {
        return write.is("POST")
                && !target.isCreation(write)
                && target.resourcesOf(read).equals(target.resourcesOf(write));
    }

    private boolean isOfResource(Request read, Request consumer) {
        return target.resourcesOf(consumer).stream().anyMatch(resource -> isRelated(read, resource));
    }

    /** Returns the two responses if the write has made them differ. */
    private Optional<Reading> confirmChange(Request read, Response before, Response after, Request write, Round round) {
        Optional<Reading> reading = Optional.of(new Reading(before, after));
        boolean isBinary = before.text().contains("\0");
        if (before.hasFailed() || isBinary) {
            useless.add(read.operation());
            return Optional.empty();
        }
        if (!before.isOk() || !after.isOk()) {
            boolean hasAppeared = before.isAbsent() && after.isOk();
            boolean hasGone = before.isOk() && after.isAbsent();
            // That an item is gone needs no proof by each of its parts.
            boolean isPartOfDeleted = write.is("DELETE") && !isRelated(read, write);
            return hasAppeared || hasGone && !isPartOfDeleted ? reading : Optional.empty();
        }
        Set<List<String>> changes = target.probe().differences().between(before, after);
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        Set<List<String>> noise = findNoise(read, after, round);
        boolean isUnrelated = draft.setUpOf(read).isEmpty() && !isRelated(read, write) && !after.isPage();
        if (!isUnrelated) {
            return noise.containsAll(changes) ? Optional.empty() : reading;
        }
        if (!noise.isEmpty()) {
            useless.add(read.operation());
            return Optional.empty();
        }
        // A ledger gets an entry or a setting gets its value, whereas statistics only count.
        Map<List<String>, Object> now = after.content();
        boolean hasOtherEntries = now.size() != before.content().size();
        boolean hasSentValue =
                changes.stream().anyMatch(pointer -> target.probe().hasMadeUp(now.getOrDefault(pointer, "")));
        return hasOtherEntries || hasSentValue ? reading : Optional.empty();
    }

    /** Where a read changes without a write. */
    private Set<List<String>> findNoise(Request read, Response latest, Round round) {
        if (!drifting.containsKey(read.operation())) {
            // An uptime and the date of a fresh token have whole seconds.
            target.connection().sleep(Duration.ofSeconds(1));
        }
        Set<List<String>> noise = target.probe().differences().between(latest, round.send(read));
        noise.addAll(drifting.computeIfAbsent(
                read.operation(), first -> latest.isPage() ? Set.of() : new LinkedHashSet<>(noise)));
        return noise;
    }

    /** The reads as their usual users send them, and then as the writer does, who may see more, or be the round's only user. */
    private List<Request> candidates(Request write) {
        List<Request> ofWriter = target
                .senderOf(write)
                .filter(any -> target.senders().size() > 1)
                .stream()
                .flatMap(writer -> all.stream()
                        .filter(read -> !target.senderOf(read).equals(Optional.of(writer)))
                        .filter(read -> target.hasFreshUser(read) || isRelated(read, write))
                        .map(read -> target.sentBy(writer, read)))
                .toList();
        return Stream.concat(candidates(write, all).stream(), candidates(write, ofWriter).stream())
                .distinct()
                .toList();
    }

    /** Those of the reads that need no more than the write's round has, the likeliest first. */
    private List<Request> candidates(Request write, List<Request> reads) {
        List<Request> sent = new ArrayList<>(draft.setUpOf(write));
        sent.add(write);
        Map<String, Request> copies = new LinkedHashMap<>();
        sent.forEach(each -> draft.originalOf(each).ifPresent(original -> copies.put(original.name(), each)));
        // A read may be about another user, and the write about the round's own.
        Map<String, Request> originals = new LinkedHashMap<>();
        target.account().requests().stream()
                .limit(1)
                .forEach(user -> originals.put(draft.twin(user, 1).name(), user));
        return reads.stream()
                .filter(read -> !useless.contains(read.operation()))
                .flatMap(read -> Stream.of(read, draft.redirected(read, copies), draft.redirected(read, originals))
                        .distinct())
                .filter(read -> draft.setUpOf(read).stream().allMatch(each -> each.isRead() || sent.contains(each)))
                .filter(read -> isWorthSending(read, write))
                .filter(read -> isItem(read) || !draft.setUpOf(read).contains(write))
                .sorted(Comparator.comparing((Request read) -> !isItem(read) && !isRelated(read, write))
                        .thenComparing(read -> !target.isConsumer(read))
                        .thenComparing(Request::operation, Words.nearestTo(write.operation())))
                .limit(MAX_READS_OF_WRITE)
                .map(draft::add)
                .toList();
    }

    private static boolean isItem(Request read) {
        boolean isCallWithId =
                read.operation().procedure().filter(Procedure::addressesItem).isPresent()
                        && !Templates.variables(read.target()).isEmpty();
        return isCallWithId || Templates.refers(read.fields()) || read.path().matches(".*}(/|\\.json)?");
    }

    private static boolean isRelated(Request read, Request write) {
        return read.operation().noun().equals(write.operation().noun())
                || write.operation().pattern().startsWith(read.operation().pattern() + "/");
    }

    /** Lets the lists that all rounds share return all their items. */
    void completeLists() {
        List<Request> workload = draft.workload();
        for (Request read : workload) {
            boolean isNeeded =
                    workload.stream().anyMatch(other -> draft.setUpOf(other).contains(read));
            if (read.is("GET") && read.isRead() && !target.isConsumer(read) && !isNeeded) {
                draft.replace(Paging.whole(read, draft.newRound()));
            }
        }
    }
}
