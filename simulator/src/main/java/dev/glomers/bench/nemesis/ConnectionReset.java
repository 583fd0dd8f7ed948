package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultDefinition.NoEffect;
import dev.glomers.bench.nemesis.FaultParameters.Parameter;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Sentences;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Resets the connections between some nodes and others. This takes no time, so the op that ends the fault follows at
 * once and does nothing. The value of the completed op that begins it is {@code {node :reset}}, or
 * {@code :not-connected}.
 */
final class ConnectionReset implements FaultDefinition {
    /** Only the targets' ends are reset, which leaves the connections half-open. */
    private static final Parameter ONE_SIDED = Parameter.flag("one-sided");

    private static final Keyword NOT_CONNECTED = Keyword.of("not-connected");

    @Override
    public Faults create(Fault fault, FaultContext test, Seed seed) {
        Victims victims = test.victims();
        Targets targets = new Targets(victims.of(fault), seed.fork("targets").stream());
        return Faults.momentary(
                fault,
                ops -> Generators.stagger(seed.fork("interval"), test.intervalSeconds(), ops),
                seed,
                draw -> targets.draw(victims.isLimited(fault), draw),
                (op, done) -> done.accept(reset(
                        test.network(),
                        victims.links(fault),
                        targets.of(FaultParameters.target(op.value())),
                        FaultParameters.of(op.value()).isSet(ONE_SIDED))));
    }

    private static Map<String, Keyword> reset(
            Network network, List<Victims.Link> links, List<String> hit, boolean isOneSided) {
        Set<String> reset = network.connections()
                .reset((one, other) -> links.stream().anyMatch(link -> link.joins(one, other))
                        && (hit.contains(one) || (!isOneSided && hit.contains(other))));
        Map<String, Keyword> results = new LinkedHashMap<>();
        hit.forEach(id -> results.put(id, reset.contains(id) ? NodeResults.RESET : NOT_CONNECTED));
        return results;
    }

    @Override
    public List<Parameter> parameters() {
        return List.of(ONE_SIDED);
    }

    @Override
    public List<FaultParameters> simpler(FaultParameters parameters) {
        return List.of(FaultParameters.NONE);
    }

    @Override
    public AimedOp aim(Fault fault, Aim aim) {
        boolean isOneSided = Tuning.ONE_SIDED_RESET_ONE_IN.happens(aim.random());
        FaultParameters parameters = isOneSided ? FaultParameters.NONE.with(ONE_SIDED, true) : FaultParameters.NONE;
        return aim.atNodes(fault, parameters::valueFor);
    }

    @Override
    public Optional<NoEffect> explainNoEffect(List<Op> completions) {
        Sentences reason = new Sentences("no node had a TCP connection to another", "leave out this fault");
        return NodeResults.anyIs(completions, NOT_CONNECTED)
                ? Optional.of(new NoEffect(reason, false))
                : Optional.empty();
    }
}
