package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultDefinition.NoEffect;
import dev.glomers.bench.nemesis.Faults.Nemesis;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import dev.glomers.wire.RpcError;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Removes nodes from the cluster, and adds them again, with the requests of Maelstrom's pull request 101:
 * {@code remove_member {node_id}} and {@code add_member {node_id}}. Any member can get such a request, and must pass it
 * on if necessary.
 *
 * <p>The value of a completed {@code :leave} is {@code {node result}}, and that of {@code :join}
 * {@code [:members [node]]}. The last member always stays.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/pull/101">pull request 101 of Maelstrom</a>
 */
public final class Membership implements FaultDefinition {
    private static final List<Keyword> KINDS = List.of(Keyword.of("one"), Keyword.of("minority"));

    /** The value of the last {@code :join}, which tries for longer. */
    private static final Keyword ALL = Keyword.of("all");

    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int ATTEMPTS = 3;
    private static final int LAST_ATTEMPTS = 20;

    /** In a smaller cluster, all nodes are members from the beginning. */
    private static final int MIN_WITH_A_NEW_NODE = 4;

    /** The members at the beginning of a test with this fault. The last node joins later, unless there are too few. */
    public static List<String> initialMembers(List<String> nodes) {
        return nodes.size() < MIN_WITH_A_NEW_NODE ? nodes : nodes.subList(0, nodes.size() - 1);
    }

    @Override
    public List<String> forms() {
        return KINDS.stream().map(Edn::write).toList();
    }

    @Override
    public Optional<String> problem(Fault fault, @Nullable Object value, boolean hasTarget) {
        return hasTarget ? Optional.empty() : FaultDefinition.super.problem(fault, value, false);
    }

    @Override
    public Faults create(Fault fault, FaultContext test, Seed seed) {
        Changes changes = new Changes(test.cluster(), test.victims().all(), seed);
        Faults faults = Faults.alternating(fault, test.intervalSeconds(), seed, draw -> draw.oneOf(KINDS), changes);
        return new Faults(faults.generator(), Generators.once(Plan.nemesis(fault.ends(), ALL)), faults.nemeses());
    }

    @Override
    public AimedOp aim(Fault fault, Aim aim) {
        // Only the nemesis knows which nodes are members.
        return AimedOp.withoutTarget(fault, Targets.ONE);
    }

    @Override
    public Optional<NoEffect> explainNoEffect(List<Op> completions) {
        Sentences reason = new Sentences(
                "no node answered remove_member with remove_member_ok",
                "answer add_member and remove_member, or leave out this fault",
                "A node that supports neither is not wrong.");
        // A node may have refused only for the moment.
        boolean mayLeave = completions.stream()
                .flatMap(op -> NodeResults.of(op).stream())
                .anyMatch(result -> !NodeResults.NOT_SUPPORTED.equals(result));
        return Optional.of(new NoEffect(reason, mayLeave));
    }

    /** The members of one test, and the requests that change them. */
    private static final class Changes implements Nemesis {
        private final NodeControl control;
        private final List<String> nodes;
        private final RandomGenerator targets;
        private final RandomGenerator asked;
        /** The nodes that are not members, or perhaps not. */
        private final Set<String> outside;
        /** Whether a node has ever answered such a request, except that it does not support it. */
        private boolean isSupported;

        Changes(NodeControl control, List<String> nodes, Seed seed) {
            this.control = control;
            this.nodes = nodes;
            this.targets = seed.fork("targets").stream();
            this.asked = seed.fork("asked").stream();
            this.outside = new TreeSet<>(nodes);
            control.initialMembers().orElse(nodes).forEach(outside::remove);
        }

        private List<String> members() {
            return nodes.stream().filter(node -> !outside.contains(node)).toList();
        }

        @Override
        public void invoke(Op op, Consumer<Object> done) {
            Map<String, Keyword> results = new LinkedHashMap<>();
            if (op.f().equals(Fault.MEMBERSHIP.begins())) {
                List<String> leaving = new Targets(members(), targets).of(op.value());
                remove(leaving.iterator(), results, () -> done.accept(results));
            } else {
                List<?> joining = op.value() instanceof List<?> given ? given : List.copyOf(outside);
                int attempts = isSupported && ALL.equals(op.value()) ? LAST_ATTEMPTS : isSupported ? ATTEMPTS : 1;
                add(joining.iterator(), attempts, () -> done.accept(List.of(Keyword.of("members"), members())));
            }
        }

        /** Removes one after the other. A change that gets no answer may still happen, so it is not repeated elsewhere. */
        private void remove(Iterator<String> leaving, Map<String, Keyword> results, Runnable done) {
            if (!leaving.hasNext()) {
                done.run();
                return;
            }
            String node = leaving.next();
            if (outside.contains(node) || members().size() == 1) {
                results.put(node, Keyword.of(outside.contains(node) ? "no-member" : "last-member"));
                remove(leaving, results, done);
                return;
            }
            ask("remove_member", node, ATTEMPTS, false, result -> {
                results.put(node, result.equals("ok") ? NodeResults.LEFT : Keyword.of(result));
                if (result.equals("ok") || result.equals("no-answer")) {
                    outside.add(node);
                }
                remove(leaving, results, done);
            });
        }

        private void add(Iterator<?> joining, int attempts, Runnable done) {
            if (!joining.hasNext()) {
                done.run();
                return;
            }
            String node = String.valueOf(joining.next());
            ask("add_member", node, attempts, attempts == LAST_ATTEMPTS, result -> {
                if (result.equals("ok")) {
                    outside.remove(node);
                }
                add(joining, attempts, done);
            });
        }

        /**
         * Asks a random member, and others if it refuses; a patient caller also asks them if there is no answer.
         * {@code done} takes {@code ok}, {@code no-answer}, {@code refused} or {@code not-supported}.
         */
        private void ask(String type, String node, int attempts, boolean isPatient, Consumer<String> done) {
            List<String> members = members();
            String member = members.isEmpty() ? node : members.get(asked.nextInt(members.size()));
            control.ask(member, Json.body(type).put("node_id", node), TIMEOUT, answer -> {
                String result = result(answer);
                isSupported |= result.equals("ok") || result.equals("refused");
                if (attempts > 1 && (result.equals("refused") || isPatient && result.equals("no-answer"))) {
                    control.loop().schedule(PAUSE.toNanos(), () -> ask(type, node, attempts - 1, isPatient, done));
                } else {
                    done.accept(result);
                }
            });
        }

        private static String result(Optional<ObjectNode> answer) {
            if (answer.isEmpty()) {
                return "no-answer";
            }
            if (!answer.get().path("type").asString("").equals("error")) {
                return "ok";
            }
            return RpcError.of(answer.get()).is(ErrorCode.NOT_SUPPORTED) ? "not-supported" : "refused";
        }
    }
}
