package dev.glomers.checkers.serial;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Listing;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The failures that need no comparison of outcomes. Each is recorded in the op that shows it. */
public final class Breakdown {
    private Breakdown() {}

    public static Optional<Anomaly> in(Round round) {
        return round.ops().stream()
                .flatMap(op -> shownBy(op, round).stream())
                .findFirst()
                .map(anomaly -> anomaly.withSubject(round.plan()));
    }

    private static Optional<Anomaly> shownBy(Op op, Round round) {
        if (op.isMarked(RoundOps.LOST_SETUP)) {
            return Optional.of(lostSetup(round, op));
        }
        if (op.isMarked(RoundOps.OVERWRITTEN)) {
            return Optional.of(overwritten(op));
        }
        return op.isMarked(RoundOps.DOWN_SECONDS) ? Optional.of(outage(round.plan(), op)) : Optional.empty();
    }

    private static Anomaly overwritten(Op read) {
        Object loss = read.extra().get(RoundOps.OVERWRITTEN);
        String write = String.valueOf(Edn.at(loss, "write"));
        String claim =
                "After a restart, %s returned the id %s again, and the data that had this id is lost. Without crashes, it stays."
                        .formatted(write, Edn.at(loss, "id"));
        return Anomaly.of(
                        SerialChecker.LOST_DATA,
                        Listing.below(claim, RoundOps.texts(Edn.at(loss, "table"))),
                        List.of(read))
                .inCheck(write);
    }

    private static Anomaly outage(RoundPlan plan, Op failed) {
        String claim = plan.isDisturbed()
                ? lockedResource(plan)
                : "The system stopped working after " + plan.point() + ". No later attempt succeeded";
        String text = "%s, and %s s afterwards, %s got %s."
                .formatted(
                        claim,
                        RoundOps.text(failed, RoundOps.DOWN_SECONDS),
                        failed.f(),
                        RoundOps.describe(RoundOps.status(failed)));
        return Anomaly.of(SerialChecker.LASTING_OUTAGE, text, List.of(failed))
                .inCheck(plan.pair().name());
    }

    private static String lockedResource(RoundPlan plan) {
        String cause = plan.mode() == RoundPlan.Mode.KILL ? "a crash during " : "an overlap of ";
        return "After %s%s (%s), the resource refused a write that it takes after a serial order. This happened twice"
                .formatted(cause, String.join(" and ", plan.pair().requests()), plan.point());
    }

    private static Anomaly lostSetup(Round round, Op read) {
        List<String> names = Stream.concat(round.texts(RoundOps.VOLATILE).stream(), Stream.of(SerialChecker.SETUP))
                .toList();
        String text = Listing.below(
                "A %s lost data of the workload's setup. The login failed until the setup was sent again."
                        .formatted(round.plan().point()),
                LossText.advice(names));
        return Anomaly.of(SerialChecker.LOST_DATA, text, List.of(read)).inCheck(SerialChecker.SETUP);
    }
}
