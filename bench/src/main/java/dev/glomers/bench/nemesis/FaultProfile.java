package dev.glomers.bench.nemesis;

import java.util.List;

/** The names and the properties of a fault, which {@link Fault} passes on. */
public record FaultProfile(
        String label, String begins, String ends, String noun, FaultReach reach, List<FaultTrait> traits) {
    /** A fault whose ops are {@code start-LABEL} and {@code stop-LABEL}. */
    static FaultProfile of(String label, String noun, FaultReach reach, FaultTrait... traits) {
        return new FaultProfile(label, "start-" + label, "stop-" + label, noun, reach, List.of(traits));
    }

    FaultProfile withOps(String begin, String end) {
        return new FaultProfile(label, begin, end, noun, reach, traits);
    }
}
