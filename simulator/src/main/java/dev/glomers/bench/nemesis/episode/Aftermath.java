package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.Tuning;

/**
 * The state in which a fault leaves its nodes. It decides how likely each {@link AfterFault} is.
 *
 * @param during what has happened while the fault lasted
 * @param hasReplicas whether the nodes have peers of the same role
 * @param isTorn whether the fault is a power failure that leaves writes partly done
 */
record Aftermath(Fault fault, DuringFault during, boolean hasReplicas, boolean isTorn) {
    /** The weight of a choice, provided that the test has the faults and the nodes for it. */
    int weightOf(AfterFault choice) {
        return switch (choice) {
            case RETURN -> weightOfReturn().intValue();
            case ONLY_READS ->
                isPlainCrash()
                        ? Tuning.READS_AFTER_PLAIN_CRASH.intValue()
                        : Tuning.READS_AFTER_RECOVERY.weightIf(needsRecovery());
            case CRASH_IN_RECOVERY ->
                during == DuringFault.PEERS_RESTART
                        ? Tuning.CRASH_IN_CATCH_UP.intValue()
                        : Tuning.CRASH_IN_RECOVERY.weightIf(needsRecovery());
            case CRASH_BEFORE_WRITE ->
                isOnlyCopyDamaged()
                        ? Tuning.CRASH_BEFORE_WRITE_ON_DAMAGE.intValue()
                        : Tuning.CRASH_BEFORE_WRITE.weightIf(needsRecovery());
            case CRASH_AFTER_WRITES ->
                isOnlyCopyDamaged()
                        ? Tuning.CRASH_AFTER_WRITES_ON_DAMAGE.intValue()
                        : Tuning.CRASH_AFTER_WRITES.weightIf(needsRecovery() || fault.has(FaultTrait.NEEDS_MACHINE));
            case ISOLATION ->
                (affectsFiles() && hasReplicas ? Tuning.ISOLATION_ON_DAMAGE : Tuning.ISOLATION).intValue();
            case HANDOVER -> (hasReplicas ? Tuning.HANDOVER_TO_REPLICA : Tuning.HANDOVER_TO_OTHER).intValue();
            case ROTATION ->
                Tuning.ROTATION.weightIf(
                        (during == DuringFault.TAKEOVER || during == DuringFault.STANDOFF) && hasReplicas);
        };
    }

    private Tuning weightOfReturn() {
        if (isPlainCrash()) {
            return Tuning.RETURN_AFTER_PLAIN_CRASH;
        }
        return needsRecovery() || affectsFiles() ? Tuning.RETURN_AFTER_DAMAGE : Tuning.RETURN_AFTER_MILD_FAULT;
    }

    /** Whether the nodes must restart or catch up. */
    private boolean needsRecovery() {
        return fault.needsRestart() || during.hasTakeover();
    }

    private boolean affectsFiles() {
        return fault.has(FaultTrait.AFFECTS_STORAGE);
    }

    /** Whether the files may have a torn record or an unwritten page, which no replica can repair. */
    private boolean isOnlyCopyDamaged() {
        return !hasReplicas && (FaultInjector.isCrash(fault) ? isTorn : affectsFiles());
    }

    private boolean isPlainCrash() {
        return FaultInjector.isCrash(fault) && !hasReplicas && !isTorn;
    }
}
