package my;

import dev.glomers.checkers.linearizable.Call;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.linearizable.Model;
import java.util.List;
import java.util.Optional;

/** The register of docs/coming-from.md, "Porcupine". */
public final class Order implements Model<Integer, Order.Op> {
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
        List<Call<Op>> calls = List.of(
                new Call<>(new Op(true, 100), 0, 100),
                new Call<>(new Op(false, 100), 25, 75),
                new Call<>(new Op(false, 0), 80, 90));
        System.out.println(Linearizability.check(new Order(), calls).getClass().getSimpleName());
    }
}
