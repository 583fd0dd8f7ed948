package dev.glomers.bench.workload.generator;

import java.util.function.UnaryOperator;

/** The result of a generator. */
public sealed interface Step {
    record Exhausted() implements Step {}

    /** There is no op now, but maybe after the next completion. */
    record Pending() implements Step {}

    /** The next op, which may be in the future, and the generator after it. */
    record Emit(Plan plan, Generator generator) implements Step {
        @Override
        public Step with(UnaryOperator<Plan> change, UnaryOperator<Generator> rest) {
            return new Emit(change.apply(plan), rest.apply(generator));
        }
    }

    /** This step with another op and another generator after it, if there is an op. */
    default Step with(UnaryOperator<Plan> change, UnaryOperator<Generator> rest) {
        return this;
    }

    default Step then(UnaryOperator<Generator> rest) {
        return with(plan -> plan, rest);
    }

    static Step exhausted() {
        return new Exhausted();
    }

    static Step pending() {
        return new Pending();
    }
}
