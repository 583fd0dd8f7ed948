package dev.glomers.checkers.kafka;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.elle.Dependencies;
import dev.glomers.checkers.elle.Dependency;
import dev.glomers.checkers.elle.GraphBuilder;
import dev.glomers.checkers.elle.Relation;
import dev.glomers.checkers.history.Op;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Dependencies between sends and polls: a send comes before every poll that returns its message. */
record PolledSends(Observations observations) implements Dependencies {
    @Override
    public void link(GraphBuilder graph) {
        for (LogStep.Txn reader : observations.completions()) {
            for (MessageBatch batch : reader.polls()) {
                for (Message message : batch.messages) {
                    int writer = writer(message);
                    if (writer != reader.op().index()) {
                        graph.link(writer, reader.op().index(), Relation.WR);
                    }
                }
            }
        }
    }

    private static int writer(Message message) {
        return Objects.requireNonNull(message.writer()).op().index();
    }

    @Override
    public Optional<Dependency> explain(Op first, Op second) {
        return observations.completions().stream()
                .filter(txn -> txn.op().index() == second.index())
                .findFirst()
                .flatMap(reader -> reader.polls().stream()
                        .flatMap(batch -> batch.messages.stream()
                                .filter(message -> writer(message) == first.index())
                                .map(message -> dependency(first, second, message)))
                        .findFirst());
    }

    private static Dependency dependency(Op writer, Op reader, Message message) {
        Object key = message.log.key;
        Object value = message.value;
        return Dependency.ofData(
                Relation.WR,
                key,
                value,
                value,
                microOpWith(writer, key, value),
                microOpWith(reader, key, value),
                (a, b) -> a + " sent " + Edn.write(value) + " to " + Edn.write(key) + " which was polled by " + b);
    }

    private static @Nullable Long microOpWith(Op op, Object key, @Nullable Object message) {
        List<?> microOps = (List<?>) Objects.requireNonNull(op.value());
        for (int i = 0; i < microOps.size(); i++) {
            if (microOps.get(i) instanceof List<?> microOp && shows(microOp, key, message)) {
                return (long) i;
            }
        }
        return null;
    }

    private static boolean shows(List<?> microOp, Object key, @Nullable Object message) {
        if (KafkaChecker.SEND.equals(microOp.get(0))) {
            Object sent = microOp.get(2) instanceof List<?> entry ? entry.get(1) : microOp.get(2);
            return key.equals(microOp.get(1)) && Objects.equals(message, sent);
        }
        return microOp.size() == 2
                && microOp.get(1) instanceof Map<?, ?> shown
                && shown.get(key) instanceof List<?> entries
                && entries.stream().anyMatch(entry -> Objects.equals(message, ((List<?>) entry).get(1)));
    }
}
