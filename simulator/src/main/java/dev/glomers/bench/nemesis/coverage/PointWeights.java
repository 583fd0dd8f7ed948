package dev.glomers.bench.nemesis.coverage;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.bench.nemesis.point.Shapes;
import dev.glomers.bench.nemesis.point.Visit;

/** Says which faults fit a point, and which weight of {@link Tuning} each has there. */
final class PointWeights {
    static final double UNFIT = 0;

    private static final double USUAL = 1;
    private static final double SECONDARY = Tuning.POINT_SECONDARY.value();

    private PointWeights() {}

    static double of(Visit visit, Fault fault) {
        Point point = visit.point();
        if (point.kind().isOfMessage()) {
            // A node that stalls after a query goes on with a stale result.
            boolean stalls = fault == Fault.PAUSE && point.kind() == Point.Kind.REQUEST;
            return ofMessage(point.kind(), fault)
                    * (visit.isMinor() && !stalls ? Tuning.POINT_OF_QUERY.value() : USUAL);
        }
        if (fault != Fault.KILL && Shapes.isOutsideStorage(point.shape())
                || visit.isMinor() && point.occurrence() > 1) {
            return UNFIT;
        }
        return ofFile(point, fault) * (visit.isMinor() ? Tuning.POINT_OF_MINOR_FILE.value() : ofPosition(visit));
    }

    private static double ofPosition(Visit visit) {
        Point point = visit.point();
        if (visit.after().isPresent() || point.kind() == Point.Kind.WRITE && point.occurrence() > 1) {
            return Tuning.POINT_IN_GAP.value();
        }
        // The syncs of one file differ in their purpose. Other equal calls are those of a loop.
        return point.occurrence() <= 2 || point.kind() == Point.Kind.IN_SYNC ? USUAL : SECONDARY;
    }

    private static double ofMessage(Point.Kind kind, Fault fault) {
        return switch (fault) {
            // An answer may be a promise that the disk cannot keep yet.
            case POWER_FAILURE -> kind == Point.Kind.REQUEST ? SECONDARY : USUAL;
            case KILL, PAUSE, RESET, PARTITION, PARTITION_ONE_WAY -> kind == Point.Kind.REQUEST ? USUAL : SECONDARY;
            default -> UNFIT;
        };
    }

    private static double ofFile(Point point, Fault fault) {
        Point.Kind kind = point.kind();
        if (kind == Point.Kind.IN_SYNC) {
            return fault == Fault.POWER_FAILURE ? Tuning.POINT_IN_SYNC.value() : UNFIT;
        }
        return switch (fault) {
            // A kill before a sync leaves the same files as one before the next change.
            case KILL -> kind == Point.Kind.SYNC ? SECONDARY : USUAL;
            // A program that lacks a sync has no other point in its update.
            case POWER_FAILURE ->
                kind == Point.Kind.WRITE || kind == Point.Kind.SYNC || point.occurrence() > 1 ? UNFIT : SECONDARY;
            case DISK_ERROR ->
                kind == Point.Kind.SYNC
                        ? Tuning.POINT_FAILED_SYNC.value()
                        : kind == Point.Kind.WRITE ? Tuning.POINT_FAILED_WRITE.value() : UNFIT;
            case DISK_FULL -> kind == Point.Kind.WRITE || kind == Point.Kind.ALLOCATE ? USUAL : UNFIT;
            case DISK_SLOW -> kind == Point.Kind.SYNC ? SECONDARY : UNFIT;
            default -> UNFIT;
        };
    }
}
