package dev.glomers.checkers.stored;

import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.AppendOnlyChecker;
import dev.glomers.checkers.AvailabilityChecker;
import dev.glomers.checkers.BankChecker;
import dev.glomers.checkers.CausalReverseChecker;
import dev.glomers.checkers.ClientExitChecker;
import dev.glomers.checkers.ConvergenceChecker;
import dev.glomers.checkers.CounterChecker;
import dev.glomers.checkers.CounterReadsChecker;
import dev.glomers.checkers.EchoChecker;
import dev.glomers.checkers.EmptyReads;
import dev.glomers.checkers.EmptyResultChecker;
import dev.glomers.checkers.IdempotentChecker;
import dev.glomers.checkers.LeaderChecker;
import dev.glomers.checkers.LockChecker;
import dev.glomers.checkers.OnceChecker;
import dev.glomers.checkers.OwnerChecker;
import dev.glomers.checkers.SameElementsChecker;
import dev.glomers.checkers.SetChecker;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.SetWithRemovalChecker;
import dev.glomers.checkers.StatsChecker;
import dev.glomers.checkers.UniqueIdsChecker;
import dev.glomers.checkers.elle.ElleKinds;
import dev.glomers.checkers.elle.LongForkChecker;
import dev.glomers.checkers.kafka.KafkaKinds;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.serial.SerialChecker;
import dev.glomers.checkers.workload.CounterLimitsChecker;
import dev.glomers.checkers.workload.RateLimitChecker;
import dev.glomers.checkers.workload.TransfersChecker;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The kinds of anomalies that the stored results of Maelstrom and of earlier releases can name. A new checker needs no
 * entry, since {@link AnomalyKind#undeclared} keeps the name of any other kind.
 */
public final class AnomalyKinds {
    /** The classes that declare kinds as constants, besides {@link ElleKinds}. */
    private static final List<Class<?>> DECLARING = List.of(
            AnomalyKind.class,
            AppendOnlyChecker.class,
            AvailabilityChecker.class,
            BankChecker.class,
            CausalReverseChecker.class,
            ClientExitChecker.class,
            ConvergenceChecker.class,
            CounterChecker.class,
            CounterLimitsChecker.class,
            CounterReadsChecker.class,
            EchoChecker.class,
            EmptyReads.class,
            EmptyResultChecker.class,
            IdempotentChecker.class,
            KafkaKinds.class,
            LeaderChecker.class,
            Linearizability.class,
            LockChecker.class,
            LongForkChecker.class,
            OnceChecker.class,
            OwnerChecker.class,
            RateLimitChecker.class,
            SameElementsChecker.class,
            SerialChecker.class,
            SetChecker.class,
            SetFullChecker.class,
            SetWithRemovalChecker.class,
            StatsChecker.class,
            TransfersChecker.class,
            UniqueIdsChecker.class);

    private static final List<AnomalyKind> ALL = Stream.concat(
                    DECLARING.stream().flatMap(type -> AnomalyKind.declaredBy(type).stream()), ElleKinds.all().stream())
            .sorted(Comparator.comparing(AnomalyKind::name))
            .toList();

    private AnomalyKinds() {}

    /** All kinds, ordered by name. */
    public static List<AnomalyKind> all() {
        return ALL;
    }

    public static Optional<AnomalyKind> named(String name) {
        return ALL.stream().filter(kind -> kind.name().equals(name)).findFirst();
    }

    /** The kinds that have this name in results.edn. Some checkers use the same name for different kinds. */
    static List<AnomalyKind> storedAs(String storedName) {
        return ALL.stream().filter(kind -> kind.storedName().equals(storedName)).toList();
    }
}
