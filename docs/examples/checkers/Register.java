import dev.glomers.checkers.linearizable.Call;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.linearizable.Model;
import java.util.List;
import java.util.Optional;

/**
 * A model of a variable with put and get. {@code Models} has ready-made models. For a store with many keys, {@code
 * Linearizability.checkEach} checks one key at a time, which is much faster.
 */
class Register implements Model<Integer, Register.Op> {
    record Op(boolean isPut, int value) {}

    @Override
    public Integer initial() {
        return 0;
    }

    @Override
    public Optional<Integer> step(Integer state, Op op) {
        return op.isPut() || op.value() == state ? Optional.of(op.value()) : Optional.empty();
    }

    public static void main(String[] args) {
        // Each call has the times of its start and end, in any unit. Calls whose times touch count as overlapping.
        // Record a call that timed out with Call.indeterminate.
        List<Call<Op>> calls = List.of(
                new Call<>(new Op(true, 100), 0, 100),
                new Call<>(new Op(false, 100), 25, 75),
                new Call<>(new Op(false, 0), 80, 90));
        System.out.println(Linearizability.check(new Register(), calls).explain(calls));
    }
}
