package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The service that is being explored, with all that is known about it.
 *
 * @param base the path that precedes those of the operations
 * @param otherRoles the users who may send what the account must not
 */
record Target(
        Selection selection,
        Catalog catalog,
        String base,
        Account account,
        Probe probe,
        Draft draft,
        List<Account> otherRoles) {
    Target(Selection selection, Catalog catalog, String base, Account account, Probe probe, Draft draft) {
        this(selection, catalog, base, account, probe, draft, account.otherRoles(draft));
    }

    /** Whether the workload's own login, mostly an administrator's, can send what the users of a round must not. */
    boolean hasSharedUser() {
        return account.exists() && draft.users().hasGivenLogin();
    }

    Connection connection() {
        return probe.connection();
    }

    /** All who can send a request. The user of the workload's login comes last, since all rounds share that user's data. */
    List<Account> senders() {
        List<Account> senders = new ArrayList<>(List.of(account));
        senders.addAll(otherRoles);
        if (hasSharedUser()) {
            senders.add(Account.NONE);
        }
        return senders;
    }

    /** The user who has created the items that a request names. A write prefers a fresh user to the shared one. */
    Account ownerOf(Request request) {
        List<Request> setUp = draft.setUpOf(request);
        return senders().stream()
                .filter(user -> user.exists() && setUp.contains(user.session()))
                .findFirst()
                .orElse(hasSharedUser() && request.isRead() && isConsumer(request) ? Account.NONE : account);
    }

    /** The user whose session a request has. Empty for the twin of a user. */
    Optional<Account> senderOf(Request request) {
        if (!hasFreshUser(request)) {
            return Optional.of(Account.NONE);
        }
        return senders().stream()
                .filter(user -> user.exists() && user.signed(request).equals(request))
                .findFirst();
    }

    boolean hasFreshUser(Request request) {
        return draft.users().userOf(request, draft).isPresent();
    }

    /** The request as this user sends it, with the tokens of that user's own forms. */
    Request sentBy(Account user, Request request) {
        Map<String, Request> forms = new LinkedHashMap<>();
        formsOf(request).stream()
                .filter(form -> !draft.users().isStep(form) && !senderOf(form).equals(Optional.of(user)))
                .forEach(form -> forms.put(form.name(), draft.add(sentBy(user, form))));
        Account sender = senderOf(request).orElse(Account.NONE);
        return draft.redirected(sender.equals(user) ? request : user.signed(sender.unsigned(request)), forms);
    }

    /** The request as a twin of its sender sends it. Twins count from 1. */
    Request sentByTwin(Request request, int number) {
        Map<String, Request> twins = new LinkedHashMap<>();
        senderOf(request)
                .orElse(account)
                .steps(draft)
                .forEach(step -> twins.put(step.name(), draft.twin(step, number)));
        for (Request form : formsOf(request)) {
            if (!twins.containsKey(form.name())) {
                twins.put(form.name(), draft.add(draft.redirected(form, twins)));
            }
        }
        // A request that names no item, such as a checkout, works on what its own sender has prepared.
        if (draft.sourcesOf(request.keys()).stream().noneMatch(resourcesOf(request)::contains)) {
            resourcesOf(request).stream()
                    .filter(step -> request.after().contains(step.name())
                            && senderOf(step).equals(senderOf(request)))
                    .forEach(step -> twins.put(step.name(), draft.add(sentByTwin(step, number))));
        }
        return draft.redirected(request, twins);
    }

    /** The writes that set up fresh resources for a request, apart from the users. */
    List<Request> resourcesOf(Request request) {
        return draft.setUpOf(request).stream()
                .filter(each -> !each.isRead() && !account.requests().contains(each))
                .filter(each ->
                        otherRoles.stream().noneMatch(role -> role.requests().contains(each)))
                .toList();
    }

    /** The pages from which the input of a request takes values, such as a CSRF token. */
    List<Request> formsOf(Request request) {
        List<Request> forms = new ArrayList<>();
        for (Request owner : draft.sourcesOf(request.input())) {
            if (!owner.isRead()) {
                continue;
            }
            if (draft.sample(owner).isPage()) {
                forms.add(owner);
            }
        }
        return forms;
    }

    /** Whether a request is about a resource that its round has created. */
    boolean isConsumer(Request request) {
        return !resourcesOf(request).isEmpty();
    }

    boolean isCreation(Request request) {
        return catalog.isCreation(request.operation());
    }

    Stream<Field> freeFields(Request request) {
        return Field.in(request).stream().filter(field -> !selection.isGiven(request.operation(), field));
    }

    /** The request for an operation that needs no input. */
    Request bare(Operation operation) {
        return account.signed(new Request(operation, base + Templates.literal(operation.path()), Map.of()));
    }
}
