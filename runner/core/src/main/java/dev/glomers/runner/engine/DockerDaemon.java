package dev.glomers.runner.engine;

import com.github.dockerjava.api.model.Info;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Docker daemon, whose containers share this memory in MiB. It {@code isHere} if they run on this machine's kernel.
 */
public record DockerDaemon(
        String address, String version, int cores, long memory, boolean isHere, Set<Limit> limits, boolean hasSelinux) {
    private static final String LOOPBACK = "unix:.*|tcp://(localhost|127\\.|\\[::1]).*";

    /** A resource of a container that the daemon can limit if its kernel has the cgroup controller. */
    public enum Limit {
        CORES("CPUs", Info::getCpuCfsQuota),
        MEMORY("memory", Info::getMemoryLimit),
        SWAP("swap", Info::getSwapLimit),
        PROCESSES("processes", info -> info.getRawValues().get("PidsLimit"));

        private final String words;
        private final Function<Info, @Nullable Object> supported;

        Limit(String words, Function<Info, @Nullable Object> supported) {
            this.words = words;
            this.supported = supported;
        }
    }

    static DockerDaemon of(DaemonAddress address, Info info) {
        Set<Limit> limits = EnumSet.allOf(Limit.class);
        // Old daemons don't mention all limits, and ignore those that they don't support.
        limits.removeIf(limit -> Boolean.FALSE.equals(limit.supported.apply(info)));
        List<String> security = Optional.ofNullable(info.getSecurityOptions()).orElse(List.of());
        return new DockerDaemon(
                address.name(),
                info.getServerVersion() + " on " + info.getOperatingSystem(),
                Optional.ofNullable(info.getNCPU()).orElse(1),
                Optional.ofNullable(info.getMemTotal()).orElse(0L) >> 20,
                address.uri().toString().matches(LOOPBACK) && hasThisKernel(info),
                limits,
                security.stream().anyMatch(option -> option.matches("(name=)?selinux(,.*)?")));
    }

    private static boolean hasThisKernel(Info info) {
        try {
            String kernel =
                    Files.readString(Path.of("/proc/sys/kernel/osrelease")).strip();
            String memory = Files.readAllLines(Path.of("/proc/meminfo")).get(0).replaceAll("[^0-9]", "");
            return kernel.equals(info.getKernelVersion())
                    && Objects.equals(Long.parseLong(memory) << 10, info.getMemTotal());
        } catch (IOException | RuntimeException e) {
            // Without Linux, the daemon runs in a virtual machine.
            return false;
        }
    }

    /** What the daemon can't limit: {@code CPUs, swap} */
    public String unlimited() {
        return Stream.of(Limit.values())
                .filter(limit -> !limits.contains(limit))
                .map(limit -> limit.words)
                .collect(Collectors.joining(", "));
    }
}
