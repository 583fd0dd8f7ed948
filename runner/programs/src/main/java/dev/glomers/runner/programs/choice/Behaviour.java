package dev.glomers.runner.programs.choice;

import dev.glomers.bench.process.os.DryRun;
import dev.glomers.bench.session.NodeProbe;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.wire.Json;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** What probes have shown about one candidate. It knows nothing about names. Only one thread may ask it at a time. */
final class Behaviour {
    private static final String REGISTERS = "txn-rw-register";
    private static final String LISTS = "txn-list-append";
    private static final String SET = "g-set";

    /** A request that only this workload sends. No challenge uses lin-kv, but Raft elects no leader within a probe. */
    private static final Map<String, String> OWN_REQUESTS = Map.of(
            "echo",
            "{\"type\": \"echo\", \"echo\": \"Please echo 1\"}",
            "unique-ids",
            "{\"type\": \"generate\"}",
            "broadcast",
            "{\"type\": \"broadcast\", \"message\": 1}",
            "g-counter",
            "{\"type\": \"add\", \"delta\": 1}",
            "kafka",
            "{\"type\": \"send\", \"key\": \"1\", \"msg\": 1}",
            "lin-kv",
            "{\"type\": \"cas\", \"key\": 1, \"from\": 1, \"to\": 2}",
            REGISTERS,
            "{\"type\": \"txn\", \"txn\": [[\"w\", 1, 1]]}");

    /** The workloads of Maelstrom's tutorial whose requests have the same types as those of a challenge. */
    private static final Map<String, String> LOOKALIKES = Map.of("g-counter", SET, REGISTERS, LISTS);

    private static final String UNKNOWN_REQUEST = "{\"type\": \"glomers_probe\"}";
    private static final int NOT_SUPPORTED = 10;

    private enum Way {
        ACKNOWLEDGES,
        REFUSES,
        EXITS,
        IGNORES,
        COMPUTES
    }

    /**
     * @param code the code of the error, or the exit status
     * @param error what the node said about it; may be empty
     */
    private record Reaction(Way way, int code, String error) {
        boolean is(Way otherWay, int otherCode) {
            return way == otherWay && code == otherCode;
        }
    }

    private final Candidate candidate;
    private final Probes probes;
    /** A program can change any of the user's files, so a dry run starts none, and assumes the best of each. */
    private final boolean isDryRun = DryRun.isActive();

    private final Set<String> asked = new TreeSet<>();
    private final Set<String> attempted = new TreeSet<>();
    private final Map<String, Reaction> reactions = new TreeMap<>();
    private boolean hasAnsweredInit;
    /** Present once it has left init unanswered, after which it is not started again. */
    private Optional<String> silence = Optional.empty();

    private boolean hasEndedWell;

    Behaviour(Candidate candidate, Probes probes) {
        this.candidate = candidate;
        this.probes = probes;
    }

    Candidate candidate() {
        return candidate;
    }

    boolean isNode() {
        return hasAnsweredInit || !answered().isEmpty();
    }

    /** The workloads of which each kind of request has succeeded. */
    Set<String> answered() {
        return probes.answeredBy(candidate);
    }

    /** The workloads that it has not answered, although it knows their requests. */
    Set<String> attempted() {
        return attempted;
    }

    /** The workloads that it has answered or attempted. */
    List<String> workloads() {
        return Stream.concat(answered().stream(), attempted.stream()).toList();
    }

    /** What happened in place of a response to init. */
    Optional<String> silence() {
        return silence;
    }

    /** Whether it crashed or hung in place of answering init. A library or a tool just ends. */
    boolean hasFailedToStart() {
        return silence.isPresent() && !hasEndedWell;
    }

    void ask(Collection<String> workloads) throws InterruptedException {
        for (String workload : workloads) {
            if (candidate.canStart()
                    && silence.isEmpty()
                    && asked.add(workload)
                    && !answered().contains(workload)) {
                probe(workload);
            }
        }
    }

    /** Tries all of Maelstrom's workloads, until it knows one. */
    void askUntilKnown() throws InterruptedException {
        for (String workload : Workloads.names()) {
            if (workloads().isEmpty()) {
                ask(List.of(workload));
            }
        }
    }

    private void probe(String workload) throws InterruptedException {
        if (isDryRun) {
            if (candidate.kind() != Candidate.Kind.AUXILIARY) {
                answered().add(workload);
            }
            return;
        }
        Optional<Probe> probe = probes.withWorkload(candidate, workload);
        if (!isNode()) {
            noteStart(probe.isPresent() ? probe : probes.withRequest(candidate, workload, UNKNOWN_REQUEST));
        }
        if (silence.isPresent()) {
            return;
        }
        if (probe.isPresent() && isAnswered(workload, probe.get())) {
            answered().add(workload);
        } else if (probe.isEmpty() || isAttempted(workload, probe.get())) {
            // A probe that had to be stopped might have succeeded on a faster machine, so the test decides.
            attempted.add(workload);
        }
    }

    private void noteStart(Optional<Probe> probe) {
        hasAnsweredInit = probe.filter(Probe::hasAnsweredInit).isPresent();
        if (!hasAnsweredInit) {
            hasEndedWell = probe.map(Probe::exitStatus).equals(Optional.of(0));
            silence = probe.map(Probe::earlyEnd)
                    .filter(why -> !why.isEmpty())
                    .or(() -> Optional.of("It was stopped before it had answered init."));
        }
    }

    private static boolean isAnswered(String workload, Probe probe) {
        if (probe.succeeded().isEmpty() || !probe.succeeded().containsAll(probe.sent())) {
            return false;
        }
        return switch (workload) {
            case REGISTERS -> probe.content().contains(Probe.Content.READ_OF_REGISTER);
            case LISTS -> probe.content().contains(Probe.Content.READ_OF_LIST);
            case SET -> !probe.content().isEmpty();
            default -> true;
        };
    }

    /** A node knows a workload if a read has the right form, or if it treats a request unlike one that nobody knows. */
    private boolean isAttempted(String workload, Probe probe) throws InterruptedException {
        String request = OWN_REQUESTS.get(workload);
        if (request == null) {
            return false;
        }
        // The reads of lin-kv accept any value, so they show nothing.
        boolean hasRead =
                !workload.equals("lin-kv") && !Collections.disjoint(probe.succeeded(), List.of("read", "poll"));
        if (!hasRead && !standsOut(workload, request)) {
            return false;
        }
        List<String> lookalikes = Stream.ofNullable(LOOKALIKES.get(workload)).toList();
        ask(lookalikes);
        return Collections.disjoint(answered(), lookalikes);
    }

    private boolean standsOut(String workload, String request) throws InterruptedException {
        Reaction reaction = reactionTo(workload, request);
        if (reaction.is(Way.REFUSES, NOT_SUPPORTED)) {
            return false;
        }
        Reaction usual = reactionTo(workload, UNKNOWN_REQUEST);
        if (reaction.is(usual.way(), usual.code())) {
            return !reaction.error().equals(usual.error()) && hasOwnError(workload, request);
        }
        // Programs that share one type for all messages ignore those of the others, and fail to parse any further one.
        return usual.way() != Way.EXITS || reaction.way() != Way.IGNORES;
    }

    /**
     * Whether the request causes another error than it does with an unknown type, as it does if its handler crashes. An
     * error may quote the request, or its beginning, so both have the same fields and the same length.
     */
    private boolean hasOwnError(String workload, String request) throws InterruptedException {
        ObjectNode body = (ObjectNode) Json.parse(request);
        String type = body.path("type").asString();
        String unknownType = "z".repeat(type.length());
        String own = reactionTo(workload, request).error();
        String usual =
                reactionTo(workload, Json.text(body.put("type", unknownType))).error();
        Pattern eitherType = Pattern.compile(type + "|" + unknownType, Pattern.CASE_INSENSITIVE);
        return !NodeProbe.areSameError(
                eitherType.matcher(own).replaceAll("type"),
                eitherType.matcher(usual).replaceAll("type"));
    }

    private Reaction reactionTo(String workload, String request) throws InterruptedException {
        Reaction reaction = reactions.get(request);
        if (reaction == null) {
            reaction = probes.withRequest(candidate, workload, request)
                    .map(Behaviour::reactionIn)
                    .orElse(new Reaction(Way.COMPUTES, 0, ""));
            reactions.put(request, reaction);
        }
        return reaction;
    }

    private static Reaction reactionIn(Probe probe) {
        Probe.Response response = probe.response();
        if (response != null) {
            return new Reaction(response.isError() ? Way.REFUSES : Way.ACKNOWLEDGES, response.code(), probe.error());
        }
        Integer status = probe.exitStatus();
        return status == null
                ? new Reaction(Way.IGNORES, 0, probe.error())
                : new Reaction(Way.EXITS, status, probe.error());
    }
}
