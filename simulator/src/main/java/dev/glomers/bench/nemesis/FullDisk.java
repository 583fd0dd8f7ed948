package dev.glomers.bench.nemesis;

import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Keyword;
import java.util.List;
import java.util.function.Consumer;

/** The files of some nodes cannot grow, even if the nodes restart. */
final class FullDisk implements NodeFault {

    @Override
    public List<FaultParameters.Parameter> parameters() {
        return List.of(FaultParameters.SPARE);
    }

    @Override
    public Keyword begin(FaultContext test, String id, FaultParameters parameters, Seed seed) {
        return test.node(id).setDiskFull(true) ? NodeResults.BEGUN : NodeResults.NOT_SUPPORTED;
    }

    @Override
    public void end(FaultContext test, String id, Consumer<Keyword> done) {
        done.accept(test.node(id).setDiskFull(false) ? NodeResults.ENDED : NodeResults.NOT_SUPPORTED);
    }
}
