package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Source;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The recorded calls so far, and which of them need the responses and the items of which others. It never has a cycle. */
final class CallGraph {
    private final Account account;
    private final List<Call> calls = new ArrayList<>();

    /** The operations whose responses each operation needs. */
    private final Map<String, Set<String>> needs = new LinkedHashMap<>();

    /** The writes whose items each request is about, by the index of that request. */
    private final Map<Integer, List<Call>> creations = new TreeMap<>();

    /** The operations that have used the item of each write, by the index of that write. */
    private final Map<Integer, Set<String>> users = new TreeMap<>();

    CallGraph(Account account) {
        this.account = account;
    }

    void add(Call call) {
        calls.add(call);
    }

    Stream<Call> calls() {
        return calls.stream();
    }

    /** The last write before a list, if the list has changed since then, or shows what the write has sent. */
    Optional<Call> creation(Call list, Call user) {
        List<Call> earlier = calls.stream()
                .filter(each -> each.exchange().index() < list.exchange().index())
                .toList();
        String operation = list.operation();
        boolean wasRead = earlier.stream().anyMatch(each -> each.operation().equals(operation));
        return earlier.stream()
                .filter(each -> !each.exchange().isRead())
                .reduce((first, last) -> last)
                .filter(write ->
                        list.exchange().isRead() && !account.manages(write.exchange()) && canPrecede(write, user))
                .filter(write -> wasRead
                        || write.noun().equals(list.noun())
                        || write.exchange().status() >= 300);
    }

    /** Notes that a request takes a value from a response, and returns that source. */
    Source response(Call user, Call provider, Object capture, Optional<Call> after) {
        Set<String> needed = needs.computeIfAbsent(user.operation(), name -> new LinkedHashSet<>());
        needed.add(provider.operation());
        after.map(Call::operation).ifPresent(needed::add);
        return new Source.Response(
                provider.operation(), capture, after.map(Call::operation), twin(user, after.orElse(provider)));
    }

    /** Notes that a request is about the item of a creation, and returns {@link Source.Response#twin}. */
    private int twin(Call user, Call creation) {
        if (creation.exchange().isRead()) {
            return 0;
        }
        List<Call> known = creations.computeIfAbsent(user.exchange().index(), index -> new ArrayList<>());
        if (!known.contains(creation)) {
            known.add(creation);
            users.computeIfAbsent(creation.exchange().index(), index -> new TreeSet<>())
                    .add(user.operation());
        }
        if (account.manages(creation.exchange()) || account.sessions().isAnonymousEntry(creation.exchange())) {
            return account.isOfSender(creation.exchange(), user.exchange()) ? 0 : 1;
        }
        return known.stream()
                .filter(each -> each.operation().equals(creation.operation()))
                .toList()
                .indexOf(creation);
    }

    private List<Call> creationsOf(Call call) {
        return creations.getOrDefault(call.exchange().index(), List.of());
    }

    /** How many operations have gone on to use the item that a call has created. */
    int uses(Call creation) {
        return users.getOrDefault(creation.exchange().index(), Set.of()).size();
    }

    /** The earlier writes on the items of a call. Without any, it is the write before it, which may have filled a cart. */
    List<String> predecessors(Call call) {
        List<Call> items = creationsOf(call);
        List<Call> writes = calls.stream()
                .filter(each -> each.exchange().index() < call.exchange().index()
                        && !each.exchange().isRead())
                .toList();
        List<Call> related = writes.stream()
                .filter(each -> !items.contains(each) && !Collections.disjoint(creationsOf(each), items))
                .toList();
        return (related.isEmpty() ? writes.stream().skip(Math.max(0, writes.size() - 1)) : related.stream())
                .filter(each -> !items.contains(each) && !account.manages(each.exchange()) && canPrecede(each, call))
                .map(Call::operation)
                .distinct()
                .toList();
    }

    /** False if the provider itself needs the user's operation, directly or not. */
    boolean canPrecede(Call provider, Call user) {
        Set<String> reached = new LinkedHashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(provider.operation()));
        while (!open.isEmpty()) {
            String next = open.remove();
            if (reached.add(next)) {
                open.addAll(needs.getOrDefault(next, Set.of()));
            }
        }
        return !reached.contains(user.operation());
    }
}
