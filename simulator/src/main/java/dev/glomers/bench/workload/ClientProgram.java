package dev.glomers.bench.workload;

import java.time.Duration;
import java.util.List;

/**
 * Says that a workload is a program of the user, which runs as one of the system's services.
 *
 * @param operations the functions of the operations that the program reports; empty if only its exit status counts
 * @param isKeyed whether each reported operation has a key
 * @param within how long the program may go on after the time limit
 */
public record ClientProgram(String service, List<String> operations, boolean isKeyed, Duration within) {
    public ClientProgram {
        operations = List.copyOf(operations);
    }
}
