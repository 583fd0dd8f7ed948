package dev.glomers.bench.sim;

import java.time.Duration;
import java.util.OptionalLong;

/** The state of a node's machine, which outlasts the node's lives. Times are those of the node's own clock. */
public final class MachineState {
    private Duration clockOffset = Duration.ZERO;
    private boolean isDiskFull;
    private boolean isPoweredOff;
    private int rollingRestarts;
    private OptionalLong rebootNanos = OptionalLong.empty();
    private OptionalLong lastRunWallNanos = OptionalLong.empty();

    /** How far the wall clock is ahead. It is negative if the clock is behind. */
    public Duration clockOffset() {
        return clockOffset;
    }

    void setClockOffset(Duration offset) {
        clockOffset = offset;
    }

    public boolean isDiskFull() {
        return isDiskFull;
    }

    void setDiskFull(boolean isFull) {
        isDiskFull = isFull;
    }

    /** How often a rolling restart has stopped the node. */
    public int rollingRestarts() {
        return rollingRestarts;
    }

    void countRollingRestart() {
        rollingRestarts++;
    }

    /** When the machine came back after its latest power failure. */
    public OptionalLong rebootNanos() {
        return rebootNanos;
    }

    void powerOff() {
        isPoweredOff = true;
    }

    /** Has no effect on a machine that is running. */
    void powerOn(long nowNanos) {
        if (isPoweredOff) {
            isPoweredOff = false;
            rebootNanos = OptionalLong.of(nowNanos);
        }
    }

    /** When a process last ran, plus the offset that its wall clock had. Its last changes of files have this time. */
    public OptionalLong lastRunWallNanos() {
        return lastRunWallNanos;
    }

    public void noteRun(long wallNanos) {
        lastRunWallNanos = OptionalLong.of(wallNanos);
    }
}
