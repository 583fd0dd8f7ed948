package dev.glomers.runner.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import dev.glomers.bench.process.os.ProcessOwner;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.output.WaitingConsumer;
import org.testcontainers.containers.startupcheck.StartupCheckStrategy;

/** A container that runs a command as an ordinary user. */
final class CommandContainer extends GenericContainer<CommandContainer> {
    /**
     * The image starts as root by default, to become the owner of a mounted directory. Here, it doesn't write to one.
     */
    private static final String ORDINARY_USER = "1000:1000";

    /** How long the daemon may take for a request, and a short command to end. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    static {
        TestcontainersSetup.use(Docker.client());
    }

    CommandContainer(GlomersImage image, List<String> command, HostConfig host) {
        // By id, because another image may get the name during the run.
        super(image.id());
        withImagePullPolicy(name -> false);
        withStartupCheckStrategy(new Started());
        withLabel(ProcessOwner.LABEL, ProcessOwner.self());
        withWorkingDirectory(image.workingDirectory());
        List<Volume> volumes = Stream.of(image.workingDirectory(), ImagePaths.WORK)
                .distinct()
                .map(Volume::new)
                .toList();
        withCreateContainerCmdModifier(create -> create.withEntrypoint(command)
                .withUser(ORDINARY_USER)
                .withVolumes(volumes)
                .withHostConfig(host));
    }

    /**
     * A container may already have ended, with any exit code. The strategies of Testcontainers would then remove it.
     */
    private static final class Started extends StartupCheckStrategy {
        @Override
        public boolean waitUntilStartupSuccessful(DockerClient client, String id) {
            return true;
        }

        @Override
        public StartupStatus checkStartupState(DockerClient client, String id) {
            return StartupStatus.SUCCESSFUL;
        }
    }

    record Ended(long exitCode, String output) {}

    /** Runs a short command. Empty if it can't be started, or doesn't end. */
    static Optional<Ended> run(GlomersImage image, List<String> command, HostConfig host) {
        try (CommandContainer container = new CommandContainer(image, command, host)) {
            container.start();
            return container.awaitEnd(PATIENCE)
                    ? Optional.of(new Ended(container.state().getExitCodeLong(), container.getLogs()))
                    : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /**
     * Starts the command in another thread, because an interrupt would cancel the request, and then the container's id
     * is unknown.
     */
    @Override
    public void start() {
        CompletableFuture.runAsync(super::start)
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    boolean awaitEnd(Duration limit) throws InterruptedException {
        return getDockerClient()
                .waitContainerCmd(getContainerId())
                .start()
                .awaitCompletion(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    ContainerState state() {
        return getCurrentContainerInfo().getState();
    }

    /** Writes what the command printed. Call this after its end. */
    void writeLog(Path file) throws IOException, TimeoutException {
        WaitingConsumer end = new WaitingConsumer();
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
            followOutput(end.andThen(line -> out.print(line.getUtf8String())));
            end.waitUntilEnd(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /** Removes the container. Delays an interrupt, which would cancel the request. */
    @Override
    public void stop() {
        boolean isInterrupted = Thread.interrupted();
        try {
            super.stop();
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
