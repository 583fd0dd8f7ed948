package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The requests that have been found, and how they depend on each other. Each stands after those that it needs. */
final class Draft {
    /** These names mean something else in a workload. */
    private static final List<String> RESERVED = List.of(
            "value",
            "key",
            "unique",
            "client",
            "process",
            "nodes",
            "topology",
            "reply",
            "status",
            "headers",
            "cookies",
            "html",
            "login",
            "setup",
            ExperimentText.PLACEHOLDER);

    /** Leaves room for one more operation among the 500 requests that a workload can have. */
    private static final int MAX_REQUESTS = 400;

    private final Probe probe;
    private final Users users;
    private final Map<String, Request> requests = new LinkedHashMap<>();
    private final Map<String, Set<String>> variablesByName = new LinkedHashMap<>();
    private final Map<String, Capture> captures = new LinkedHashMap<>();
    private final Map<Operation, Response> samples = new LinkedHashMap<>();
    /** The pointers at which two responses of each operation have differed. */
    private final Map<Operation, Set<List<String>>> varying = new LinkedHashMap<>();

    /** The name of the request from which each twin or variant was made. */
    private final Map<String, String> originals = new LinkedHashMap<>();

    private final Map<String, VariantKind> variantKinds = new LinkedHashMap<>();
    private final Map<String, Request> twins = new LinkedHashMap<>();
    /** The writes that are paired, and the reads that are compared. */
    private final Set<String> tested = new LinkedHashSet<>();

    /** The writes whose repetition a rule of the service refuses. */
    private final Set<String> guarded = new LinkedHashSet<>();

    /** Whether the service wants a slash at the end, for the patterns of the paths that it has redirected. */
    private final Map<String, Boolean> endsWithSlash = new TreeMap<>();

    private int rounds;

    private final Map<String, Boolean> freshness = new LinkedHashMap<>();

    private record Capture(String request, String word, Object part) {}

    Draft(Probe probe, Users users) {
        this.probe = probe;
        this.users = users;
    }

    Users users() {
        return users;
    }

    Round newRound() {
        rounds++;
        return new Round(this, probe);
    }

    /** How many rounds have begun. */
    int rounds() {
        return rounds;
    }

    /** Adds a request under the first of these names that is free, or else with a number. */
    Request add(Request request, List<String> names) {
        Request named = request.named(freeName(names));
        requests.put(named.name(), named);
        return named;
    }

    /** Adds a request under a name that follows from its operation, unless an equal one exists. */
    Request add(Request request) {
        return known(request).orElseGet(() -> add(request, RequestNames.of(request)));
    }

    private Optional<Request> known(Request request) {
        return requests.values().stream()
                .filter(each -> each.equals(request.named(each.name())))
                .findFirst();
    }

    /** @param changed still has the name of its original */
    Request addVariant(Request changed, String name) {
        Request variant = add(changed, List.of(name));
        originals.put(variant.name(), originals.getOrDefault(changed.name(), changed.name()));
        if (users.isStep(changed)) {
            users.recordStep(variant, users.userOf(changed, this).orElseThrow());
        }
        return variant;
    }

    /** Adds a variant that the generated workload explains in a comment. */
    Request addVariant(Request changed, String name, VariantKind kind) {
        Request variant = addVariant(changed, name);
        variantKinds.put(variant.name(), kind);
        return variant;
    }

    Optional<VariantKind> variantKindOf(Request request) {
        return Optional.ofNullable(variantKinds.get(request.name()));
    }

    /** Replaces the request that has the same name and the same variables. */
    void replace(Request request) {
        requests.put(request.name(), request);
    }

    /** Another request that is equal to this one, and so creates another resource. Twins count from 1. */
    Request twin(Request request, int number) {
        String name = twinName(request.name(), number);
        Request twin = twins.get(name);
        if (twin == null) {
            twin = users.isStep(request)
                    ? stepOfOtherUser(request, number)
                    : addVariant(besideOriginal(request, number), name);
            twins.put(name, twin);
        }
        return twin;
    }

    /** If a parent has room for only one such item, the twin gets a parent of its own. */
    private Request besideOriginal(Request request, int number) {
        Optional<Request> parent = ownersOf(request.variables()).stream()
                .filter(each -> !each.isRead() && !users.isStep(each))
                .findFirst();
        if (parent.isEmpty() || request.isRead()) {
            return request;
        }
        Round round = newRound();
        if (!round.setUp(request).isOk()) {
            return request;
        }
        boolean collides = !round.send(request).isOk();
        return collides ? redirected(request, Map.of(parent.get().name(), twin(parent.get(), number))) : request;
    }

    private static String twinName(String name, int number) {
        return "other-" + name + (number == 1 ? "" : "-" + number);
    }

    /** Another user shares no form and no registration with the first one. */
    private Request stepOfOtherUser(Request step, int number) {
        Map<String, Request> earlier = new LinkedHashMap<>();
        setUpOf(step).forEach(each -> earlier.put(each.name(), twin(each, number)));
        Request twin = addVariant(redirected(step, earlier), twinName(step.name(), number));
        users.recordStep(twin, twinName(users.userOf(step, this).orElseThrow(), number));
        return twin;
    }

    Optional<Request> originalOf(Request request) {
        return Optional.ofNullable(originals.get(request.name())).map(requests::get);
    }

    /** A request that uses other requests in the place of those with these names. */
    Request redirected(Request request, Map<String, Request> replacements) {
        return request.withVariables(variable -> redirected(variable, replacements));
    }

    String redirected(String variable, Map<String, Request> replacements) {
        Capture capture = captures.get(variable);
        Request other = replacements.get(capture == null ? variable : capture.request);
        if (other == null) {
            return variable;
        }
        return capture == null ? other.name() : captureName(other, capture.word, capture.part);
    }

    /** A template that takes its values from the twins of the requests that it names. */
    Object ofTwin(Object template, int number) {
        Map<String, Request> others = new LinkedHashMap<>();
        sourcesOf(template).forEach(owner -> others.put(owner.name(), number == 0 ? owner : twin(owner, number)));
        return Templates.renamed(template, name -> redirected(name, others));
    }

    /** A request whose set-up has a changed form of one request, and copies of those that need that one. */
    Request withSetUp(Request request, Request changed) {
        Map<String, Request> copies = new LinkedHashMap<>();
        for (Request step : setUpOf(request)) {
            Request copy = step.name().equals(changed.name()) ? changed : redirected(step, copies);
            if (!copy.equals(step)) {
                copies.put(step.name(), known(copy).orElseGet(() -> addVariant(copy, step.name())));
            }
        }
        return redirected(request, copies);
    }

    /** Lets a request capture a part of its response, and returns the template for that value. */
    String capture(Request request, String word, Object part) {
        if (part instanceof String text
                && text.matches("\\$reply[\\w.-]*")
                && !request.handling().containsKey("result")) {
            return Templates.renamed(text, reply -> request.name()).toString();
        }
        return Templates.variable(captureName(request, word, part), List.of());
    }

    private String captureName(Request request, String word, Object part) {
        for (Map.Entry<String, Object> known : capturesOf(request).entrySet()) {
            if (known.getValue().equals(part)) {
                return known.getKey();
            }
        }
        String name = freeName(List.of(request.name() + "-" + Words.of(word).replace(request.name() + "-", "")));
        captures.put(name, new Capture(request.name(), word, part));
        return name;
    }

    Map<String, Object> capturesOf(Request request) {
        Map<String, Object> own = new LinkedHashMap<>();
        captures.forEach((name, capture) -> {
            if (capture.request.equals(request.name())) {
                own.put(name, capture.part);
            }
        });
        return own;
    }

    private String freeName(List<String> wishes) {
        Stream<String> numbered = Stream.iterate(2, number -> number + 1).map(number -> wishes.get(0) + "-" + number);
        return Stream.concat(wishes.stream(), numbered)
                .map(name -> Words.of(name.matches("[a-z].*") ? name : "the-" + name))
                .filter(name -> !RESERVED.contains(name)
                        && ownerOf(name).isEmpty()
                        && !probe.connection().captured().containsKey(name))
                .findFirst()
                .orElseThrow();
    }

    /** The request whose result or capture a variable is. */
    Optional<Request> ownerOf(String variable) {
        Capture capture = captures.get(variable);
        return Optional.ofNullable(requests.get(capture == null ? variable : capture.request));
    }

    List<Request> ownersOf(Collection<String> variables) {
        return variables.stream()
                .flatMap(name -> ownerOf(name).stream())
                .distinct()
                .toList();
    }

    /** The requests from which a template takes values. */
    List<Request> sourcesOf(Object template) {
        return ownersOf(Templates.variables(template));
    }

    /** All that must precede a request, in order. */
    List<Request> setUpOf(Request request) {
        return withNeeds(request.variables());
    }

    private List<Request> withNeeds(Collection<String> variables) {
        Set<String> needed = new LinkedHashSet<>();
        Deque<String> open = new ArrayDeque<>(variables);
        while (!open.isEmpty()) {
            ownerOf(open.remove())
                    .filter(owner -> needed.add(owner.name()))
                    .ifPresent(owner ->
                            open.addAll(variablesByName.computeIfAbsent(owner.name(), name -> owner.variables())));
        }
        return requests.values().stream()
                .filter(each -> needed.contains(each.name()))
                .toList();
    }

    /** Returns whether a response redirects for the first time to the other spelling of a path, with or without a final slash. */
    boolean recordSpelling(Request request, Response response) {
        Optional<String> location = response.header("location");
        if (location.isEmpty() || !List.of(301, 307, 308).contains(response.status())) {
            return false;
        }
        boolean hasSlash = location.get().split("\\?", 2)[0].endsWith("/");
        boolean isOtherSpelling = hasSlash != request.path().endsWith("/");
        return isOtherSpelling && endsWithSlash.putIfAbsent(request.operation().pattern(), hasSlash) == null;
    }

    /** The request as a client sends it. */
    Request asSent(Request request) {
        return users.isolated(spelled(request), this);
    }

    /** The request with its path as the service spells it. */
    private Request spelled(Request request) {
        Boolean hasSlash = endsWithSlash.get(request.operation().pattern());
        return hasSlash == null
                ? request
                : request.withPath(request.path().replaceFirst("(?<=.)/?$", hasSlash ? "/" : ""));
    }

    /** The template, if two rounds give it different values. Once both have given it one, it costs no further rounds. */
    Optional<String> confirmFresh(String template) {
        if (!freshness.containsKey(template)) {
            Optional<Object> first = newRound().valueOf(template);
            Optional<Object> second = newRound().valueOf(template);
            if (first.isPresent() && second.isPresent()) {
                freshness.put(template, !first.equals(second));
            }
        }
        return freshness.getOrDefault(template, false) ? Optional.of(template) : Optional.empty();
    }

    void recordSample(Request request, Response response) {
        Response earlier = samples.put(request.operation(), response);
        if (earlier != null && earlier.unique() != response.unique() && !request.isRead()) {
            varying.computeIfAbsent(
                    request.operation(), first -> probe.differences().between(earlier, response));
        }
    }

    /** The pointers at which a write's response has new values each time, as it has for an id. */
    Set<List<String>> varyingPointers(Request write) {
        if (!varying.containsKey(write.operation())) {
            newRound().setUp(write);
        }
        return varying.getOrDefault(write.operation(), Set.of());
    }

    /** A response to a request of the draft, which shows the fields that it has. */
    Response sample(Request request) {
        Response known = samples.get(request.operation());
        return known == null ? newRound().setUp(request) : known;
    }

    void test(Request request) {
        tested.add(request.name());
    }

    boolean isTested(Request request) {
        return tested.contains(request.name());
    }

    void recordGuarded(Request write) {
        guarded.add(write.name());
    }

    /** Most races get two writes past a check that should stop the second, so a hunt begins with the guarded writes. */
    int weightOf(Request request) {
        if (!isTested(request)) {
            return 0;
        }
        return guarded.contains(request.name()) ? 2 : 1;
    }

    boolean tests(Operation operation) {
        return testOf(operation).isPresent();
    }

    Optional<Request> testOf(Operation operation) {
        return ownersOf(tested).stream()
                .filter(each -> each.operation().equals(operation) && !each.isRead())
                .findFirst();
    }

    boolean usesAsRead(Operation operation) {
        return ownersOf(tested).stream().anyMatch(each -> each.operation().equals(operation) && each.isRead());
    }

    boolean isFull() {
        return workload().size() >= MAX_REQUESTS;
    }

    /** Stops testing the requests that are, or need, a harmful one. */
    void withdraw(Predicate<Request> isHarmful) {
        tested.removeIf(name -> withNeeds(List.of(name)).stream().anyMatch(isHarmful));
    }

    /** The requests that are tested, and those that they need. */
    List<Request> workload() {
        return withNeeds(tested);
    }
}
