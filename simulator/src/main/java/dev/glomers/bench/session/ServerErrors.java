package dev.glomers.bench.session;

import dev.glomers.bench.client.Cause;
import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.process.nodelog.ConstantText;
import dev.glomers.bench.process.nodelog.Panic;
import dev.glomers.bench.process.nodelog.Panics;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.ObservedKinds;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.workload.Tolerance.OnServerError;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Errors;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.OpText;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The responses with a 5xx status that no fault explains: those before the first fault, and those that went on until
 * the end of the {@link Recovery}. Any other may come from a connection that a fault broke long before.
 */
public final class ServerErrors {

    private static final int MAX_CAUSES = 5;
    /** How many responses that look alike are searched for different causes. */
    private static final int MAX_EXAMINED = 100;

    private static final int MAX_LINES = 6;
    private static final int MAX_LINE_LENGTH = 200;
    /** Proxies and servers send these while the application behind them starts. */
    private static final List<Long> UNAVAILABLE = List.of(502L, 503L, 504L);
    /** Ids, times and counts, which differ between responses with the same cause. */
    private static final Pattern VARYING = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\w*|\\w*\\d\\w*");

    private static final Pattern TROUBLE =
            Pattern.compile("(?i)error|exception|fatal|panic|fail|deadlock|\\[E]|\\bERR\\b");

    /** The frames of a stack trace have such words in their names, and would displace the message above them. */
    private static final Pattern FRAME = Pattern.compile("\\s+at \\S");

    private final History history;
    private final RecentLogs logs;
    private final OnServerError meaning;
    private final List<Anomaly> anomalies = new ArrayList<>();
    private final List<Warning> warnings = new ArrayList<>();

    /**
     * A request that still got a server error at the limit of the recovery.
     *
     * @param symptom its last completion with a server error in the history
     * @param invocation the last attempt, which is not part of the history
     * @param count how many attempts got a server error
     * @param quietNanos for how long there had been no fault at the last attempt
     */
    record Lasting(Op symptom, Op invocation, Op completion, int count, long quietNanos) {}

    ServerErrors(History history, List<Lasting> lasting, RecentLogs logs, OnServerError meaning) {
        this.history = history;
        this.logs = logs;
        this.meaning = meaning;
        if (meaning != OnServerError.IGNORE) {
            addFaultFree();
            lasting.forEach(this::add);
        }
    }

    static boolean isIn(Op op) {
        return op.extra().containsKey(Cause.ServerError.STATUS);
    }

    private void addFaultFree() {
        List<Op> beforeFaults = history.ops().stream().takeWhile(Op::isClient).toList();
        int firstSuccess = history.clientOps()
                .filter(op -> op.type() == OpType.OK && !op.isFinal())
                .mapToInt(Op::index)
                .findFirst()
                .orElse(-1);
        List<Op> early = new ArrayList<>();
        Map<String, List<Op>> byCause = new LinkedHashMap<>();
        for (Op op : beforeFaults.stream().filter(ServerErrors::isIn).toList()) {
            if (history.began(op) < firstSuccess && op.index() < firstSuccess && UNAVAILABLE.contains(status(op))) {
                early.add(op);
            } else {
                String cause = key(op) + VARYING.matcher(response(op)).replaceAll("0");
                byCause.computeIfAbsent(cause, first -> new ArrayList<>()).add(op);
            }
        }
        if (!early.isEmpty()) {
            warnings.add(new Warning(
                    Warning.Kind.FAILED_REQUESTS,
                    "",
                    Sentences.withHint(
                            Plural.of(early.size(), "request") + " got the status " + status(early.get(0))
                                    + " before the first one succeeded",
                            "if the system was still starting, say with ready when it can serve requests")));
        }
        String when = history.nemesisOps().isEmpty() ? "without any fault" : "before the first fault";
        List<List<Op>> causes = byCause.values().stream()
                .sorted(Comparator.comparing(ops -> -ops.size()))
                .toList();
        for (int i = 0; i < Math.min(causes.size(), MAX_CAUSES); i++) {
            Op first = causes.get(i).get(0);
            long sent = beforeFaults.stream()
                    .filter(op -> op.isInvocation(first.f()))
                    .count();
            int others = i == MAX_CAUSES - 1 ? causes.size() - MAX_CAUSES : 0;
            String text = "%s of %s got the status %s %s.\nThe first response, at %s: %s"
                            .formatted(
                                    causes.get(i).size(),
                                    Plural.of(sent, first.f() + " request"),
                                    status(first),
                                    when,
                                    OpText.time(first),
                                    response(first))
                    + logged(history.invocation(first).orElse(first), first)
                    + (others == 0 ? "" : "\nThe history has " + Plural.of(others, "more kind") + " of server errors.");
            List<Signature> signatures = causes.subList(i, i + 1 + others).stream()
                    .flatMap(ops -> ops.stream().limit(MAX_EXAMINED))
                    .map(op -> signature(
                            ObservedKinds.SERVER_ERROR, history.invocation(op).orElse(op), op))
                    .distinct()
                    .toList();
            add(ObservedKinds.SERVER_ERROR, text, first, signatures);
        }
    }

    private void add(Lasting errors) {
        Op last = errors.completion;
        String text = ("The system did not recover: %s after the last fault had ended, %s still got the status %s."
                                + " In that time, %s got a server error.\nThe last response, at %s: %s")
                        .formatted(
                                Seconds.shown(errors.quietNanos),
                                last.f(),
                                status(last),
                                Plural.of(errors.count, "further attempt"),
                                OpText.time(last),
                                response(last))
                + logged(errors.invocation, last);
        add(
                ObservedKinds.NO_RECOVERY,
                text,
                errors.symptom,
                List.of(signature(ObservedKinds.NO_RECOVERY, errors.invocation, last)));
    }

    /** The cause is the exception that a node logged, since many servers send the same page for every error. */
    private Signature signature(AnomalyKind kind, Op invocation, Op completion) {
        String cause = Panic.last(logs.during(invocation, completion).stream()
                        .map(RecentLogs.Line::text)
                        .toList())
                .map(Panic::identity)
                .orElseGet(() -> ConstantText.ofError(response(completion)));
        return new Signature(kind.name(), completion.f(), status(completion) + " " + cause);
    }

    private void add(AnomalyKind kind, String text, Op op, List<Signature> signatures) {
        if (meaning == OnServerError.FAIL || kind.equals(ObservedKinds.NO_RECOVERY)) {
            anomalies.add(Anomaly.of(kind, text, List.of(op))
                    .withKey(key(op))
                    .inPart(Checks.SERVER_ERRORS)
                    .withSubject(new FailureKind.Signed(signatures)));
        } else {
            String fix =
                    "\nFix: correct the server. To let this fail the test, write server-errors: fail below workload.";
            warnings.add(new Warning(Warning.Kind.FAILED_REQUESTS, "", text + fix));
        }
    }

    /** Quotes what the nodes logged during a request: the lines that speak of trouble, or else the last ones. */
    private String logged(Op invocation, Op completion) {
        List<RecentLogs.Line> all = logs.during(invocation, completion);
        List<RecentLogs.Line> trouble = all.stream()
                .filter(line -> TROUBLE.matcher(line.text()).find())
                .filter(line -> !FRAME.matcher(line.text()).lookingAt())
                .toList();
        List<String> lines = (trouble.isEmpty() ? all : trouble)
                .stream()
                        .map(line -> "\n  " + line.node() + ": "
                                + QuotedOutput.of(Panics.clean(line.text()).strip(), MAX_LINE_LENGTH))
                        .distinct()
                        .toList();
        return lines.isEmpty()
                ? ""
                : "\nLogged during that request:"
                        + String.join("", lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()));
    }

    /** What a smaller run must keep to show the same error. */
    private static String key(Op op) {
        return op.f() + " " + status(op);
    }

    static long status(Op op) {
        return ((Number) Objects.requireNonNull(op.extra().get(Cause.ServerError.STATUS))).longValue();
    }

    private static String response(Op op) {
        return String.valueOf(Edn.at(op.extra(), "error", 1));
    }

    List<Warning> warnings() {
        return warnings;
    }

    Verdict addTo(Verdict verdict) {
        if (anomalies.isEmpty()) {
            return verdict;
        }
        Map<Keyword, @Nullable Object> part = Edn.map(
                "valid?",
                false,
                Explained.KEY,
                anomalies.stream().map(Anomaly::explanation).collect(Collectors.joining("\n")));
        part.put(
                Errors.KINDS,
                anomalies.stream()
                        .map(anomaly -> Keyword.of(anomaly.kind().name()))
                        .distinct()
                        .toList());
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        results.put(Keyword.of(Checks.SERVER_ERRORS), part);
        List<Anomaly> all = new ArrayList<>(verdict.anomalies());
        // An error explains why a kind of request never succeeded, so it comes before the anomalies of other parts.
        long ofWorkload = all.stream()
                .filter(anomaly -> anomaly.part().equals(Checks.WORKLOAD))
                .count();
        all.addAll(ofWorkload == 0 ? 0 : all.size(), anomalies);
        return verdict.with(Validity.INVALID, results).withAnomalies(all);
    }
}
